/** Recognizes the events that end a timeout or follow from one. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { sessionRecordOf } from '../../actions/script-memory.ts';
import { hasExpired } from '../../actions/session-record.ts';
import type { World } from '../../kernel/world.ts';

/** A change this soon after a timeout counts as a reaction to it. */
export const REACTION_US = 2_000_000;
/** A server stops serving just before it reports that it has left its role. */
const SHUTDOWN_US = 10_000;

/** Whether the latest event is one. */
export function isTimeoutEvent(world: World): boolean {
  return notesOf(world.record).some((note) => isTimeoutNote(world, note));
}

/** Whether a timeout at one of these times can explain a change at `changedAt`. */
export function followsTimeout(times: readonly number[], changedAt: number): boolean {
  return times.some((at) => at >= changedAt - REACTION_US && at <= changedAt + SHUTDOWN_US);
}

function isTimeoutNote(world: World, note: EventNote): boolean {
  switch (note.type) {
    case 'session-expired':
    case 'client-expired':
    case 'left-role':
    case 'established':
      return true;
    case 'session-closed':
      return hasExpired(sessionRecordOf(world), note.session);
    case 'local-session':
      return note.what === 'expired';
    case 'client-state':
      return note.why === 'read-timeout';
    case 'read-only':
      return note.serving;
    case 'delivered':
      return note.txn.body.type === 'deleteContainer';
    default:
      return false;
  }
}
