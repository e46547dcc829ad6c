/**
 * Plays one case of the search: a situation, a leader change with one fault, and then two more quorums. Each of those
 * shares just one server with the one before it, so whatever that server has forgotten or wrongly claims leads to a
 * violation.
 */

import { crashServer, deliverMessage, replayMessages, startServer } from '../faults.ts';
import type { SeededDraws } from '../plan.ts';
import type { LogRun } from '../state.ts';
import type { ActionPoint, SearchCase } from './cases.ts';
import {
  commit,
  crash,
  elect,
  formQuorum,
  HEARTBEAT,
  offerWrites,
  outside,
  ROUND_TRIP,
  strandWrites,
  without,
  type Moves,
  type Servers,
} from './moves.ts';
import { SITUATIONS } from './situations.ts';

/** How far a later quorum gets before the next one takes over. */
const ENDINGS = [
  'commit',
  'commit',
  'commit',
  'commit',
  'election',
  'election',
  'stranded write',
  'interrupted',
] as const;
const INTERRUPTED_POINTS_MAX = 14;
const REPEATED_CRASHES = 2;

/**
 * Yields the moves of one search case: it sets up the situation, injects the fault at the given point of a leader
 * change, and lets later leaders commit. `draws` makes the smaller choices after the fault, so that neighboring points
 * try different ones.
 */
export function* playCase(
  run: LogRun,
  { situation, point, fault, survivor, rivalLead, worldSeed }: SearchCase,
  draws: SeededDraws,
): Moves {
  const { setUp, isPartition } = SITUATIONS[situation] ?? {};
  if (setUp === undefined) return;

  const all = [...run.names.keys()];
  const leader = yield* elect(run, all);
  yield* commit(run, all);
  const followers = (worldSeed + situation) % 2 === 0 ? without(all, leader) : without(all, leader).toReversed();
  const half = followers.length / 2;
  formQuorum(run, all, followers[0] ?? 0, 'crashed');
  yield HEARTBEAT;
  const quorum = yield* setUp(run, { leader, near: followers.slice(0, half), far: followers.slice(half) });
  formQuorum(run, quorum, quorum[0] ?? 0, isPartition === true ? 'cut off' : 'crashed');
  if (fault === 'delay' || fault === 'lose') run.search.holdAt = point;
  yield* changeLeader(run, quorum, (points) => points.length === point && point > 0);
  run.search.holdAt = 0;
  if (fault === 'none') run.search.recorded = [...run.search.points];
  const { actor: position = 0, name } = run.search.points.at(-1) ?? {};
  const actor = quorum[position] ?? 0;
  const next = [quorum[survivor] ?? 0, ...outside(run, quorum)];
  if (fault === 'repeat') {
    yield* repeatCrash(run, quorum, name ?? '', next);
    return;
  }

  if (fault === 'delay') yield* overtake(run, quorum, next, point, rivalLead, draws);
  else {
    yield* recover(run, fault, quorum, actor, draws);
    yield* takeOver(run, next, draws);
  }

  const last = [draws.pick(next, 'last survivor', 0), ...outside(run, next)];
  formQuorum(run, last, draws.pick(last, 'last candidate', 0), 'crashed');
  yield* elect(run, last);
  yield* commit(run, last);
  if (draws.isIn(25, 'stay down', 0)) for (const node of outside(run, last)) crashServer(run, node, 'forever');
}

/** Lets the quorum elect a leader and commit a write, but stops at the first action after which `isEnough` returns true. */
function* changeLeader(run: LogRun, quorum: Servers, isEnough: (points: readonly ActionPoint[]) => boolean): Moves {
  const { search } = run;
  search.watched = quorum;
  search.points.length = 0;
  search.seen.clear();
  for (const { ms, isOver } of electAndCommit(run, quorum)) {
    yield { ms, isOver: () => isEnough(search.points) || isOver?.() === true };
    if (isEnough(search.points)) break;
  }

  search.watched = [];
}

/**
 * A server that keeps failing at the same point gets ahead of the others, for example in epochs. It must still be able
 * to rejoin them.
 */
function* repeatCrash(run: LogRun, quorum: Servers, point: string, next: Servers): Moves {
  for (let i = 0; i < REPEATED_CRASHES; i++) {
    crash(run, quorum);
    yield ROUND_TRIP;
    formQuorum(run, quorum, quorum[0] ?? 0, 'crashed');
    yield* changeLeader(run, quorum, (points) => points.at(-1)?.name === point);
  }
  crash(run, quorum);
  formQuorum(run, next, next[0] ?? 0, 'crashed');
  yield* electAndCommit(run, next);
}

function* electAndCommit(run: LogRun, quorum: Servers): Moves {
  yield* elect(run, quorum);
  // Without this pause, a write would hide what the leader does with the history that it inherits.
  if (!run.isLeaderless) yield ROUND_TRIP;
  yield* commit(run, quorum);
}

/** Gives the quorum time to act on what happened before the fault, or to get over it. */
function* recover(run: LogRun, fault: SearchCase['fault'], quorum: Servers, actor: number, draws: SeededDraws): Moves {
  if (fault === 'none') return;
  if (fault === 'lose') {
    yield* duplicateLatest(run, without(quorum, run.search.held?.action.to ?? actor));
    if (draws.isIn(50, 'finishes', 0)) yield* commit(run, quorum);
    releaseHeld(run);
    yield ROUND_TRIP;
    return;
  }

  crash(run, [actor]);
  if (fault === 'restart') {
    startServer(run, actor);
    yield ROUND_TRIP;
    for (const from of without(quorum, actor)) {
      replayMessages(run, from, actor, draws.between('replayed', 0, 1, 4), draws.isIn(50, 'reversed', 0));
    }
  }

  yield* duplicateLatest(run, without(quorum, actor));
  if (quorum.includes(run.leader) && draws.isIn(30, 'offered', 0)) yield* offerWrites(run, run.leader, 1);
}

/**
 * Redelivers the latest messages among servers that are one short of a quorum, to catch programs that count messages
 * instead of senders.
 */
function* duplicateLatest(run: LogRun, servers: Servers): Moves {
  for (let round = 0; round < 2; round++) {
    yield ROUND_TRIP;
    for (const from of servers) for (const to of without(servers, from)) replayMessages(run, from, to, 1, false);
  }
  yield ROUND_TRIP;
}

/**
 * Races two leader changes. While the first is stalled at action `point`, the quorum `next` commits or stalls nearby.
 * The server in both quorums then switches back and forth between them, and may restart so that it switches before they
 * time out.
 */
function* overtake(
  run: LogRun,
  quorum: Servers,
  next: Servers,
  point: number,
  rivalLead: number,
  draws: SeededDraws,
): Moves {
  const [survivor = 0, newcomer = 0] = next;
  const [stalled = 0] = outside(run, next);
  const isRunning = run.processes[newcomer] !== null;
  const restarts = rivalLead !== 0 || (!isRunning && draws.isIn(70, 'restarts', 0));
  const join = (servers: Servers, candidate: number, isRestarted: boolean): void => {
    if (isRestarted) crash(run, [survivor]);
    formQuorum(run, servers, candidate, 'cut off');
  };

  join(next, rivalLead !== 0 || draws.isIn(65, 'candidate', 0) ? newcomer : survivor, restarts);
  if (isRunning) {
    // The old leader is still running, so it gets time to replicate through the server that both quorums share.
    yield ROUND_TRIP;
    yield* offerWrites(run, newcomer, 0);
  } else yield* changeLeader(run, next, (points) => rivalLead !== 0 && points.length >= point + rivalLead);

  // If the competing election is behind, the shared server doesn't restart, so it still follows that leader when the
  // held message arrives.
  join(quorum, stalled, restarts && rivalLead >= 0);
  yield ROUND_TRIP;
  releaseHeld(run);
  yield HEARTBEAT;
  yield* offerWrites(run, stalled, 1);
  join(next, newcomer, restarts);
  yield HEARTBEAT;
  if (draws.isIn(50, 'rival commits', 0)) yield* commit(run, next);
}

/** Hands control to the next quorum, whose first member is the only server that it shares with the previous quorum. */
function* takeOver(run: LogRun, quorum: Servers, draws: SeededDraws): Moves {
  const [survivor = 0, newcomer = 0] = quorum;
  if (draws.isIn(50, 'restarts', 0)) crash(run, [survivor]);
  const isRunning = run.processes[newcomer] !== null;
  formQuorum(run, quorum, draws.isIn(65, 'candidate', 0) ? newcomer : survivor, 'crashed');
  if (isRunning) yield* offerWrites(run, newcomer, 0);
  const ending = draws.pick(ENDINGS, 'ending', 0);
  const point = draws.between('point', 0, 1, INTERRUPTED_POINTS_MAX);
  if (ending === 'interrupted') {
    yield* changeLeader(run, quorum, (points) => points.length >= point);
    return;
  }

  const leader = yield* elect(run, quorum);
  yield ROUND_TRIP;
  if (ending === 'commit') yield* commit(run, quorum);
  if (ending === 'stranded write') yield* strandWrites(run, leader, 1);
}

function releaseHeld(run: LogRun): void {
  const { held } = run.search;
  if (held !== null) deliverMessage(run, held.entry, held.action);
}
