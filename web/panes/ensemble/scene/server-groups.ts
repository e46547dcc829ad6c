/**
 * Groups the servers of a large ensemble that are alike, so that an election or a partition takes a few lines at any
 * size.
 */
import { groupByKey } from '../../../../src/view/logs/collapse.ts';
import type { DisplayRole, ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import { ensembleSize } from '../../../../src/view/stage/sizes.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { tallyLabel } from '../../../text/election.ts';
import { faultWords, GROUP_TEXT, roleName, serverTags, shownEpoch } from '../../../text/ensemble.ts';
import { isStopped, neededForQuorum, serverFaults, tallyVotes } from '../lookups.ts';

const CANDIDATES_MAX = 3;
const ROLE_ORDER: readonly DisplayRole[] = ['leading', 'looking', 'down', 'off', 'starting', 'following', 'observing'];

export interface ServerGroup {
  /** What the servers have in common, starting with their role. */
  readonly traits: readonly string[];
  readonly servers: readonly ServerViewModel[];
}

export function groupServers(stage: StageViewModel, servers: readonly ServerViewModel[]): ServerGroup[] {
  const favorites = tallyVotes(stage)
    .slice(0, CANDIDATES_MAX)
    .map(({ candidate }) => candidate);
  const isMixed = stage.servers.some(({ preset }) => preset !== stage.servers[0]?.preset);
  const traitsOf = (server: ServerViewModel): string[] => [
    roleName(server),
    ...stage.sites.filter((site) => site.servers.includes(server.node)).map(({ name }) => name),
    ...describeVoteOrEpoch(server, favorites),
    ...serverTags(server, isMixed),
    ...(isStopped(server) || server.paused ? [] : faultWords(server, serverFaults(stage, server.node), false)),
  ];

  const sorted = servers.toSorted((a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role) || a.sid - b.sid);
  return groupByKey(sorted, (server) => traitsOf(server).join()).map((members) => ({
    traits: traitsOf(members[0]),
    servers: members,
  }));
}

/** How far these servers have come: `count` of `total`, where a quorum takes `needed`, if a number decides that. */
export interface Headway {
  readonly text: string;
  readonly count: number;
  readonly total: number;
  readonly needed: number | null;
}

/** The favorite's votes, until it leads, and then its followers that serve. Null if nobody votes or leads. */
export function findHeadway(stage: StageViewModel, servers: readonly ServerViewModel[]): Headway | null {
  const voters = servers.filter((server) => server.membership === 'voter' && !isStopped(server) && !server.paused);
  const [favorite = { candidate: '', votes: 0 }] = tallyVotes({ ...stage, servers: voters });
  const supporters = ({ name }: ServerViewModel): ServerViewModel[] =>
    voters.filter(({ votedFor }) => votedFor === name);
  const [leader] = voters
    .filter(({ role }) => role === 'leading')
    .sort((a, b) => supporters(b).length - supporters(a).length);
  if (
    leader !== undefined &&
    voters.length > 1 &&
    (favorite.candidate === leader.name || supporters(leader).length >= favorite.votes)
  ) {
    const count = supporters(leader).filter(({ role, serving }) => role === 'following' && serving).length;
    return {
      text: GROUP_TEXT.joined(leader.name, count, voters.length - 1),
      count,
      total: voters.length - 1,
      needed: null,
    };
  }

  if (favorite.votes === 0) return null;
  const total = ensembleSize(stage).voters;
  const needed = neededForQuorum(stage);
  return { text: tallyLabel(favorite.candidate, favorite.votes, total), count: favorite.votes, total, needed };
}

function describeVoteOrEpoch(server: ServerViewModel, favorites: readonly string[]): string[] {
  const { vote, membership } = server;
  if (vote !== null && membership === 'voter') {
    return [favorites.includes(vote.for) ? GROUP_TEXT.votesFor(vote.for) : GROUP_TEXT.otherVotes];
  }

  if (server.role === 'looking' && membership === 'voter') return [GROUP_TEXT.noVote];
  const epoch = server.serving ? shownEpoch(server) : null;
  return epoch === null ? [] : [GROUP_TEXT.epoch(epoch)];
}
