/**
 * Records when a quorum becomes impossible, and possible again. Actions alone can't tell, because servers also exit and
 * return by themselves.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { isQuorumPossible } from '../../ensemble/health.ts';

export interface QuorumChange {
  readonly event: number;
  readonly at: number;
  readonly isPossible: boolean;
}

/** The notes after which the processes, the network, or the voters may differ. */
const RELEVANT_NOTES: ReadonlySet<EventNote['type']> = new Set([
  'acted',
  'node-up',
  'node-down',
  'recovered',
  'established',
]);

export function recordQuorumChange(changes: QuorumChange[], ensemble: Ensemble): void {
  const { record } = ensemble.world;
  if (!record.isExit && !notesOf(record).some(({ type }) => RELEVANT_NOTES.has(type))) return;

  const isPossible = isQuorumPossible(ensemble);
  if (isPossible !== changes.at(-1)?.isPossible) changes.push({ event: record.id, at: record.at, isPossible });
}

export function timeWithoutQuorum(changes: readonly QuorumChange[], from: number, to: number): number {
  return changes.reduce((sum, { at, isPossible }, i) => {
    const overlapUs = Math.min(to, changes[i + 1]?.at ?? to) - Math.max(from, at);
    return isPossible ? sum : sum + Math.max(0, overlapUs);
  }, 0);
}
