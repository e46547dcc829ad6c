/** Finds the fault that made a server leave its role. It follows the same causes as `walkCauses`, but needs no replay. */

import type { EventNote } from '../../actions/note.ts';
import { traceRowAt } from '../../ensemble/trace.ts';
import { faultActionAt } from '../record/fault-spans.ts';
import { explainTimeout, type RecordedRun } from './timeouts.ts';

/** The notes with which a server gives up on another one. */
export function isServerParting({ type }: EventNote): boolean {
  return type === 'left-role' || type === 'handler-closed' || type === 'connection-reset';
}

/**
 * Returns the event of the fault behind event `id`, or of the last one if it took several; null if there's no evidence
 * for any. `partings` has the notes that `isServerParting` accepts, by event.
 */
export function findFaultBehind(
  run: RecordedRun,
  partings: ReadonlyMap<number, readonly EventNote[]>,
  id: number,
): number | null {
  for (let row = traceRowAt(run.trace, id); row !== null; row = traceRowAt(run.trace, row.cause)) {
    if (faultActionAt(run.evidence.faultSnapshots, row.id) !== null) return row.id;
    const faults = explainTimeout(run, { ...row, notes: partings.get(row.id) ?? [] });
    if (faults !== null) return faults.at(-1) ?? null;
    // What a thread did before a timer fired isn't why it fired.
    if (row.kind.startsWith('timeout')) return null;
  }
  return null;
}
