/** Text of an election's details and the tally. */
import { pluralize } from '../../src/base/english.ts';
import type { VoteComparison, VoteViewModel } from '../../src/view/stage/election.ts';

export const ELECTION_TEXT = {
  rule: 'Votes are compared by epoch, then by zxid, then by server ID. The first difference decides.',
  legend: 'Highest epoch, zxid, then ID',
  field: 'Field',
  mine: (server: string): string => `${server}’s vote`,
  order: 'Order',
  theirs: 'Incoming',
  decides: 'decides',
  seen: 'Votes each server has seen',
  from: 'from',
  agree: 'agree',
  history: 'Comparisons',
  skip: 'Skip to the result',
  noResult: 'No leader is elected after this point.',
} as const;

export const VOTE_FIELD_LABELS = { epoch: 'Epoch', zxid: 'Last zxid', sid: 'Server ID' } as const;
const REASONS = { epoch: 'the higher epoch', zxid: 'the newer zxid', sid: 'the higher server ID' } as const;
const TIES = { epoch: '', zxid: 'The epochs are equal. ', sid: 'The epochs and zxids are equal. ' } as const;

const SHORT_REASONS = { epoch: 'higher epoch', zxid: 'newer zxid', sid: 'higher ID' } as const;

/** A server's vote on its card, with the reason if it has compared two. The longest wording comes first. */
export function voteWordings(
  server: string,
  candidate: string,
  shownName: string,
  comparison: VoteComparison | undefined,
): string[] {
  const choice = `for ${candidate === server ? 'itself' : shownName}`;
  const plain = [`votes ${choice}`, choice, shownName];
  if (comparison?.isByOrder !== true || winnerOf(comparison).candidate !== candidate) return plain;

  const figures = `${choice}: ${comparisonTag(comparison, true)}`;
  const reason = comparison.outdated === null ? SHORT_REASONS[comparison.field] : 'an old vote';
  return [`votes ${figures}`, figures, `${choice}: ${reason}`, ...plain];
}

/** "Of" always counts out of all voters, so a count toward a quorum says what's needed instead. */
export function voteCountText(votes: number, needed: number | null): string {
  return pluralize(votes, 'vote') + (needed === null ? '' : `, ${needed} needed`);
}

/** It must fit where `voteCountText` does. */
export const unreceivedVotesText = (votes: number, missing: number): string =>
  `${pluralize(votes, 'vote')}, ${missing} unseen`;

/** What decided a server's latest comparison. A short one leaves out the candidates. */
export function comparisonTag(comparison: VoteComparison, isShort: boolean): string {
  const { isAdopted, mine, theirs, field, isByOrder } = comparison;
  const [winner, loser] = isAdopted ? [theirs, mine] : [mine, theirs];
  const choice = `${winner.candidate} beats ${loser.candidate}`;
  const figures = `${{ epoch: 'epoch', zxid: 'zxid', sid: 'ID' }[field]} ${winner[field]} > ${loser[field]}`;
  const reason = comparison.outdated === null ? figures : `${comparison.outdated}’s vote is old`;
  if (!isByOrder) return choice;
  return isShort ? reason : `${choice}: ${reason}`;
}

export const roundText = (round: number): string => `round ${round}`;
export const loneVoterCaption = (server: string): string => `${server} is looking for a leader`;
export const electionCaption = (round: number): string => `Election, round ${round}`;
export const votesToWinText = (needed: number): string => `${needed} to win`;
export const tallyLabel = (candidate: string, votes: number, voters: number): string =>
  `${candidate} has ${votes} of ${voters} votes`;

const winnerOf = ({ isAdopted, mine, theirs }: VoteComparison): VoteViewModel => (isAdopted ? theirs : mine);

export function voteComparisonTitle(comparison: VoteComparison): string {
  const { server, isAdopted } = comparison;
  return `${server} ${isAdopted ? 'switches its vote to' : 'keeps its vote for'} ${winnerOf(comparison).candidate}`;
}

export function voteComparisonReason(comparison: VoteComparison): string {
  const { field, theirs, overriddenBy } = comparison;
  const { candidate } = winnerOf(comparison);
  if (overriddenBy !== undefined) {
    const cause = { weight: `${theirs.candidate}’s zero weight`, 'own-code': 'your code', bug: 'a bug in this run' }[
      overriddenBy
    ];
    return `By these rules, ${candidate} would lose, but ${cause} overrides them.`;
  }
  return `${TIES[field]}${candidate} wins because it has ${REASONS[field]}.`;
}

export function voteComparisonLine(comparison: VoteComparison): readonly [string, string] {
  const { server, isAdopted, mine, theirs, field, isByOrder } = comparison;
  const loser = isAdopted ? mine : theirs;
  return [
    `${server} picks ${winnerOf(comparison).candidate} over ${loser.candidate}`,
    isByOrder ? VOTE_FIELD_LABELS[field] : 'Overridden',
  ];
}

export const votesForText = (server: string, candidate: string): string =>
  `${server} votes for ${server === candidate ? 'itself' : candidate}`;
export const leadsEpochText = (server: string, epoch: number): string => `${server} leads epoch ${epoch}`;
export const wonElectionText = (server: string): string => `${server} won the election`;
export const NO_VOTES_TEXT = 'No server is voting';

export function electionProgressText(
  candidate: string,
  votes: number,
  needed: number,
  knowing: readonly string[],
): string {
  if (knowing.length > 0) {
    return `${knowing.join(', ')} ${knowing.length === 1 ? 'has' : 'have'} seen a quorum for ${candidate}.`;
  }
  return `${candidate} has ${pluralize(votes, 'vote')}, and needs ${needed}.`;
}
