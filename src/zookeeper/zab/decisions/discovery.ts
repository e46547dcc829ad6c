/** Decisions in discovery, where a new leader and its learners agree on an epoch. See ../decisions.ts. */

export interface DiscoveryDecisions {
  /**
   * Whether the leader refuses a learner whose history is newer than its own (Leader.waitForEpochAck, DISC-20).
   *
   * @protects newer histories: a leader that has fallen behind since its election can't overwrite one.
   */
  readonly refusesFollowerAhead: boolean;
  /**
   * Whether discovery waits for a quorum. Otherwise the leader goes on as soon as it has counted itself (mutation
   * no-discovery).
   *
   * @protects against older leaders: a quorum promises to ignore them before the new leader fixes its history.
   */
  readonly epochNeedsQuorum: boolean;
  /**
   * Whether a server writes acceptedEpoch to its file before it promises that epoch (QuorumPeer.setAcceptedEpoch,
   * ID-10).
   *
   * @protects promises: a server that restarts still knows which leaders it must ignore.
   */
  readonly savesAcceptedEpoch: boolean;
  /**
   * Whether a learner refuses a leader whose epoch is older than one that it has promised (Learner.registerWithLeader,
   * DISC-17).
   *
   * @protects promises: an older leader can't use this server to commit writes that the new one lacks.
   */
  readonly refusesOlderEpoch: boolean;
  /** Whether observers count towards the quorums of discovery (DISC-10, DISC-22; ZOOKEEPER-2959). */
  readonly countsObserversInDiscovery: boolean;
  /**
   * Whether the old voters alone can agree on an epoch while a configuration is pending (Leader.waitForEpochAck,
   * QV-06). That configuration may have committed elsewhere, and the new voters' writes then lose to this epoch.
   *
   * @safe It only waits for more promises. A new voter's longer log doesn't disqualify the leader, for the reason in `nonVoterRejectsShorterLog`.
   */
  readonly discoveryIgnoresNextConfig: boolean;
  /**
   * Whether a learner's acceptedEpoch raises the epoch that the leader will propose (Leader.getEpochToPropose, DISC-10;
   * ZOOKEEPER-1343).
   *
   * @protects one leader per epoch: the new epoch is higher than any that a quorum has promised.
   */
  readonly raisesEpoch: (lastAcceptedEpoch: number, epoch: number) => boolean;
  /**
   * Whether the new epoch is final before acceptedEpoch is written (Leader.getEpochToPropose, ID-10). After an I/O
   * error, waiting threads then use an epoch that no disk holds.
   *
   * @safe The other threads keep waiting, so no learner hears of an epoch that the leader's disk lacks.
   */
  readonly freezesEpochBeforeFile: boolean;
  /**
   * Whether a leader steps down for a learner that has accepted a later epoch, or has a newer configuration (DISC-09,
   * DISC-13). In ZooKeeper such a learner cannot join until another election.
   *
   * @safe A leader may step down at any time, and a higher epoch only outranks more promises.
   */
  readonly stepsDownForNewerEpoch: boolean;
  /** Whether lastProposed starts at NEWLEADER's zxid (Leader.lead, DISC-14; ZOOKEEPER-1319). */
  readonly initialisesLastProposed: boolean;
}

export const FIXED_DISCOVERY: DiscoveryDecisions = {
  refusesFollowerAhead: true,
  epochNeedsQuorum: true,
  savesAcceptedEpoch: true,
  refusesOlderEpoch: true,
  countsObserversInDiscovery: false,
  discoveryIgnoresNextConfig: false,
  raisesEpoch: (lastAcceptedEpoch, epoch) => lastAcceptedEpoch >= epoch,
  freezesEpochBeforeFile: false,
  stepsDownForNewerEpoch: true,
  initialisesLastProposed: true,
};
