/**
 * Keeps a fork of each state that's new to a batch, so that later walks can continue from it. A failure that needs
 * several unlikely moves in a row then gets several tries at each.
 */

import { epochOf, type Zxid } from '../../base/zxid.ts';
import { lastCommittedZxid, type GhostState, type ServerGhost } from '../../properties/ghost/ghost.ts';
import type { RandomInt } from '../strategies/plan.ts';
import type { Vocabulary } from './vocabulary.ts';
import { forkWalk, isOver, listServers, type Walk } from './walk.ts';

export interface Checkpoint {
  readonly walk: Walk;
  readonly vocabulary: Vocabulary;
  readonly weight: number;
  uses: number;
}

export interface Checkpoints {
  readonly seenStates: Set<string>;
  readonly kept: Checkpoint[];
}

/** A longer story would be hard to minimize and to read. */
const MOVES_MAX = 24;

/** One walk in this many starts over in any case, so that a single story can't take the whole batch. */
const FRESH_START_ONE_IN = 5;

/** Otherwise, starting over competes with the checkpoints as if it had this weight. */
const FRESH_START_WEIGHT = 16;

export function makeCheckpoints(): Checkpoints {
  return { seenStates: new Set(), kept: [] };
}

export function keepIfNew({ seenStates, kept }: Checkpoints, walk: Walk, vocabulary: Vocabulary): void {
  if (isOver(walk) || walk.moveSeeds.length > MOVES_MAX) return;

  const state = describeState(walk);
  if (seenStates.has(state)) return;

  seenStates.add(state);
  kept.push({ walk: forkWalk(walk), vocabulary, weight: 1 << (2 * countLooseEnds(walk)), uses: 0 });
}

/**
 * Returns the checkpoint to continue from, or null to start over. One that has been used a few times gives way to the
 * others.
 */
export function drawCheckpoint({ kept }: Checkpoints, below: RandomInt): Checkpoint | null {
  if (below(FRESH_START_ONE_IN) === 0) return null;

  const priorityOf = ({ weight, uses }: Checkpoint): number => Math.floor(weight / (1 + uses));
  const best = kept.toSorted((a, b) => priorityOf(b) - priorityOf(a))[0];
  if (best === undefined || below(FRESH_START_WEIGHT + priorityOf(best)) < FRESH_START_WEIGHT) return null;

  best.uses += 1;
  return best;
}

function describeState(walk: Walk): string {
  const { ghost } = walk.checker.state;
  const servers = listServers(walk).map((server) => describeServer(server, ghost));
  const frozen = walk.frozen.map(({ node, kind }) => `${kind} ${ghost.servers[node]?.state}`);
  const calls =
    frozen.length === 0 ? [] : walk.clients.map((node) => Math.min(2, ghost.clients[node]?.calls.size ?? 0));
  return [...servers, ...frozen, ...calls].join();
}

/** Compares epochs and logs instead of giving their numbers, which would make every state new. */
function describeServer(server: ServerGhost, ghost: GhostState): string {
  const epoch = Math.sign(server.currentEpoch - ghost.maxEstablished);
  const log = Math.sign(lastStoredZxid(server) - lastCommittedZxid(ghost));
  return `${server.isVoter} ${epoch} ${log}`;
}

function lastStoredZxid({ lastLogged, snapshot }: ServerGhost): Zxid {
  return Math.max(lastLogged, snapshot);
}

/** Counts the kinds of unfinished work that the ensemble would have to get right after one more fault. */
function countLooseEnds(walk: Walk): number {
  const { ghost } = walk.checker.state;
  const servers = listServers(walk);
  const committed = lastCommittedZxid(ghost);
  const behind = servers.filter((server) => lastStoredZxid(server) < committed);

  const hasUncommittedTail = servers.some((server) => lastStoredZxid(server) > committed);
  const doLogsDiffer = new Set(servers.map((server) => lastStoredZxid(server))).size > 1;
  const areMostBehind = 2 * behind.length > servers.length;
  const isEpochAheadOfLog = behind.some(({ currentEpoch }) => currentEpoch > epochOf(committed));
  const isLeaderBehind = behind.some(({ up, state }) => up && state === 'LEADING');
  const isFrozen = walk.frozen.length > 0;

  return [hasUncommittedTail, doLogsDiffer, areMostBehind, isEpochAheadOfLog, isLeaderBehind, isFrozen].filter(Boolean)
    .length;
}
