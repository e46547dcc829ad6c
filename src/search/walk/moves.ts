/** Takes a walk's moves, and ends it. A move acts, and then runs until the ensemble is quiet, unless it's interrupted. */

import type { Action } from '../../actions/action.ts';
import { findUnhinderedServers } from '../../properties/causes/hindrances.ts';
import { isEnsembleHealthy } from '../../properties/checks/liveness.ts';
import type { Submission } from '../../zookeeper/client/items.ts';
import { OPEN_ACL_UNSAFE } from '../../zookeeper/server/protocol.ts';
import { pickFrom, type RandomInt } from '../strategies/plan.ts';
import { isUp } from '../strategies/roles.ts';
import { interruptMove } from './interruption.ts';
import { callAction, drawMoveActions, thawThreads } from './move-actions.ts';
import type { Move, Vocabulary } from './vocabulary.ts';
import {
  clientAt,
  findEstablishedLeader,
  isOver,
  isServing,
  makeWalkRandom,
  perform,
  runFor,
  settle,
  type Walk,
} from './walk.ts';

const WAITS_US = [30_000, 400_000, 400_000, 2_500_000];

/** Long enough for a request that waits behind a frozen thread to be throttled. */
const THAW_DELAY_US = 20_000;
const OVERLAP_MAX_US = 1500;

/**
 * How long a move waits for servers and clients to reconnect. A frozen thread often prevents that, so it shortens the
 * wait.
 */
const PATIENCE_US = { usual: 1_500_000, frozen: 300_000 };
const ELECTION_POLL_US = 500_000;

/** These show whether a server that recovered has the same history as the others. */
const FINAL_REQUESTS: readonly Submission[] = [
  { op: 'setData', path: '/a', data: null, version: -1 },
  { op: 'exists', path: '/a', watch: false },
];

export function takeMove(walk: Walk, vocabulary: Vocabulary, seed: string): void {
  if (isOver(walk)) return;

  const below = makeWalkRandom(seed);
  const isFirst = walk.moveSeeds.length === 0;
  walk.moveSeeds.push(seed);
  walk.frozen = walk.frozen.filter(({ node }) => isUp(walk.ensemble.world, node));
  if (isFirst) prepareClients(walk, vocabulary, below);

  // Such walks are short, so most begin with a reconfiguration that's left half done.
  const opensWithReconfig = isFirst && vocabulary.moves.includes('reconfig') && below(3) > 0;
  const move = opensWithReconfig ? 'reconfig' : drawMove(walk, vocabulary, below);
  const isInterrupted = opensWithReconfig || below(2 + 2 * countFrozenKinds(walk)) === 0;
  const waitUs = move === 'wait' ? pickFrom(below, WAITS_US) : 0;
  const isPatient = below(4) > 0;
  const play = (each: Walk): void => playMove(each, waitUs, isPatient);

  beginMove(walk, vocabulary, move, below);
  if (isInterrupted && interruptMove(walk, vocabulary, play, below)) return;

  play(walk);
  if (isPatient) awaitElection(walk);
}

/** Lets the running servers show what they can do alone, and then ends all faults. */
export function finishWalk(walk: Walk): void {
  perform(walk, [...thawThreads(walk), { type: 'heal' }]);
  settle(walk);
  awaitElection(walk);

  perform(walk, [{ type: 'calm' }]);
  awaitRecovery(walk);

  for (const operation of FINAL_REQUESTS) {
    const connected = walk.clients.filter((node) => clientAt(walk, node).state === 'CONNECTED');
    const calls = connected.map((node) => callAction(walk, node, operation));
    perform(walk, calls);
    awaitRecovery(walk);
  }
}

/** A client of the leader outlasts its followers, and a watch or an ephemeral znode gives the invariants more to check. */
function prepareClients(walk: Walk, { moves }: Vocabulary, below: RandomInt): void {
  const leader = findEstablishedLeader(walk);
  const [first] = walk.clients;

  if (first !== undefined && below(2) === 0) {
    perform(walk, [
      callAction(walk, first, { op: 'create', path: '/e', data: null, acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL' }),
    ]);
    settle(walk);
  }

  if (leader !== null && moves.includes('quorum') && below(2) === 0) {
    const actions = walk.clients.map((node): Action => ({ type: 'move-client', node, server: leader.node }));
    perform(walk, actions);
  } else if (first !== undefined && below(2) === 0) {
    perform(walk, [callAction(walk, first, { op: 'addWatch', path: '/', mode: 1 })]);
  }

  settle(walk);
}

function drawMove(walk: Walk, { moves }: Vocabulary, below: RandomInt): Move {
  const hasFreezeLasted = walk.moveSeeds.length > walk.movesAtFreeze + 1;
  if (hasFreezeLasted && below(5) < countFrozenKinds(walk)) return 'thaw';

  // Without a leader, most other moves do nothing.
  if (moves.includes('quorum') && !hasLeader(walk) && below(4) > 0) return 'quorum';
  return pickFrom(below, moves);
}

function beginMove(walk: Walk, vocabulary: Vocabulary, move: Move, below: RandomInt): void {
  if (move === 'thaw') runFor(walk, THAW_DELAY_US);
  perform(walk, drawMoveActions(walk, vocabulary, move, below));

  const overlapsRequest = below(move === 'reconfig' ? 2 : 6) === 0;
  if (overlapsRequest) {
    runFor(walk, below(OVERLAP_MAX_US));
    perform(walk, drawMoveActions(walk, vocabulary, 'request', below));
  }
}

function playMove(walk: Walk, waitUs: number, isPatient: boolean): void {
  if (waitUs > 0) runFor(walk, waitUs);
  settle(walk);
  if (!isPatient || isServing(walk)) return;

  runFor(walk, walk.frozen.length > 0 ? PATIENCE_US.frozen : PATIENCE_US.usual, isServing);
  settle(walk);
}

/** Gives a quorum that nothing holds up the time to elect a leader, or to violate I-STUCK. */
function awaitElection(walk: Walk): void {
  const { ensemble, checker } = walk;
  const until = ensemble.world.now + checker.state.live.withinUs + PATIENCE_US.usual;
  const isElectionDue = (): boolean =>
    !hasLeader(walk) && findUnhinderedServers(checker.state.ghost, ensemble) !== null;

  while (!isOver(walk) && ensemble.world.now < until && isElectionDue()) runFor(walk, ELECTION_POLL_US, hasLeader);
}

function awaitRecovery(walk: Walk): void {
  const { state } = walk.checker;
  settle(walk);
  runFor(walk, 2 * state.live.withinUs + state.live.backoffUs, () => isEnsembleHealthy(state));
}

function hasLeader(walk: Walk): boolean {
  return findEstablishedLeader(walk) !== null;
}

function countFrozenKinds({ frozen }: Walk): number {
  return new Set(frozen.map(({ kind }) => kind)).size;
}
