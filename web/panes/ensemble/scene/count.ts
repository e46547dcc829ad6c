/** Chooses the picture's only count. */
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { unreceivedVotesText, voteCountText } from '../../../text/election.ts';
import { SERVER_TEXT } from '../../../text/robots.ts';
import { dropSharedPrefix } from '../layout/text-fit.ts';
import { neededForQuorum, tallyVotes } from '../lookups.ts';

/** Votes for a candidate, or acks for a write. */
export interface Count {
  readonly name: string;
  readonly count: number;
  /** Null with groups or weights, where a number of servers says nothing about the quorum. */
  readonly needed: number | null;
  readonly text: string;
}

export function findCount(stage: StageViewModel): Count | null {
  const acks = stage.subject?.servers.find((server) => server.acks !== null)?.acks ?? null;
  if (acks !== null) {
    const { zxid, from, needed } = acks;
    return { name: zxid, count: from.length, needed, text: SERVER_TEXT.acks(from.length, needed) };
  }

  const [favorite] = tallyVotes(stage);
  if (favorite === undefined || favorite.votes === 0) return null;

  const needed = neededForQuorum(stage);
  const names = stage.servers.map(({ name }) => name);
  const { candidate, votes } = favorite;
  const name = dropSharedPrefix(candidate, names);

  // A quorum of votes elects a candidate only once they have reached it.
  const ballot = stage.election.ballots.find((each) => each.name === candidate && each.candidate === candidate);
  if (needed !== null && ballot !== undefined && votes >= needed && ballot.agree < needed) {
    return { name, count: ballot.agree, needed, text: unreceivedVotesText(votes, votes - ballot.agree) };
  }

  return { name, count: votes, needed, text: voteCountText(votes, needed) };
}
