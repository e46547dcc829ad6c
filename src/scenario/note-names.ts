/**
 * Identifies the notes that explain why something happened, as opposed to what happened. Only a traced run records
 * them, so a scenario that expects one must be traced.
 */

import type { DiskNote } from '../kernel/disk-note.ts';
import type { NetworkNote } from '../kernel/network-note.ts';
import type { ClientReason } from '../zookeeper/client/note.ts';
import type { ServerReason } from '../zookeeper/server/note.ts';
import type { ZabReason } from '../zookeeper/zab/note.ts';

type Reason = ZabReason | ServerReason | ClientReason | NetworkNote | DiskNote;

/** All note types that give a reason. Omitting one is a compile error. */
const REASONS: Readonly<Record<Reason['type'], true>> = {
  'election-started': true,
  'vote-adopted': true,
  'vote-kept': true,
  'vote-ignored': true,
  'round-adopted': true,
  'quorum-agrees': true,
  'better-vote-during-finalize': true,
  elected: true,
  'leader-not-confirmed': true,
  'notification-timeout': true,
  'election-connection': true,
  'name-unresolved': true,
  'bind-failed': true,
  'bind-abandoned': true,
  'too-many-connections': true,
  'request-too-long': true,
  'last-message-resent': true,
  'send-queue-overwritten': true,
  'epoch-proposed': true,
  'epoch-awaited': true,
  'epoch-accepted-by-learner': true,
  'epoch-refused': true,
  'epoch-acked': true,
  'follower-ahead': true,
  'newleader-acked': true,
  'ack-counted': true,
  'ack-ignored': true,
  'commit-waits': true,
  'left-role': true,
  'connect-refused': true,
  'handler-closed': true,
  'packet-not-logged': true,
  'in-sync-applied': true,
  'discontinuous-proposal': true,
  ping: true,
  'connect-refused-newer-zxid': true,
  'connection-closed': true,
  'session-invalid': true,
  'session-moved': true,
  'request-prepared': true,
  'request-forwarded': true,
  'read-waits-for-write': true,
  'request-dropped': true,
  'session-touched': true,
  'client-dials': true,
  'client-attempt-failed': true,
  'client-pings': true,
  'client-sent': true,
  'quota-exceeded': true,
  'packet-caught': true,
  'packet-dropped': true,
  'packet-retransmitted': true,
  'packet-overdue': true,
  'connection-reset': true,
  'disk-failed': true,
};

export function isReasonNote(note: string): boolean {
  return Object.hasOwn(REASONS, note);
}
