/** The steps that the plans in decisions.ts put in order. */

/**
 * Steps of Learner.syncWithLeader at NEWLEADER (SYNC-44 to SYNC-47, ID-12), at UPTODATE and after its loop (SYNC-48 to
 * SYNC-50). Releases moved steps from one moment to the other, so both plans may use all of them.
 */
export type SynchronizationStep =
  | 'snapshot' // if the sync mode needs one (SYNC-32)
  | 'start-processors'
  | 'append-synced' // logs the txns of packetsNotLogged, and applies the committed ones (SYNC-45)
  | 'fsync' // of the appended txns
  | 'enqueue-to-sync' // as 'append-synced', but on the SyncThread, which also acknowledges them (3.8.0, SYNC-46)
  | 'write-current-epoch'
  | 'ack' // of NEWLEADER or UPTODATE
  | 'publish'
  | 'log-pending' // acknowledges the txns logged but not applied (3.8.5), and passes the others to the SyncThread
  | 'commit-pending';

export type NewLeaderStep = SynchronizationStep;
export type UpToDateStep = SynchronizationStep;

/** Steps of Learner.shutdown (LIVE-12, SYNC-52, SYNC-59). */
export type LearnerShutdownStep =
  | 'unpublish'
  | 'close-clients'
  | 'close-socket'
  | 'stop-processors'
  | 'join-commit' // waits until the CommitProcessor has ended (ZOOKEEPER-3598)
  | 'drain-sync' // stops the SyncThread once its queue is logged (ZOOKEEPER-4712)
  | 'fast-forward';

/** Steps of Leader.shutdown (LIVE-11). */
export type LeaderShutdownStep =
  | 'stop-acceptor'
  | 'unpublish'
  | 'close-clients'
  | 'stop-processors'
  | 'join-commit'
  | 'drain-sync'
  | 'fast-forward'
  | 'close-handlers';

/** Steps of LearnerHandler.run, from the sync decision to the start of its sender thread (SYNC-24 to SYNC-27). */
export type LearnerSyncStep =
  | 'queue-sync' // queues the sync header and the committed proposals (syncFollower)
  | 'start-forwarding' // queues pending proposals, and from now on every new one (Leader.startForwarding)
  | 'send-snapshot' // if the sync decision was SNAP (SYNC-26)
  | 'queue-newleader'
  | 'start-sending';

/** Steps of ZooKeeperServer.loadData, as Leader.lead calls it (ID-23). */
export type LeaderLoadStep = 'load' | 'remove-dead-ephemerals' | 'snapshot';

/** Steps of SyncRequestProcessor.flush (LOGT-04). */
export type FlushStep = 'fsync' | 'pass-on';
