/** A vote and the order of votes (ELEC-21). */

import type { Zxid } from '../../base/zxid.ts';

/**
 * Vote of FastLeaderElection: the proposed leader with its last zxid and epoch, and the election round (logicalclock)
 * of the vote.
 */
export interface Vote {
  readonly leader: number;
  readonly zxid: Zxid;
  readonly electionEpoch: number;
  readonly peerEpoch: number;
}

/**
 * Long.MIN_VALUE: vote of a server that may not vote, which every other vote beats (ELEC-11). A zxid of -1 would mean
 * "no database", and the server would ignore all votes (ELEC-16). An observer must receive them.
 */
export const LONG_MIN_VALUE = Number.MIN_SAFE_INTEGER;

/**
 * FastLeaderElection.totalOrderPredicate: compares peerEpoch, then zxid, then the leader's id. An equal vote does not
 * win.
 */
export function voteBeats(candidate: Vote, mine: Vote): boolean {
  if (candidate.peerEpoch !== mine.peerEpoch) return candidate.peerEpoch > mine.peerEpoch;
  if (candidate.zxid !== mine.zxid) return candidate.zxid > mine.zxid;
  return candidate.leader > mine.leader;
}

/** Copies only the Vote fields of `of`, optionally with a different election round. */
export function makeVote(of: Vote, electionEpoch = of.electionEpoch): Vote {
  return { leader: of.leader, zxid: of.zxid, electionEpoch, peerEpoch: of.peerEpoch };
}
