/**
 * Notes that the replication layer emits. Facts are always emitted, for the invariant checks. Reasons only explain, and
 * are built only if `ctx.traced`. `src/text` turns notes into sentences.
 */

import type { Zxid } from '../../base/zxid.ts';
import type { ServerState } from './packet.ts';
import type { QuorumVerifier } from './quorum-verifier.ts';
import type { Txn } from './txn.ts';

export interface VoteOperands {
  readonly leader: number;
  readonly zxid: Zxid;
  readonly peerEpoch: number;
  readonly electionEpoch: number;
}

export type SyncMode = 'DIFF' | 'TRUNC' | 'SNAP';

/** The setting whose time ran out. */
export interface ExpiredLimit {
  readonly name: 'initLimit' | 'syncLimit';
  readonly ms: number;
}

/** Events that the invariant checks read. */
export type ZabFact =
  | { readonly type: 'state'; readonly state: ServerState; readonly epoch: number }
  | { readonly type: 'zab-state'; readonly zabState: ZabState }
  /** The leader added the transaction to outstandingProposals. This is the moment of broadcast. */
  | { readonly type: 'broadcast'; readonly zxid: Zxid; readonly txn: Txn }
  /** The transaction was appended to the log, in the page cache. */
  | { readonly type: 'logged'; readonly zxid: Zxid; readonly txn: Txn }
  /** An I/O error undid this thread's last noted append. */
  | { readonly type: 'append-failed'; readonly zxid: Zxid }
  /**
   * An fsync of the log returned, so everything logged before should be durable. `isSkipped`: there was none, because
   * of forceSync=no.
   */
  | { readonly type: 'log-synced'; readonly zxid: Zxid; readonly isSkipped?: true }
  | { readonly type: 'truncated'; readonly zxid: Zxid }
  /** tryToCommit succeeded. This is the leader's moment of commit. */
  | { readonly type: 'committed'; readonly zxid: Zxid; readonly acks: readonly number[] }
  /** The transaction was applied to this server's database. Recovery and fast-forward may apply a zxid again. */
  | {
      readonly type: 'delivered';
      readonly zxid: Zxid;
      readonly txn: Txn;
      readonly via: 'commit' | 'sync' | 'recovery' | 'fast-forward';
    }
  /** A quorum has acknowledged NEWLEADER. `history` is the leader's lastProcessedZxid at that moment. */
  | { readonly type: 'established'; readonly epoch: number; readonly history: Zxid }
  /** The leader chose how to synchronize a learner. `row` is the fact id of the rule that applied, such as 'SYNC-04'. */
  | {
      readonly type: 'sync-plan';
      readonly sid: number;
      readonly mode: SyncMode;
      readonly row: string;
      readonly zxid: Zxid; // of the header packet
      readonly peerLastZxid: Zxid;
      readonly minCommittedLog: Zxid;
      readonly maxCommittedLog: Zxid;
      readonly lastProcessedZxid: Zxid;
      readonly proposals: number; // number of committed proposals queued
      /** Whether the learner had a transaction of an earlier epoch, and the leader's epoch is 2 or later. */
      readonly withData: boolean;
      /** What ZooKeeper's releases send instead, if that differs. */
      readonly releaseMode?: SyncMode;
      /** Size of the snapshot of a SNAP, if it's large (`sizeFieldIfLarge`). */
      readonly bytes?: number;
    }
  /** The learner acknowledged NEWLEADER. */
  | { readonly type: 'learner-acked-newleader'; readonly epoch: number; readonly mode: SyncMode }
  /** The server began or ceased to serve clients. */
  | { readonly type: 'serving'; readonly serving: boolean }
  /** The server, which has no leader, began or ceased to answer reads. */
  | { readonly type: 'read-only'; readonly serving: boolean }
  | { readonly type: 'accepted-epoch'; readonly epoch: number }
  /** The server saw a configuration that is not in force yet. Meanwhile it counts quorums of both configurations. */
  | { readonly type: 'config-seen'; readonly version: Zxid; readonly voters: readonly number[] }
  /** The leader committed a reconfiguration. `verifier` belongs to the new configuration. */
  | {
      readonly type: 'reconfig-committed';
      readonly zxid: Zxid;
      readonly acks: readonly number[];
      readonly verifier: QuorumVerifier;
    }
  /** The server applied a committed reconfiguration. `version` is that of its configuration in force. */
  | { readonly type: 'reconfig-applied'; readonly zxid: Zxid; readonly version: Zxid }
  /** A configuration came into force at this server. */
  | {
      readonly type: 'config-activated';
      readonly version: Zxid;
      readonly voters: readonly number[];
      readonly members: readonly number[];
      readonly verifier: QuorumVerifier;
    }
  | { readonly type: 'current-epoch'; readonly epoch: number }
  /**
   * The database was loaded from disk. `snapshot` is the zxid of the snapshot used, or -1; `replayed` counts the log
   * records after it.
   */
  | {
      readonly type: 'recovered';
      readonly snapshot: Zxid;
      readonly lastProcessedZxid: Zxid;
      readonly replayed: number;
      readonly skippedSnapshots: number;
      /** Size of the snapshot and the replayed records, if it's large. */
      readonly bytes?: number;
    }
  /**
   * The leader's database has arrived and replaced this server's (SYNC-33). It is fuzzy: its content may be newer than
   * `zxid`.
   */
  | { readonly type: 'snapshot-installed'; readonly zxid: Zxid; readonly bytes?: number }
  | { readonly type: 'fast-forwarded'; readonly from: Zxid; readonly to: Zxid }
  | { readonly type: 'database-cleared' }
  | { readonly type: 'snapshot-begun'; readonly zxid: Zxid }
  | { readonly type: 'snapshot-done'; readonly zxid: Zxid }
  /** The purge task deletes `files` files. `zxid` names the oldest snapshot that it keeps (DISK-32). */
  | { readonly type: 'purged'; readonly files: number; readonly zxid: Zxid }
  /** The process cannot start from its own disk (property I-BOOT). */
  | { readonly type: 'refused-to-start'; readonly why: string; readonly operands: readonly number[] }
  /** The server met a message or state that ZooKeeper's code considers impossible (property I-CODE). */
  | {
      readonly type: 'bad';
      readonly what: 'state' | 'ack' | 'proposal' | 'commit';
      readonly zxid: Zxid;
      readonly expected: Zxid;
      readonly why: string;
    };

export type ZabState = 'ELECTION' | 'DISCOVERY' | 'SYNCHRONIZATION' | 'BROADCAST';

/** Events that explain a server's behavior in traces. No invariant check reads them. */
export type ZabReason =
  | { readonly type: 'election-started'; readonly round: number; readonly vote: VoteOperands }
  | { readonly type: 'vote-adopted'; readonly from: number; readonly mine: VoteOperands; readonly theirs: VoteOperands }
  | { readonly type: 'vote-kept'; readonly from: number; readonly mine: VoteOperands; readonly theirs: VoteOperands }
  | {
      readonly type: 'vote-ignored';
      readonly from: number;
      readonly why: 'older-round' | 'not-a-voter' | 'observer' | 'no-zxid' | 'not-looking' | 'worse-while-finalizing';
      readonly theirs: VoteOperands;
    }
  | { readonly type: 'round-adopted'; readonly from: number; readonly round: number; readonly was: number }
  | { readonly type: 'quorum-agrees'; readonly vote: VoteOperands; readonly voters: readonly number[] }
  | { readonly type: 'better-vote-during-finalize'; readonly from: number; readonly theirs: VoteOperands }
  | {
      readonly type: 'elected';
      readonly leader: number;
      readonly round: number;
      readonly how: 'quorum' | 'joined-same-round' | 'joined-running-ensemble';
    }
  | {
      readonly type: 'leader-not-confirmed';
      readonly leader: number;
      readonly why: 'no-word-from-leader' | 'not-leading' | 'own-round-differs';
    }
  | { readonly type: 'notification-timeout'; readonly timeoutMs: number; readonly resent: boolean }
  | {
      readonly type: 'election-connection';
      readonly peer: number;
      readonly how: 'dialled' | 'kept' | 'replaced' | 'handed-to-larger-id' | 'called-back' | 'refused' | 'lost';
    }
  | { readonly type: 'name-unresolved'; readonly node: number }
  | { readonly type: 'bind-failed'; readonly port: 'election' | 'quorum' }
  | { readonly type: 'bind-abandoned'; readonly attempts: number }
  | { readonly type: 'last-message-resent'; readonly peer: number }
  | { readonly type: 'send-queue-overwritten'; readonly peer: number }
  | { readonly type: 'epoch-proposed'; readonly epoch: number; readonly from: readonly number[] }
  | {
      readonly type: 'epoch-awaited';
      readonly sid: number;
      readonly lastAcceptedEpoch: number;
      readonly have: readonly number[];
    }
  | { readonly type: 'epoch-accepted-by-learner'; readonly epoch: number; readonly was: number }
  | { readonly type: 'epoch-refused'; readonly epoch: number; readonly accepted: number }
  | {
      readonly type: 'epoch-acked';
      readonly sid: number;
      readonly currentEpoch: number;
      readonly zxid: Zxid;
      readonly counted: boolean;
      /** The servers that have promised, if this ack completes their quorum. */
      readonly quorum?: readonly number[];
    }
  | {
      readonly type: 'follower-ahead';
      readonly sid: number;
      readonly epoch: number;
      readonly zxid: Zxid;
      readonly leaderEpoch: number;
      readonly leaderZxid: Zxid;
    }
  | { readonly type: 'newleader-acked'; readonly sid: number; readonly have: readonly number[] }
  | { readonly type: 'ack-counted'; readonly sid: number; readonly zxid: Zxid; readonly have: readonly number[] }
  | {
      readonly type: 'ack-ignored';
      readonly sid: number;
      readonly zxid: Zxid;
      readonly why: 'counter-0' | 'nothing-outstanding' | 'already-committed' | 'unknown' | 'not-designated';
    }
  | { readonly type: 'commit-waits'; readonly zxid: Zxid; readonly for: 'previous' | 'quorum' }
  | {
      readonly type: 'left-role';
      readonly role: ServerState;
      readonly why: LeaveReason;
      readonly operands: readonly number[];
      readonly limit?: ExpiredLimit;
    }
  | { readonly type: 'connect-refused'; readonly leader: number; readonly attempt: number }
  | {
      readonly type: 'handler-closed';
      readonly sid: number;
      readonly why: HandlerCloseReason;
      readonly limit?: ExpiredLimit;
    }
  | { readonly type: 'packet-not-logged'; readonly zxid: Zxid }
  | { readonly type: 'in-sync-applied'; readonly zxid: Zxid }
  | { readonly type: 'discontinuous-proposal'; readonly zxid: Zxid; readonly expected: Zxid }
  | { readonly type: 'ping'; readonly zxid: Zxid };

/** Why a leader closed its connection to a learner. `timeout` ends a wait for a quorum during the handshake. */
export type HandlerCloseReason =
  | 'read-timeout'
  | 'transaction-timeout'
  | 'timeout'
  | 'ahead'
  | 'interrupted'
  | 'not-learner-info'
  | 'older-config'
  | 'newer-config'
  | 'not-ackepoch'
  | 'not-ack'
  | 'too-many-syncs'
  | 'eof'
  | 'reset'
  | 'local'
  | 'io'
  | 'full'
  | 'broken';

export type LeaveReason =
  | 'no-quorum'
  | 'needs-observer' // for a pending configuration's quorum
  | 'no-old-quorum' // for a write that was proposed during a reconfiguration
  | 'epoch-timeout'
  | 'epoch-ack-timeout'
  | 'newleader-timeout'
  | 'leader-lost' // end of stream or reset
  | 'leader-silent' // read timeout
  | 'no-connection'
  | 'no-quorum-port'
  | 'epoch-older'
  | 'config-older' // than a learner's, or than the one that the leader's next configuration follows
  | 'bad-packet'
  | 'unreadable-txn' // ZOOKEEPER-2623
  | 'oversized-txn' // ZOOKEEPER-4306
  | 'oversized-snapshot'
  | 'sync-failed'
  | 'disk'
  | 'disk-full'
  | 'processor-failed'
  | 'counter-exhausted'
  | 'reconfigured'
  | 'stopped';

export type ZabNote = ZabFact | ZabReason;

/** Size from which notes report a database's bytes. Smaller ones load and transfer in a few milliseconds. */
const LARGE_BYTES = 1_000_000;

/** Returns a note's `bytes` field, or no field if the size is below LARGE_BYTES. */
export function sizeFieldIfLarge(bytes: number): { readonly bytes?: number } {
  return bytes < LARGE_BYTES ? {} : { bytes };
}

/** Returns a note's `limit` field: the setting that timed out, and its length in milliseconds. */
export function expired(config: Readonly<Record<ExpiredLimit['name'] | 'tickUs', number>>, name: ExpiredLimit['name']) {
  return { limit: { name, ms: (config[name] * config.tickUs) / 1000 } };
}
