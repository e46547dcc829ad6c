/** Decisions in broadcast, from a proposal to its commit, and when a server leaves that phase. See ../decisions.ts. */

import type { FlushStep, LeaderShutdownStep, LearnerShutdownStep } from '../plan-steps.ts';

export interface BroadcastDecisions {
  /**
   * Whether learners that have not acknowledged NEWLEADER get proposals (Leader.sendPacket, BCAST-03; mutation
   * broadcast-to-acked-only).
   *
   * @protects logs without gaps: a follower that's still catching up misses no write.
   */
  readonly proposesToSyncing: boolean;
  /**
   * Whether learners that have not acknowledged NEWLEADER get commits (Leader.commit, BCAST-11; mutation
   * uptodate-commit-point).
   */
  readonly commitsToSyncing: boolean;
  /** Whether the last counter of an epoch forces a new election (Leader.propose, BCAST-01; ZOOKEEPER-1277). */
  readonly stepsDownAtLastCounter: boolean;
  /**
   * Whether a leader without a quorum of synced learners steps down (Leader.lead, LIVE-03; mutation no-stepdown).
   *
   * @protects the clients of a leader that's cut off: they move on instead of waiting or reading stale data.
   */
  readonly stepsDownWithoutQuorum: boolean;
  /**
   * Whether these acks commit a proposal (Leader.tryToCommit). `acks` has the servers' IDs, and `isQuorum` says if
   * they're a quorum.
   *
   * @protects committed writes: each is on a quorum of disks, so it outlives any minority of the servers.
   */
  readonly commits: (isQuorum: boolean, acks: readonly number[]) => boolean;
  /**
   * Whether a proposal made during a reconfiguration needs quorums of both configurations
   * (SyncedLearnerTracker.hasAllQuorums, RCFG-15; mutation old-quorum-only).
   */
  readonly needsBothQuorums: boolean;
  /**
   * Whether such a proposal keeps waiting for the old voters after the reconfiguration has committed, even if too few
   * of them still follow (Leader.propose, RCFG-15). Otherwise the leader steps down.
   *
   * @safe Stepping down commits nothing. The write's fate is left to the next election, as after a crash.
   */
  readonly waitsForLostOldQuorum: boolean;
  /**
   * Whether observers count toward a pending configuration's quorum when the leader checks that it still has one
   * (Leader.lead, LIVE-03). They ack nothing, so the reconfiguration may wait forever. Otherwise the leader steps down,
   * and an election promotes them.
   *
   * @safe A leader may step down at any time.
   */
  readonly countsObserversAsSynced: boolean;
  /**
   * Whether PrepRequestProcessor still proposes a reconfiguration after its leader has stepped down (Leader.propose).
   * That can replace a later epoch's pending configuration.
   *
   * @safe The request is dropped before any server has seen it, as if the leader had stepped down a moment earlier.
   */
  readonly reconfiguresAfterStepDown: boolean;
  /**
   * Whether the new voters alone commit that proposal, instead of the leader stepping down. They may not know yet that
   * they're voters, and then follow a leader that lacks it. No ZooKeeper release does this.
   */
  readonly commitsWithoutOldQuorum: boolean;
  /**
   * Whether a write that got its quorum before the previous write committed waits for a further ack
   * (Leader.processAck). Otherwise the leader commits it at its next ping.
   *
   * @safe The write is the oldest one and has every quorum that it needs, so a further ack would commit it in just the same way.
   */
  readonly overlooksAckedWrite: boolean;
  /**
   * Whether a proposal waits while its predecessor is outstanding (Leader.tryToCommit, BCAST-09).
   *
   * @protects the order of writes: every server applies them by zxid.
   */
  readonly commitsInOrder: boolean;
  /**
   * What a server does with the writes that it has appended to its log (SyncRequestProcessor.flush).
   *
   * @protects acked writes: a server fsyncs before it acks (pass-on), so a power loss can't take one back.
   */
  readonly flushPlan: readonly (FlushStep | readonly FlushStep[])[];
  /**
   * Whether a follower runs flushPlan like every other server (SendAckRequestProcessor, LOGT-04). Otherwise it acks
   * first, and then fsyncs.
   *
   * @protects acked writes: the leader counts only copies that survive a power loss.
   */
  readonly followerFsyncsBeforeAck: boolean;
  /** @safe 'join-commit' only waits, so that no other thread changes the tree during the replay. */
  readonly learnerShutdownPlan: readonly (LearnerShutdownStep | readonly LearnerShutdownStep[])[];
  /** @safe 'join-commit' only waits, so that no other thread changes the tree during the replay. */
  readonly leaderShutdownPlan: readonly (LeaderShutdownStep | readonly LeaderShutdownStep[])[];
}

export const FIXED_BROADCAST: BroadcastDecisions = {
  proposesToSyncing: true,
  commitsToSyncing: true,
  stepsDownAtLastCounter: true,
  stepsDownWithoutQuorum: true,
  commits: (isQuorum) => isQuorum,
  needsBothQuorums: true,
  waitsForLostOldQuorum: false,
  countsObserversAsSynced: false,
  reconfiguresAfterStepDown: false,
  commitsWithoutOldQuorum: false,
  overlooksAckedWrite: false,
  commitsInOrder: true,
  flushPlan: ['fsync', 'pass-on'],
  followerFsyncsBeforeAck: true,
  learnerShutdownPlan: [
    'unpublish',
    'close-clients',
    'close-socket',
    'stop-processors',
    'join-commit',
    'drain-sync',
    'fast-forward',
  ],
  leaderShutdownPlan: [
    'stop-acceptor',
    'unpublish',
    'close-clients',
    'stop-processors',
    'join-commit',
    'drain-sync',
    'fast-forward',
    'close-handlers',
  ],
};
