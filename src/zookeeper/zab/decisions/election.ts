/** Decisions in leader election. See ../decisions.ts. */

import { containsMajority } from '../quorum-verifier.ts';
import { voteBeats, type Vote } from '../vote.ts';

export interface ElectionDecisions {
  /**
   * Whether a vote beats this server's own (FastLeaderElection.totalOrderPredicate without the weight, ELEC-21). A
   * non-voter starts with a negative `leader`, which has to lose.
   *
   * @protects committed writes: the server with the newest history in a quorum wins, so the new leader has them all.
   */
  readonly voteBeats: (candidate: Vote, mine: Vote) => boolean;
  /**
   * Whether the servers `sids` are a quorum of `voters`, which are in ascending order (QuorumVerifier.containsQuorum,
   * QV-01).
   *
   * @protects committed writes: any two quorums share a server, so each election hears from one that has them.
   */
  readonly containsQuorum: (sids: readonly number[], voters: readonly number[]) => boolean;
  /**
   * Whether a server that others name as leader accepts that only in its own round (FastLeaderElection.checkLeader,
   * ELEC-30; ZOOKEEPER-1514).
   */
  readonly checksLeaderRound: boolean;
  /**
   * Whether an election ends once a vote has arrived from every voter, even if no quorum agrees
   * (FastLeaderElection.lookForLeader; ZOOKEEPER-975).
   */
  readonly endsElectionAtFullView: boolean;
  /**
   * Whether WorkerReceiver answers every notification of a server without a vote (ELEC-05; ZOOKEEPER-3534). Otherwise
   * it answers only a LOOKING one, and only if this server has a leader or is in a later round.
   *
   * @safe A non-voter's vote isn't counted, so a reply only tells it the leader or the round, and it still gets both.
   */
  readonly answersNonVotersAlways: boolean;
  /**
   * Whether a server may join a running ensemble only with a quorum of the next configuration too
   * (FastLeaderElection.getVoteTracker, QV-05). That configuration may need this very server to be committed.
   *
   * @safe Joining decides nothing: a leader still needs both quorums to agree on its epoch, to establish it, and to commit.
   */
  readonly joinsByNextConfig: boolean;
  /**
   * Whether a follower that isn't a voter rejects candidates with an older history, although it can't be one itself
   * (FastLeaderElection.getInitLastLoggedZxid, ELEC-11). A pending configuration may need its vote.
   *
   * @safe A new voter's ack counts without a quorum of the old voters only once it has saved its configuration: a leader announces that before it
   * proposes, and a new one refuses learners that lack it. Until then, what it acked is on a quorum of the old voters, which every candidate needs.
   */
  readonly nonVoterRejectsShorterLog: boolean;
  /**
   * Whether a vote for nobody is dropped along with its round (FastLeaderElection.lookForLeader, ELEC-15). A joining
   * server casts such votes, and ignores candidates in earlier rounds.
   *
   * @safe Only the round is taken, and the vote is never adopted or counted. Any voter's notification may start a later round in the same way.
   */
  readonly dropsRoundOfEmptyVote: boolean;
  /**
   * Whether a server stays silent while a joining one keeps voting for nobody in the same round. Those votes keep its
   * own timeout from firing.
   *
   * @safe It only repeats its current vote, as it would at that timeout.
   */
  readonly leavesEmptyVoteUnanswered: boolean;
  /**
   * Whether a server repeats its vote only after a wait in which it received nothing (FastLeaderElection.lookForLeader,
   * ELEC-13). Otherwise it also does so when another server keeps repeating a worse one.
   *
   * @safe It repeats a vote that it has already cast, which a timeout or a new connection may do at any time.
   */
  readonly repeatsVoteOnlyInSilence: boolean;
  /** Whether a server that has a leader activates a newer configuration from a notification (RCFG-27; ZOOKEEPER-2212). */
  readonly takesConfigWhileLed: boolean;
  /**
   * Whether a new leader looks up its own name again before it binds its port (Leader.createServerSocket,
   * ZOOKEEPER-4728).
   */
  readonly leaderResolvesOwnName: boolean;
}

export const FIXED_ELECTION: ElectionDecisions = {
  voteBeats,
  containsQuorum: containsMajority,
  checksLeaderRound: true,
  endsElectionAtFullView: false,
  answersNonVotersAlways: false,
  joinsByNextConfig: false,
  nonVoterRejectsShorterLog: false,
  dropsRoundOfEmptyVote: false,
  leavesEmptyVoteUnanswered: false,
  repeatsVoteOnlyInSilence: false,
  takesConfigWhileLed: false,
  leaderResolvesOwnName: true,
};
