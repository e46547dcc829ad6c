/** Why a server left its role. The page's first frame needs this, but none of the other narration. */

import type { LeaveReason, ZabNote } from '../../zookeeper/zab/note.ts';

const LEAVE_REASONS: Readonly<Record<LeaveReason, string>> = {
  'no-quorum': 'it has lost contact with a quorum',
  'needs-observer': 'a reconfiguration needs the ack of an observer, which sends none',
  'no-old-quorum': 'a write needs a quorum of the former voters, and too few of them still follow',
  'epoch-timeout': 'it timed out waiting for a quorum to connect',
  'epoch-ack-timeout': 'it timed out waiting for a quorum to accept its epoch',
  'newleader-timeout': 'it timed out waiting for a quorum to synchronize',
  'leader-lost': 'it lost its connection to the leader',
  'leader-silent': 'it timed out waiting for the leader',
  'no-connection': "it can't connect to the leader",
  'no-quorum-port': "it can't bind its quorum port",
  'epoch-older': "the leader's epoch is older than its acceptedEpoch",
  'bad-packet': 'it received an unexpected packet',
  'unreadable-txn': "it can't deserialize a transaction from the leader",
  'oversized-txn': 'a transaction from the leader is too long for jute.maxbuffer',
  'oversized-snapshot': "a znode in the leader's snapshot is too long for jute.maxbuffer",
  'sync-failed': 'synchronization failed',
  'config-older': "it hasn't activated its leader's configuration",
  disk: 'its disk failed',
  'disk-full': 'its disk is full',
  'processor-failed': 'a request processor crashed',
  'counter-exhausted': 'the zxid counter has rolled over',
  reconfigured: 'a reconfiguration changed its role or its leader',
  stopped: 'it is shutting down',
};

const LEADER_REASONS: Readonly<Partial<Record<LeaveReason, string>>> = {
  'epoch-older': 'a follower has accepted a newer epoch',
  'config-older': 'a follower has a newer configuration',
};

/** Says why a server left its role, as a clause that can follow "because". */
export function describeLeaveReason({ role, why }: { readonly role: string; readonly why: LeaveReason }): string {
  return (role === 'LEADING' ? LEADER_REASONS[why] : undefined) ?? LEAVE_REASONS[why];
}

export function describeLeftRole({ role, why }: Extract<ZabNote, { type: 'left-role' }>): string {
  if (role === 'LEADING') return `steps down because ${describeLeaveReason({ role, why })}`;
  if (why === 'leader-lost') {
    return `loses its connection to the leader and ${role === 'OBSERVING' ? 'looks for a new one' : 'starts an election'}`;
  }
  return `stops ${role === 'OBSERVING' ? 'observing' : 'following'} because ${describeLeaveReason({ role, why })}`;
}
