/**
 * A user who acts in a demonstration takes it over. Its remaining lines still run, so that links replay and the class
 * sees the write that it asked about, but what they expect and say was written for another run.
 */

import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { LiveHistory } from './history.ts';

/** A repair or a request can upset the script as much as a fault. */
export function recordTakeover(live: LiveHistory, { world: { record } }: Ensemble): void {
  if (live.isDemonstration && record.actor === 'input') live.takenOver = Math.min(live.takenOver, record.id);
}

/** Whether the latest event's note is only about a script that was taken over. */
export function isLeftoverNote({ takenOver }: LiveHistory, { world: { record } }: Ensemble, note: EventNote): boolean {
  if (record.id <= takenOver || record.actor !== 'driver') return false;
  return note.type === 'script' || note.type === 'said' || (note.type === 'acted' && !note.applied);
}
