/** Decisions about a server's files, and the database that it loads from them. See ../decisions.ts. */

import type { LeaderLoadStep } from '../plan-steps.ts';

export interface StorageDecisions {
  /**
   * Whether a server goes on if it can't write the file of a proposed or committed configuration
   * (QuorumPeer.setQuorumVerifier, setLastSeenQuorumVerifier). Otherwise it exits.
   *
   * @safe Exiting is a crash. Going on would let it ack under one configuration, and then restart and count votes by an older one.
   */
  readonly votesWithUnsavedConfig: boolean;
  /** @safe The snapshot that it leaves out holds only what the log and the last snapshot already have. */
  readonly leaderLoadPlan: readonly (LeaderLoadStep | readonly LeaderLoadStep[])[];
  /**
   * Whether the database stays in memory when a role ends (ZooKeeperServer.shutdown, LIVE-14; ZOOKEEPER-2678).
   * Otherwise it is cleared and read from disk again.
   */
  readonly keepsDatabase: boolean;
  /**
   * Whether the database is read from disk again after the log thread has failed (LOGT-08). Memory may hold
   * transactions that the log lacks.
   *
   * @safe The server then votes with what its disk holds, as after a restart, and it hasn't acked what it couldn't log.
   */
  readonly clearsDatabaseAfterFailure: boolean;
  /**
   * Whether a leader that steps down keeps a database that's ahead of its log (ZooKeeperServer.shutdown). Otherwise it
   * reads the disk again.
   *
   * @safe It then votes as after a restart. It never acked the write, so a quorum of other servers has logged it.
   */
  readonly keepsUnloggedWrite: boolean;
  /**
   * Whether committedLog ignores repeated transactions and refuses holes (ZKDatabase.addCommittedProposal, SYNC-20;
   * ZOOKEEPER-4925).
   */
  readonly checksCommittedLog: boolean;
  /**
   * Whether the epochs have files of their own (QuorumPeer, ID-08). Before Zab 1.0 they were derived from the last zxid
   * (ZOOKEEPER-335).
   */
  readonly keepsEpochFiles: boolean;
  /** Whether an epoch changes in memory before its file is written (ID-09; ZOOKEEPER-2307). */
  readonly assignsEpochBeforeFile: boolean;
  /**
   * Whether a truncation keeps the next larger record if the requested zxid is missing (FileTxnLog.truncate, DISK-28).
   *
   * @safe What's dropped lies above the zxid that the leader named, so the leader either lacks it or sends it again.
   */
  readonly truncationKeepsNextLarger: boolean;
  /**
   * Whether a truncation begins with the oldest file (FileTxnLog.truncate, DISK-28). A crash before it ends then leaves
   * a hole.
   *
   * @safe The same records go. A crash in between leaves a prefix of the old log, which the next leader truncates again.
   */
  readonly truncatesOldestFirst: boolean;
  /**
   * Number of records that a truncation keeps. `records` is their number up to the requested one (FileTxnLog.truncate,
   * DISK-28; ZOOKEEPER-1156).
   *
   * @protects one shared history: keeping more would revive an uncommitted write, and keeping fewer would drop a committed one.
   */
  readonly truncationKeeps: (records: number) => number;
  /** Whether PurgeTxnLog counts only complete snapshots as kept (DISK-32; ZOOKEEPER-3231). */
  readonly purgeCountsValidSnapshots: boolean;
  /**
   * Whether PurgeTxnLog fsyncs the oldest snapshot that it keeps before it deletes the others (DISK-32). Otherwise a
   * power loss may leave none.
   *
   * @safe An extra fsync only makes data durable sooner.
   */
  readonly purgeSyncsSnapshot: boolean;
  /** Whether a log without any snapshot counts as the whole history (FileTxnSnapLog.restore, DISK-21; ZOOKEEPER-2325). */
  readonly trustsEmptySnapshot: boolean;
  /**
   * Whether a server that starts with an empty database writes a snapshot of it (FileTxnSnapLog.restore, ID-25;
   * ZOOKEEPER-3056).
   */
  readonly savesEmptyDatabase: boolean;
  /**
   * Whether a replay skips a create whose parent no longer exists (FileTxnSnapLog.processTransaction, DISK-23;
   * ZOOKEEPER-1573).
   */
  readonly replaysWithoutParent: boolean;
  /**
   * Whether the log continues in a new file after a failed write (FileTxnLog.append). No reader gets past a partial
   * record (DISK-04).
   *
   * @safe The partial record was never acked, and it stays at the end of its file, where readers expect a crash to leave one.
   */
  readonly rollsAfterFailedWrite: boolean;
  /**
   * Whether readers skip a log file without a header, as a full disk leaves it (FileTxnLog.goToNextLog;
   * ZOOKEEPER-2332).
   */
  readonly readsPastEmptyLog: boolean;
  /**
   * Whether a closeSession is exempt from the limit on the length of packets and log records
   * (BinaryInputArchive.checkLength). No request bounds its list of paths. ZooKeeper has no such exemption, and no
   * other fix yet (ZOOKEEPER-4306).
   *
   * @safe Every server reads and applies the same transaction, whatever its length.
   */
  readonly readsLongCloseSession: boolean;
  /**
   * Whether a last record with a wrong checksum merely ends the log, like a last record without its end
   * (FileTxnIterator.next, DISK-04). Otherwise the load fails.
   *
   * @safe A crash tears only a record whose fsync hasn't returned, so it was never acked.
   */
  readonly readsUpToTornMiddle: boolean;
  /**
   * Whether a full log file is fsynced before the next one is created (FileTxnLog.append, LOGT-07, DISK-31).
   *
   * @safe An extra fsync only makes data durable sooner.
   */
  readonly syncsRolledLog: boolean;
  /**
   * Whether a new snapshot overwrites an existing one of the same zxid (FileTxnSnapLog.save).
   *
   * @safe A complete snapshot of that zxid stays on the disk at every moment.
   */
  readonly overwritesSnapshots: boolean;
  /**
   * Whether the snapshot of an empty database is fsynced before the server goes on (FileTxnSnapLog.restore, ID-25,
   * DISK-21).
   *
   * @safe An extra fsync only makes data durable sooner.
   */
  readonly syncsFirstSnapshot: boolean;
  /**
   * Whether a server fsyncs its log before it votes. A killed process may have left the last records in the page cache
   * only.
   *
   * @safe An extra fsync only makes data durable sooner.
   */
  readonly syncsRecoveredLog: boolean;
  /** Whether a snapshot is named after lastProcessedZxid at the end of its walk, not at its start (DISK-14). */
  readonly namesSnapshotAtEnd: boolean;
  /**
   * Whether the reload after a truncation ignores snapshots above the cut (ZKDatabase.truncateLog, SYNC-35;
   * ZOOKEEPER-1549).
   *
   * @safe An older snapshot and the log up to the cut are exactly the history that the leader asked for.
   */
  readonly truncationSkipsNewerSnapshots: boolean;
  /**
   * Whether a server may start if its last zxid's epoch exceeds currentEpoch, but not acceptedEpoch
   * (QuorumPeer.loadDataBase, ID-14; ZOOKEEPER-1653).
   *
   * @safe The server has promised that epoch but hasn't acked NEWLEADER, so no commit relies on its having joined.
   */
  readonly startsWithUnfinishedEpoch: boolean;
}

export const FIXED_STORAGE: StorageDecisions = {
  votesWithUnsavedConfig: false,
  leaderLoadPlan: ['load', 'remove-dead-ephemerals'],
  keepsDatabase: true,
  clearsDatabaseAfterFailure: true,
  keepsUnloggedWrite: false,
  checksCommittedLog: true,
  keepsEpochFiles: true,
  assignsEpochBeforeFile: false,
  truncationKeepsNextLarger: false,
  truncatesOldestFirst: false,
  truncationKeeps: (records) => records,
  purgeCountsValidSnapshots: true,
  purgeSyncsSnapshot: true,
  trustsEmptySnapshot: false,
  savesEmptyDatabase: true,
  replaysWithoutParent: true,
  rollsAfterFailedWrite: true,
  readsPastEmptyLog: true,
  readsLongCloseSession: true,
  readsUpToTornMiddle: true,
  syncsRolledLog: true,
  overwritesSnapshots: false,
  syncsFirstSnapshot: true,
  syncsRecoveredLog: true,
  namesSnapshotAtEnd: false,
  truncationSkipsNewerSnapshots: true,
  startsWithUnfinishedEpoch: true,
};
