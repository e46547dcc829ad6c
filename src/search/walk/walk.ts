/**
 * A walk is a short run that's made move by move (moves.ts), and can be forked between any two events. This file holds
 * its state and advances it. Only the driver acts, so a walk's actions make an ordinary script.
 */

import type { Action } from '../../actions/action.ts';
import { own, peek } from '../../base/parts.ts';
import { makeKey, streamOf } from '../../base/random.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { nextTime, runNext } from '../../kernel/run.ts';
import type { World } from '../../kernel/world.ts';
import { runningServers } from '../../properties/causes/hindrances.ts';
import { copyChecker, isLoopingForever, observeEvent, type Checker } from '../../properties/checker.ts';
import type { ServerGhost } from '../../properties/ghost/ghost.ts';
import { observeRun, type RunObservations } from '../hunt/observations.ts';
import { makeRandomInt, makeReplayState, pickFrom, type RandomInt } from '../strategies/plan.ts';
import type { DriverTurn, WalkSetup } from './walk-plan.ts';

export interface FrozenThread {
  readonly node: number;
  readonly kind: number;
}

export interface Walk {
  readonly setup: WalkSetup;
  readonly ensemble: Ensemble;
  readonly checker: Checker;
  /** Forks share its tallies and sets, so a batch counts each event once. */
  readonly observations: RunObservations;
  readonly onEvent: (world: World) => void;
  /** The nodes of the clients that send requests. */
  readonly clients: readonly number[];
  readonly turns: DriverTurn[];
  /** The seed of each move so far, which is enough to take them again. */
  readonly moveSeeds: string[];
  frozen: readonly FrozenThread[];
  /** Number of moves when a thread was last frozen. */
  movesAtFreeze: number;
}

const WALK_STREAM = streamOf('walk');
const WALK_EVENTS_MAX = 40_000;

/** An ensemble is quiet if nothing is due for this long, which is more than a message or an fsync usually takes. */
const QUIET_US = 12_000;
const SETTLING_MAX_US = 8 * QUIET_US;

export function makeWalkRandom(seed: string): RandomInt {
  return makeRandomInt(makeKey(`walk ${seed}`), WALK_STREAM);
}

/** Returns `count` items, which may repeat. */
export function pickSeveral<T>(below: RandomInt, list: readonly T[], count: number): T[] {
  return Array.from({ length: count }, () => pickFrom(below, list));
}

export function forkWalk(walk: Walk): Walk {
  return {
    ...walk,
    ensemble: forkEnsemble(walk.ensemble),
    checker: copyChecker(walk.checker),
    observations: { ...walk.observations, acts: walk.observations.acts.slice() },
    turns: walk.turns.slice(),
    moveSeeds: walk.moveSeeds.slice(),
  };
}

export function isTooLong({ ensemble }: Walk): boolean {
  return ensemble.world.events >= WALK_EVENTS_MAX;
}

export function isOver(walk: Walk): boolean {
  return walk.checker.violations.length > 0 || isTooLong(walk) || isLoopingForever(walk.checker);
}

export function listServers({ checker }: Walk): ServerGhost[] {
  return checker.state.ghost.servers.filter((server) => server !== undefined);
}

export function clientAt({ ensemble: { world } }: Walk, node: number) {
  return peek(world.parts, clientRefAt(world, node));
}

export function findEstablishedLeader({ checker }: Walk): ServerGhost | null {
  return (
    runningServers(checker.state.ghost).find(
      ({ state, zabState }) => state === 'LEADING' && zabState === 'BROADCAST',
    ) ?? null
  );
}

/** Whether no running server is still looking for its leader, and no client for a server. */
export function isServing(walk: Walk): boolean {
  const haveServersJoined = runningServers(walk.checker.state.ghost).every(({ zabState }) => zabState === 'BROADCAST');
  return (
    haveServersJoined &&
    walk.clients.every((node) => ['CONNECTED', 'CLOSED', 'AUTH_FAILED'].includes(clientAt(walk, node).state))
  );
}

/**
 * Runs until `at`, and then acts. By default that's a microsecond later, so that a script line with that time
 * reproduces it.
 */
export function perform(walk: Walk, actions: readonly Action[], at = walk.ensemble.world.now + 1): void {
  if (isOver(walk)) return;

  const { world } = walk.ensemble;
  for (const action of actions.length === 0 ? [null] : actions) walk.turns.push({ at, action });
  Object.assign(own(world.parts, world.driver), { state: makeReplayState(actions), dueAt: at, watching: false });
  while (!isOver(walk) && peek(world.parts, world.driver).dueAt !== Infinity) runEvent(walk);
}

/** Runs for `durationUs`, or until `isDone`. */
export function runFor(walk: Walk, durationUs: number, isDone: (walk: Walk) => boolean = () => false): void {
  if (isDone(walk)) return;

  const { world } = walk.ensemble;
  const until = world.now + durationUs;
  while (!isOver(walk) && nextTime(world) <= until) {
    runEvent(walk);
    if (world.record.notes.length > 0 && isDone(walk)) return;
  }

  // Only an event moves the clock.
  perform(walk, [], until + 1);
}

/** Runs until the ensemble is quiet. */
export function settle(walk: Walk): void {
  const { world } = walk.ensemble;
  const until = world.now + SETTLING_MAX_US;
  while (!isOver(walk) && nextTime(world) <= Math.min(until, world.now + QUIET_US)) runEvent(walk);
}

function runEvent({ ensemble, checker, observations, onEvent }: Walk): void {
  runNext(ensemble.world);
  observeEvent(checker, ensemble);
  observeRun(observations, ensemble, checker);
  onEvent(ensemble.world);
}
