/**
 * The input of the invariants. A note is a record that a server, a client, or the ensemble emits about something it
 * did. Invariants get one note at a time, with the event that emitted it, plus a read-only view of state that no note
 * reports.
 */

import type { EventNote } from '../actions/note.ts';
import { isReceivedPacket, type Item } from '../base/step.ts';
import type { Zxid } from '../base/zxid.ts';
import type { EnsembleSpec } from '../ensemble/spec.ts';
import type { Znode } from '../zookeeper/server/tree/znode.ts';
import type { ZabContext } from '../zookeeper/zab/context.ts';
import type { ElectionView } from './causes/election-rules.ts';
import type { ResourceLeak } from './causes/leaks.ts';
import type { RecoveredHistory } from './durable-recovery.ts';

export type NoteType = EventNote['type'];
export type NoteOf<T extends NoteType> = Extract<EventNote, { readonly type: T }>;
export type Txn = NoteOf<'broadcast'>['txn'];

/** The event, time, and process that emitted a note. The caller may reuse one object for many notes. */
export interface NoteOrigin {
  readonly event: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  readonly node: number;
}

/** A server as the invariants see it. `node` is its index among the simulated processes. */
export interface CheckedServer {
  readonly sid: number;
  readonly node: number;
  readonly isVoter: boolean;
}

export interface CheckedClient {
  readonly name: string;
  readonly node: number;
}

/**
 * Ways in which a tree can be inconsistent: a znode without a parent, a znode that its parent doesn't list, or a listed
 * name without a znode.
 */
export type TreeInconsistency = 'no-parent' | 'unlisted' | 'no-node';

/**
 * Times by which the current faults will have ended by themselves: -Infinity if there are none, and Infinity if one
 * lasts until it's cleared.
 */
export interface ActiveFaults {
  readonly network: number;
  /** By node. A process that is down counts as a fault. */
  readonly nodes: readonly number[];
  /** Faults that hold up threads, clocks, disks, or single messages. */
  readonly delays: number;
  /**
   * Time by which the packets in flight have arrived and the current fsyncs have finished. A fault that has ended may
   * have slowed them.
   */
  readonly drainedAt: number;
}

/**
 * Read-only access to the simulated world just after the event being checked. Each `node` argument is a server's
 * process index.
 */
export interface WorldReader {
  /** Has the longest timeouts that any server has had (mixed-settings.ts). */
  readonly spec: EnsembleSpec;
  /** Has the server's own settings. */
  readonly specOf: (node: number) => EnsembleSpec;
  /**
   * The settings of the server that a client is using, newest first. Its handshake may have been answered before a
   * restart.
   */
  readonly specsServing: (client: number) => readonly EnsembleSpec[];
  readonly haveSettingsConflict: () => boolean;
  readonly hasSmallerBuffer: (node: number) => boolean;
  readonly voteBackoffUs: () => number;
  readonly activeFaults: () => ActiveFaults;
  /** A thread or socket that should have been released by `settledAt`; null for none. */
  readonly leak: (settledAt: number) => ResourceLeak | null;
  /** Digest of the whole tree; null while a replay is incomplete (DIG-05) or if digests are disabled. */
  readonly treeDigest: (node: number) => string | null;
  /** Sessions in the server's session table. */
  readonly sessions: (node: number) => readonly string[];
  /** Sessions that own ephemeral nodes. */
  readonly ephemeralOwners: (node: number) => readonly string[];
  readonly ephemeralsOf: (node: number, session: string) => readonly string[];
  /** The znode at `path` in the server's tree, or null. The root's path is ''. */
  readonly nodeAt: (node: number, path: string) => Znode | null;
  /** The session that owns the znode at `path`, or null. */
  readonly ownerOf: (node: number, path: string) => string | null;
  readonly misplaced: (node: number, path: string) => TreeInconsistency | null;
  /** First path at which the tree is inconsistent; null for none. */
  readonly firstMisplaced: (node: number) => string | null;
  /** Zxid of the log's last record, including the page cache; -1 for none. */
  readonly lastLogged: (node: number) => Zxid;
  /** The latest zxid that would survive a power loss, from the server's log or its snapshots' file names; 0 for none. */
  readonly lastDurable: (node: number) => Zxid;
  /** What the server would load after a power loss; null if it would refuse to start. */
  readonly recoverDurable: (node: number) => RecoveredHistory | null;
  /** The lower of the epochs in the server's two epoch files; -1 if either file is missing. */
  readonly durableEpoch: (node: number) => number;
  readonly election: (node: number) => ElectionView;
  /** IDs of the servers whose ack of NEWLEADER this leader has received, including its own. */
  readonly newLeaderAcks: (node: number) => readonly number[];
  /** The server's own view of its memory, its disk, and its decisions. */
  readonly contextOf: (node: number) => ZabContext;
  readonly isStandalone: (node: number) => boolean;
  /**
   * Whether the process's clock has ever run at another speed. Its timeouts and timestamps then don't follow virtual
   * time.
   */
  readonly hasSkewedClock: (node: number) => boolean;
  /** Whether this leader's QuorumPeer thread is blocked until another thread has written a configuration's file. */
  readonly waitsForConfigFile: (node: number) => boolean;
}

/**
 * Whether both are the same transaction. Replication shares the object. After the simulation is replayed, it is another
 * object with equal content. Two leaders that assign the same zxid create different content.
 */
export function isSameTxn(a: Txn, b: Txn): boolean {
  if (a === b) return true;
  return (
    a.zxid === b.zxid && a.session === b.session && a.cxid === b.cxid && a.timeMs === b.timeMs && a.digest === b.digest
  );
}

/** Returns the packet that a thread's step has read, or null. */
export function packetIn(input: Item | null): Item | null {
  return isReceivedPacket(input) ? input.packet : null;
}
