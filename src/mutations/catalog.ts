/** All mutations in catalog order. Their edits are applied in this order. */

import { ackBeforeFsync } from './bugs/ack-before-fsync.ts';
import { ackedWriteNeverCommits } from './bugs/acked-write-never-commits.ts';
import { bestVoteNeverRepeated } from './bugs/best-vote-never-repeated.ts';
import { broadcastToAckedOnly } from './bugs/broadcast-to-acked-only.ts';
import { childLostOnReplay } from './bugs/child-lost-on-replay.ts';
import { cleanupDeletesReplacement } from './bugs/cleanup-deletes-replacement.ts';
import { clientForgetsZxid } from './bugs/client-forgets-zxid.ts';
import { sessionCloseDeletesByPath } from './bugs/close-goes-by-path.ts';
import { sessionCloseSkipsWatches } from './bugs/close-without-a-word.ts';
import { commitWithMinority } from './bugs/commit-with-minority.ts';
import { databaseKeptAfterLogFailure } from './bugs/database-kept-after-log-failure.ts';
import { deleteContainerUnchecked } from './bugs/delete-container-unchecked.ts';
import { deleteContainerUndecoded } from './bugs/delete-container-undecoded.ts';
import { drainAfterFastForward } from './bugs/drain-after-fast-forward.ts';
import { endedSessionWrites } from './bugs/ended-session-writes.ts';
import { ephemeralsNotDeleted } from './bugs/ephemerals-not-deleted.ts';
import { epochByOldVoters } from './bugs/epoch-by-old-voters.ts';
import { epochFinalizedBeforePersisted } from './bugs/epoch-frozen-before-file.ts';
import { watchEventAfterReply } from './bugs/event-after-reply.ts';
import { firstSnapshotNotFsynced } from './bugs/first-snapshot-not-fsynced.ts';
import { followerClockExpiry } from './bugs/follower-clock-expiry.ts';
import { fsyncLies } from './bugs/fsync-lies.ts';
import { thunderingHerdLock } from './bugs/herd-lock.ts';
import { initLimitUntilUpToDate } from './bugs/init-limit-until-uptodate.ts';
import { joinerBlocksElection } from './bugs/joiner-blocks-election.ts';
import { joinerRoundIgnored } from './bugs/joiner-round-ignored.ts';
import { joinRequiresProposedConfigQuorum } from './bugs/joins-by-next-config.ts';
import { lateReconfig } from './bugs/late-reconfig.ts';
import { lockTakenWithoutRecheck } from './bugs/lead-when-woken.ts';
import { leaderAppliesOnPropose } from './bugs/leader-applies-on-propose.ts';
import { leaderKeepsUnloggedWrite } from './bugs/leader-keeps-unlogged-write.ts';
import { barrierLeftWithoutWaiting } from './bugs/leave-at-once.ts';
import { lockWithoutFencing } from './bugs/lock-without-fencing.ts';
import { logBeforePropose } from './bugs/log-before-propose.ts';
import { logAppendedAfterPartialRecord } from './bugs/log-behind-partial-record.ts';
import { logKeptBeyondSnapshot } from './bugs/log-kept-beyond-snapshot.ts';
import { logReadAcrossHoles } from './bugs/log-read-across-holes.ts';
import { lossyChannel } from './bugs/lossy-channel.ts';
import { newerEpochIgnored } from './bugs/newer-epoch-ignored.ts';
import { noLearnerAheadCheck } from './bugs/no-ahead-check.ts';
import { noDiscovery } from './bugs/no-discovery.ts';
import { noLastzxidCheck } from './bugs/no-lastzxid-check.ts';
import { noStepdown } from './bugs/no-stepdown.ts';
import { sequenceNumberFromChildCount } from './bugs/numbered-by-children.ts';
import { oldQuorumOnly } from './bugs/old-quorum-only.ts';
import { outOfOrderCommit } from './bugs/out-of-order-commit.ts';
import { pendingAclIgnored } from './bugs/pending-acl-ignored.ts';
import { pendingChildUncounted } from './bugs/pending-child-uncounted.ts';
import { pendingConfigSkipped } from './bugs/pending-config-skipped.ts';
import { pr1848 } from './bugs/pr-1848.ts';
import { pr1930 } from './bugs/pr-1930.ts';
import { pr1993 } from './bugs/pr-1993.ts';
import { pr2111 } from './bugs/pr-2111.ts';
import { promotedObserverSkipsLog } from './bugs/promoted-observer-skips-log.ts';
import { uncommittedConfigActivated } from './bugs/proposed-config-in-force.ts';
import { purgeBeforeSnapshotSynced } from './bugs/purge-before-snapshot-synced.ts';
import { readOnlyNeedsLocalSessions } from './bugs/read-only-needs-local-sessions.ts';
import { readOnlyServesUncommitted } from './bugs/read-only-serves-uncommitted.ts';
import { joiningServerMissesReconfig } from './bugs/reconfig-behind-commit.ts';
import { reconfigWithoutNewQuorum } from './bugs/reconfig-unasked.ts';
import { reconfigWithoutHeader } from './bugs/reconfig-without-header.ts';
import { recoveredLogNotFsynced } from './bugs/recovered-log-not-fsynced.ts';
import { release380VersionString } from './bugs/release-3-8-0.ts';
import { retryCreatesDuplicateZnode } from './bugs/retry-duplicates.ts';
import { rolledLogNotFsynced } from './bugs/rolled-log-not-fsynced.ts';
import { rootTrackedUnderTwoPaths } from './bugs/root-under-two-names.ts';
import { sequenceNumberSticks } from './bugs/sequence-number-sticks.ts';
import { sessionMovedUnchecked } from './bugs/session-moved-unchecked.ts';
import { sessionOwnedByServer } from './bugs/session-owned-by-server.ts';
import { setWatchesUnchecked } from './bugs/set-watches-unchecked.ts';
import { snapshotNamedAfterFinalZxid } from './bugs/snapshot-named-at-end.ts';
import { snapshotOverwritesSameZxid } from './bugs/snapshot-overwrites-its-like.ts';
import { snapshotReadUncommitted } from './bugs/snapshot-read-uncommitted.ts';
import { queueItemTakenDespiteFailedDelete } from './bugs/take-when-read.ts';
import { throttledSetWatches } from './bugs/throttled-set-watches.ts';
import { tornLastRecordBlocksStartup } from './bugs/torn-middle-refused.ts';
import { sessionHeartbeatsNotForwarded } from './bugs/touches-untold.ts';
import { truncSnapshotNotFsynced } from './bugs/trunc-snapshot-not-fsynced.ts';
import { truncationAcrossEpochs } from './bugs/truncation-across-epochs.ts';
import { truncationKeepsExtraRecord } from './bugs/truncation-keeps-next-larger.ts';
import { ackedTransactionsTruncated } from './bugs/truncation-of-acked.ts';
import { truncationOldestFirst } from './bugs/truncation-oldest-first.ts';
import { twoAcksSuffice } from './bugs/two-acks-suffice.ts';
import { unsavedConfig } from './bugs/unsaved-config.ts';
import { upgradedSessionIgnored } from './bugs/upgraded-session-ignored.ts';
import { commitMissedBeforeUptodate } from './bugs/uptodate-commit-point.ts';
import { voteWithoutEpoch } from './bugs/vote-without-epoch.ts';
import { watchAfterRead } from './bugs/watch-after-read.ts';
import { watchNotRearmed } from './bugs/watch-not-rearmed.ts';
import { writeWaitsForOldVoters } from './bugs/write-waits-for-old-voters.ts';
import { zookeeper335 } from './bugs/zookeeper-335.ts';
import { zookeeper962 } from './bugs/zookeeper-962.ts';
import { zookeeper975 } from './bugs/zookeeper-975.ts';
import { zookeeper1090 } from './bugs/zookeeper-1090.ts';
import { zookeeper1154 } from './bugs/zookeeper-1154.ts';
import { zookeeper1156 } from './bugs/zookeeper-1156.ts';
import { zookeeper1208 } from './bugs/zookeeper-1208.ts';
import { zookeeper1277 } from './bugs/zookeeper-1277.ts';
import { zookeeper1282 } from './bugs/zookeeper-1282.ts';
import { zookeeper1319 } from './bugs/zookeeper-1319.ts';
import { zookeeper1343 } from './bugs/zookeeper-1343.ts';
import { zookeeper1367 } from './bugs/zookeeper-1367.ts';
import { zookeeper1412 } from './bugs/zookeeper-1412.ts';
import { zookeeper1419 } from './bugs/zookeeper-1419.ts';
import { zookeeper1496 } from './bugs/zookeeper-1496.ts';
import { zookeeper1514 } from './bugs/zookeeper-1514.ts';
import { zookeeper1549 } from './bugs/zookeeper-1549.ts';
import { zookeeper1573 } from './bugs/zookeeper-1573.ts';
import { zookeeper1653 } from './bugs/zookeeper-1653.ts';
import { zookeeper1863 } from './bugs/zookeeper-1863.ts';
import { zookeeper2003 } from './bugs/zookeeper-2003.ts';
import { zookeeper2172 } from './bugs/zookeeper-2172.ts';
import { zookeeper2212 } from './bugs/zookeeper-2212.ts';
import { zookeeper2307 } from './bugs/zookeeper-2307.ts';
import { zookeeper2325 } from './bugs/zookeeper-2325.ts';
import { zookeeper2332 } from './bugs/zookeeper-2332.ts';
import { zookeeper2355 } from './bugs/zookeeper-2355.ts';
import { zookeeper2418 } from './bugs/zookeeper-2418.ts';
import { zookeeper2590 } from './bugs/zookeeper-2590.ts';
import { zookeeper2623 } from './bugs/zookeeper-2623.ts';
import { zookeeper2678 } from './bugs/zookeeper-2678.ts';
import { zookeeper2684 } from './bugs/zookeeper-2684.ts';
import { zookeeper2845 } from './bugs/zookeeper-2845.ts';
import { zookeeper2872 } from './bugs/zookeeper-2872.ts';
import { zookeeper2886 } from './bugs/zookeeper-2886.ts';
import { zookeeper2926 } from './bugs/zookeeper-2926.ts';
import { zookeeper2959 } from './bugs/zookeeper-2959.ts';
import { zookeeper3023 } from './bugs/zookeeper-3023.ts';
import { zookeeper3056 } from './bugs/zookeeper-3056.ts';
import { zookeeper3104 } from './bugs/zookeeper-3104.ts';
import { zookeeper3125 } from './bugs/zookeeper-3125.ts';
import { zookeeper3127 } from './bugs/zookeeper-3127.ts';
import { zookeeper3145 } from './bugs/zookeeper-3145.ts';
import { zookeeper3231 } from './bugs/zookeeper-3231.ts';
import { zookeeper3534 } from './bugs/zookeeper-3534.ts';
import { zookeeper3598 } from './bugs/zookeeper-3598.ts';
import { zookeeper3642 } from './bugs/zookeeper-3642.ts';
import { zookeeper3701 } from './bugs/zookeeper-3701.ts';
import { zookeeper3863 } from './bugs/zookeeper-3863.ts';
import { zookeeper3911 } from './bugs/zookeeper-3911.ts';
import { zookeeper4026 } from './bugs/zookeeper-4026.ts';
import { zookeeper4240 } from './bugs/zookeeper-4240.ts';
import { zookeeper4306 } from './bugs/zookeeper-4306.ts';
import { zookeeper4394 } from './bugs/zookeeper-4394.ts';
import { zookeeper4466 } from './bugs/zookeeper-4466.ts';
import { zookeeper4471 } from './bugs/zookeeper-4471.ts';
import { zookeeper4475 } from './bugs/zookeeper-4475.ts';
import { zookeeper4508 } from './bugs/zookeeper-4508.ts';
import { zookeeper4537 } from './bugs/zookeeper-4537.ts';
import { zookeeper4643 } from './bugs/zookeeper-4643.ts';
import { zookeeper4646 } from './bugs/zookeeper-4646.ts';
import { zookeeper4655 } from './bugs/zookeeper-4655.ts';
import { zookeeper4685 } from './bugs/zookeeper-4685.ts';
import { zookeeper4712 } from './bugs/zookeeper-4712.ts';
import { zookeeper4728 } from './bugs/zookeeper-4728.ts';
import { zookeeper4743 } from './bugs/zookeeper-4743.ts';
import { zookeeper4799 } from './bugs/zookeeper-4799.ts';
import { zookeeper4915 } from './bugs/zookeeper-4915.ts';
import { zookeeper4921 } from './bugs/zookeeper-4921.ts';
import { zookeeper4925 } from './bugs/zookeeper-4925.ts';
import { zookeeper5091 } from './bugs/zookeeper-5091.ts';
import { zookeeper5094 } from './bugs/zookeeper-5094.ts';
import { findCustomMutation, isCustomMutation, customMutations } from './custom-mutations.ts';
import type { Mutation } from './mutation.ts';

export const MUTATIONS: readonly Mutation[] = [
  zookeeper3911,
  zookeeper4646,
  zookeeper4643,
  zookeeper4685,
  zookeeper4394,
  zookeeper3023,
  zookeeper2845,
  zookeeper4712,
  drainAfterFastForward,
  zookeeper3642,
  zookeeper5094,
  zookeeper3104,
  zookeeper2355,
  zookeeper3598,
  zookeeper1282,
  zookeeper962,
  zookeeper4925,
  zookeeper2678,
  zookeeper2872,
  pr1848,
  pr1930,
  pr1993,
  pr2111,
  zookeeper1319,
  zookeeper1154,
  zookeeper1156,
  zookeeper1549,
  zookeeper3701,
  zookeeper2325,
  zookeeper3056,
  zookeeper2418,
  zookeeper3231,
  zookeeper335,
  zookeeper1343,
  zookeeper1653,
  zookeeper2307,
  zookeeper1419,
  zookeeper1514,
  zookeeper1277,
  zookeeper975,
  zookeeper2959,
  zookeeper1208,
  zookeeper1496,
  zookeeper1367,
  zookeeper2926,
  zookeeper3863,
  zookeeper1090,
  zookeeper3127,
  zookeeper3125,
  zookeeper3145,
  zookeeper1573,
  snapshotNamedAfterFinalZxid,
  zookeeper1863,
  zookeeper1412,
  zookeeper4537,
  zookeeper2684,
  zookeeper2886,
  zookeeper4508,
  zookeeper4921,
  zookeeper4466,
  zookeeper4471,
  zookeeper4475,
  zookeeper4655,
  zookeeper4799,
  zookeeper2590,
  setWatchesUnchecked,
  deleteContainerUnchecked,
  zookeeper5091,
  zookeeper2623,
  zookeeper4306,
  throttledSetWatches,
  upgradedSessionIgnored,
  readOnlyNeedsLocalSessions,
  zookeeper4728,
  release380VersionString,
  initLimitUntilUpToDate,
  zookeeper4026,
  zookeeper4240,
  zookeeper4743,
  zookeeper4915,
  deleteContainerUndecoded,
  reconfigWithoutHeader,
  joiningServerMissesReconfig,
  zookeeper2172,
  zookeeper2212,
  zookeeper3534,
  pendingAclIgnored,
  truncSnapshotNotFsynced,
  firstSnapshotNotFsynced,
  snapshotOverwritesSameZxid,
  recoveredLogNotFsynced,
  rolledLogNotFsynced,
  logReadAcrossHoles,
  databaseKeptAfterLogFailure,
  logAppendedAfterPartialRecord,
  tornLastRecordBlocksStartup,
  zookeeper2003,
  zookeeper2332,
  epochFinalizedBeforePersisted,
  newerEpochIgnored,
  childLostOnReplay,
  sessionOwnedByServer,
  logKeptBeyondSnapshot,
  truncationKeepsExtraRecord,
  truncationAcrossEpochs,
  ackedTransactionsTruncated,
  truncationOldestFirst,
  uncommittedConfigActivated,
  joinRequiresProposedConfigQuorum,
  bestVoteNeverRepeated,
  purgeBeforeSnapshotSynced,
  rootTrackedUnderTwoPaths,
  sequenceNumberSticks,
  readOnlyServesUncommitted,
  writeWaitsForOldVoters,
  cleanupDeletesReplacement,
  joinerBlocksElection,
  joinerRoundIgnored,
  epochByOldVoters,
  leaderKeepsUnloggedWrite,
  endedSessionWrites,
  promotedObserverSkipsLog,
  ackedWriteNeverCommits,
  unsavedConfig,
  pendingConfigSkipped,
  lateReconfig,
  ackBeforeFsync,
  commitWithMinority,
  oldQuorumOnly,
  outOfOrderCommit,
  voteWithoutEpoch,
  commitMissedBeforeUptodate,
  broadcastToAckedOnly,
  lossyChannel,
  fsyncLies,
  noDiscovery,
  noStepdown,
  leaderAppliesOnPropose,
  ephemeralsNotDeleted,
  noLastzxidCheck,
  watchAfterRead,
  watchEventAfterReply,
  watchNotRearmed,
  followerClockExpiry,
  sessionHeartbeatsNotForwarded,
  reconfigWithoutNewQuorum,
  sessionMovedUnchecked,
  snapshotReadUncommitted,
  noLearnerAheadCheck,
  retryCreatesDuplicateZnode,
  thunderingHerdLock,
  lockWithoutFencing,
  lockTakenWithoutRecheck,
  queueItemTakenDespiteFailedDelete,
  barrierLeftWithoutWaiting,
  logBeforePropose,
  clientForgetsZxid,
  pendingChildUncounted,
  sequenceNumberFromChildCount,
  sessionCloseDeletesByPath,
  sessionCloseSkipsWatches,
  twoAcksSuffice,
];

/**
 * Finds a built-in mutation by ID, slug, or issue, ignoring case, or a user-defined one by name.
 * Null if there is none.
 */
export function findMutation(name: string): Mutation | null {
  const wanted = name.toLowerCase();
  return (
    MUTATIONS.find(({ id, slug, issues }) =>
      [id, slug, ...issues.map((n) => `zookeeper-${n}`)].some((known) => known.toLowerCase() === wanted),
    ) ?? findCustomMutation(name)
  );
}

/** Returns the mutations in catalog order without duplicates. Users' own mutations come last. */
export function sortMutations(mutations: readonly Mutation[]): Mutation[] {
  return [...MUTATIONS, ...customMutations()].filter((mutation) => mutations.includes(mutation));
}

/**
 * Whether any invariant is known to detect one of these mutations. If not, searching for a counterexample is pointless.
 * A user-defined mutation always counts, because it may violate any invariant.
 */
export function isAnyMutationDetectable(ids: readonly string[]): boolean {
  return ids.some((id) => isCustomMutation(id) || (findMutation(id)?.properties ?? []).length > 0);
}
