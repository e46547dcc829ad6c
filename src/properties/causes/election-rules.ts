/**
 * The rules of FastLeaderElection: a server leads or follows only with the votes that justify it, and joins a leader as
 * soon as it has them. Discovery keeps a wrong election safe, so breaking one only costs an outage, which I-LIVE
 * accepts if it ends. This shares no code with the election.
 */

import { formsQuorum } from '../../spec/quorum.ts';
import type { ElectionState } from '../../zookeeper/zab/election-state.ts';
import type { QuorumVerifier } from '../../zookeeper/zab/quorum-verifier.ts';
import type { ReceivedVote } from '../../zookeeper/zab/vote-set.ts';
import type { Vote } from '../../zookeeper/zab/vote.ts';
import type { NoteOf } from '../fact.ts';

/** What a server knows in its current or last election. */
export interface ElectionView {
  readonly state: Readonly<ElectionState>;
  readonly verifier: QuorumVerifier;
  /** The quorums of a proposed configuration, or null. */
  readonly nextVerifier: QuorumVerifier | null;
}

export type ElectionMistake = 'elected-by-minority' | 'elected-outdated' | 'leader-unconfirmed' | 'led-by-old-votes';

/** Returns the rule that server `sid` broke by ending its election, or null. */
export function findElectionMistake(
  view: ElectionView,
  sid: number,
  { leader, round, how }: NoteOf<'elected'>,
): ElectionMistake | null {
  if (how === 'quorum') return findTallyMistake(view, leader, round);
  const { recvset, outofelection, proposal } = view.state;
  const votes =
    how === 'joined-same-round' ? recvset.filter(({ electionEpoch }) => electionEpoch === round) : outofelection;
  if (!formsQuorum(view.verifier, supporters(votes, leader))) return 'elected-by-minority';

  // ELEC-30: a leader can't confirm itself, so only its own round shows that the votes aren't from before a restart.
  if (leader === sid) return round === proposal.electionEpoch ? null : 'led-by-old-votes';
  return votes.some((vote) => vote.sid === leader && vote.state === 'LEADING') ? null : 'leader-unconfirmed';
}

/**
 * Returns the view in which the server counted its votes. It doesn't count them again after its finalizeWait (ELEC-25),
 * so a configuration that's proposed during that wait needs no quorum, unless the vote changes afterward. A pending
 * configuration that it replaced is gone from the view, so that one's quorum goes unchecked too.
 */
export function viewAtTally(view: ElectionView, voteBeforeConfig: Vote | null): ElectionView {
  const { leader, electionEpoch } = view.state.proposal;
  const isSameVote = voteBeforeConfig?.leader === leader && voteBeforeConfig.electionEpoch === electionEpoch;
  return isSameVote ? { ...view, nextVerifier: null } : view;
}

/** Returns a leader that the server should have joined, because that leader and a quorum have named it (ELEC-29). */
export function findIgnoredLeader({ state, verifier }: ElectionView, sid: number): number | null {
  if (state.stage !== 'looking' || state.restarts) return null;
  const confirmed = state.outofelection.find((claim) => {
    if (claim.state !== 'LEADING' || claim.leader !== claim.sid || claim.sid === sid) return false;
    const ofEpoch = state.outofelection.filter(({ peerEpoch }) => peerEpoch === claim.peerEpoch);
    return formsQuorum(verifier, supporters(ofEpoch, claim.sid));
  });
  return confirmed?.sid ?? null;
}

/**
 * A new leader needs this round's votes from every quorum, and no candidate may have a newer history (ELEC-21,
 * ELEC-22).
 */
function findTallyMistake(
  { state, verifier, nextVerifier }: ElectionView,
  leader: number,
  round: number,
): ElectionMistake | null {
  const votes = state.recvset.filter(({ electionEpoch }) => electionEpoch === round);
  const sids = supporters(votes, leader);
  if (!formsQuorum(verifier, sids) || !formsQuorum(nextVerifier ?? verifier, sids)) return 'elected-by-minority';

  const isOutdated = votes.some(
    (vote) => vote.state === 'LOOKING' && hasWeight(verifier, vote.leader) && isNewer(vote, state.proposal),
  );
  return isOutdated ? 'elected-outdated' : null;
}

function supporters(votes: readonly ReceivedVote[], leader: number): number[] {
  return votes.filter((vote) => vote.leader === leader).map(({ sid }) => sid);
}

function hasWeight({ groups }: QuorumVerifier, candidate: number): boolean {
  return groups === undefined || groups.flat().some(({ sid, weight }) => sid === candidate && weight > 0);
}

function isNewer(a: Vote, b: Vote): boolean {
  return a.peerEpoch === b.peerEpoch ? a.zxid > b.zxid : a.peerEpoch > b.peerEpoch;
}
