/** Kinds of marks on a line of the space-time diagram. */

import type { EventNote } from '../../actions/note.ts';
import { isLeaveTimeout } from '../causes/timeouts.ts';

export type MarkKind =
  | 'crash'
  | 'start'
  | 'paused'
  | 'resumed'
  | 'role'
  | 'established'
  | 'epoch'
  | 'timeout'
  | 'fsync'
  | 'committed'
  | 'snapshot'
  | 'truncated'
  | 'call'
  /** A disk write and debug output of a student's program. */
  | 'persist'
  | 'output';

/** Returns the mark for a note; null if the note is not drawn. */
export function markKindOf(note: EventNote): MarkKind | null {
  switch (note.type) {
    case 'node-down':
    case 'refused-to-start':
      return 'crash';
    case 'node-up':
      return 'start';
    case 'node-paused':
      return 'paused';
    case 'node-resumed':
      return 'resumed';
    case 'state':
      return 'role';
    case 'established':
      return 'established';
    case 'current-epoch':
      return 'epoch';
    case 'notification-timeout':
      return 'timeout';
    case 'left-role':
      return isLeaveTimeout(note.why) ? 'timeout' : null;
    case 'log-synced':
      return note.isSkipped ? null : 'fsync';
    case 'committed':
      return 'committed';
    case 'snapshot-done':
    case 'snapshot-installed':
      return 'snapshot';
    case 'truncated':
      return 'truncated';
    case 'client-sequence':
    case 'client-invoked':
      return 'call';
    default:
      return null;
  }
}
