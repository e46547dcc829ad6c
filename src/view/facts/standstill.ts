/** Why writes stay down although enough servers are running. Each cause rests on recorded elections, or on the state. */

import type { EventNote } from '../../actions/note.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { canLog, findWorkingQuorum, isQuorum, isRunning, listVoters } from '../../ensemble/health.ts';
import { currentServers } from '../../ensemble/views.ts';
import { isBlocked } from '../../kernel/link-path.ts';

/** A neighbor passes the best vote on to servers that its candidate can't hear. They choose it, in vain. */
export interface UnheardWinner {
  readonly kind: 'unheard-winner';
  readonly winner: string;
  readonly chosenBy: readonly string[];
  /** Those of `chosenBy` that it can't hear. */
  readonly unheard: readonly string[];
  /** The voters that it can hear, which are too few for a quorum. */
  readonly hears: readonly string[];
  /** The servers from which the unheard ones got the vote. Only a traced run records them. */
  readonly relays: readonly string[];
}

/** Leader.lead counts replies to pings, but a commit needs acks from disks. So nobody replaces the leader. */
export interface LeaderCannotLog {
  readonly kind: 'leader-cannot-log';
  readonly leader: string;
  /** The voters that keep it in office. */
  readonly followers: readonly string[];
  /** Those among it and its followers whose logs are stalled. */
  readonly stalled: readonly string[];
}

export type Standstill = UnheardWinner | LeaderCannotLog;

/**
 * The elections since the latest fault, repair, or established leader. A snapshot of the votes would mislead, because
 * between two attempts, the servers that are cut off vote for each other.
 */
export interface ElectionHistory {
  /** The server on `node` ended an election with `leader`. */
  choices: { readonly node: number; readonly leader: number }[];
  /** It adopted a vote for `leader` that came from the server `from`. */
  adoptions: { readonly node: number; readonly leader: number; readonly from: number }[];
}

export function makeElectionHistory(): ElectionHistory {
  return { choices: [], adoptions: [] };
}

/** Call this with each note of the run, in order. */
export function recordElectionNote(history: ElectionHistory, node: number, note: EventNote): void {
  if (note.type === 'elected') history.choices.push({ node, leader: note.leader });
  if (note.type === 'vote-adopted') history.adoptions.push({ node, leader: note.theirs.leader, from: note.from });

  const changesFaults = note.type === 'acted' && note.applied && note.role !== null;
  if (changesFaults || note.type === 'established') Object.assign(history, makeElectionHistory());
}

/** Returns null if writes can commit, or if neither cause is proven. */
export function findStandstill(ensemble: Ensemble, history: ElectionHistory): Standstill | null {
  const quorum = findWorkingQuorum(ensemble);
  if (quorum === null) return findUnheardWinner(ensemble, history);

  const { leader } = quorum;
  const voters = listVoters(ensemble, quorum.members);
  const logging = voters.filter(({ node }) => canLog(ensemble.world, node));
  if (isQuorum(ensemble, leader, logging)) return null;

  return {
    kind: 'leader-cannot-log',
    leader: leader.name,
    followers: namesOf(voters.filter((server) => server !== leader)),
    stalled: namesOf(voters.filter((server) => !logging.includes(server))),
  };
}

function findUnheardWinner(ensemble: Ensemble, { choices, adoptions }: ElectionHistory): UnheardWinner | null {
  const { world } = ensemble;
  const running = currentServers(ensemble).filter(({ node }) => isRunning(world, node));
  // A server with a stalled log can't finish leaving its role, so it never votes again.
  const canVote = ({ node, refs }: ServerHandle): boolean =>
    canLog(world, node) ||
    peek(world.parts, refs.peer).state === 'LOOKING' ||
    choices.some((each) => each.node === node);
  const voters = listVoters(ensemble, running).filter(canVote);

  const lastChoice = choices.findLast(({ node }) => voters.some((voter) => voter.node === node));
  const winner = voters.find(({ sid }) => sid === lastChoice?.leader);
  if (winner === undefined) return null;

  const others = voters.filter((voter) => voter !== winner);
  const hears = others.filter(({ node }) => !isBlocked(world, node, winner.node));
  const chosenBy = others.filter(({ node }) =>
    choices.some((each) => each.node === node && each.leader === winner.sid),
  );
  const unheard = chosenBy.filter((voter) => !hears.includes(voter));
  if (unheard.length === 0 || isQuorum(ensemble, winner, [winner, ...hears])) return null;

  const toUnheard = adoptions.filter(
    (each) => each.leader === winner.sid && unheard.some(({ node }) => node === each.node),
  );
  const relays = hears.filter(({ sid }) => toUnheard.some(({ from }) => from === sid));
  return {
    kind: 'unheard-winner',
    winner: winner.name,
    chosenBy: namesOf(chosenBy),
    unheard: namesOf(unheard),
    hears: namesOf(hears),
    relays: namesOf(relays),
  };
}

function namesOf(servers: readonly ServerHandle[]): string[] {
  return servers.map(({ name }) => name);
}
