/**
 * Interrupts a move at one of its steps. A rehearsal in a fork lists those steps, and the walk then repeats it up to
 * the chosen one. A frozen thread stays frozen for whole moves, so a window of microseconds can stay open through an
 * election.
 */

import type { Action } from '../../actions/action.ts';
import { assert, unreachable } from '../../base/assert.ts';
import { keyOf, kindOf, type ThreadId } from '../../base/step.ts';
import { THREAD_NAMES, threadNameOf } from '../../ensemble/thread-names.ts';
import type { EventRecord, World } from '../../kernel/world.ts';
import { SERVER_KIND_FIRST } from '../../zookeeper/server/thread-kinds.ts';
import { makeRunObservations } from '../hunt/observations.ts';
import { describeMessageEvent } from '../strategies/episodes.ts';
import { pickFrom, type RandomInt } from '../strategies/plan.ts';
import { drawFailure, findFallibleEffect, type FallibleEffect } from './failing-step.ts';
import { crashAction } from './move-actions.ts';
import type { Interruption, Vocabulary } from './vocabulary.ts';
import { forkWalk, isOver, listServers, perform, settle, type Walk } from './walk.ts';

interface Step {
  readonly at: number;
  readonly node: number;
  readonly thread: ThreadId;
  /** Steps of one kind have the same kind of thread, input, and effect. */
  readonly kind: string;
  /** Set only for the interruption `fail`. */
  readonly fallible: FallibleEffect | null;
}

const SERVER_FAULTS: readonly Interruption[] = ['crash', 'crash others', 'crash all', 'isolate'];
const LASTING_EFFECTS: readonly string[] = ['send', 'append', 'fsync', 'rename', 'truncate', 'delete'];

/** Returns whether it interrupted `play`. If not, the walk is unchanged. */
export function interruptMove(
  walk: Walk,
  vocabulary: Vocabulary,
  play: (walk: Walk) => void,
  below: RandomInt,
): boolean {
  const interruption = pickFrom(below, vocabulary.interruptions);
  const steps = rehearse(walk, play, interruption);
  if (steps.length === 0) return false;

  const step = drawStep(steps, below);
  if (interruption === 'fail') {
    failStep(walk, step, below);
    play(walk);
    return true;
  }

  const actions = listInterruptingActions(walk, vocabulary, interruption, step);
  perform(walk, actions, step.at);

  const stalls = actions.filter((action) => action.type === 'stall');
  if (stalls.length > 0) {
    walk.frozen = [...walk.frozen, ...stalls];
    walk.movesAtFreeze = walk.moveSeeds.length;
  }

  if (interruption !== 'next move') settle(walk);
  return true;
}

/** Returns the servers' steps during `play`. Returns none if it violates an invariant, so that the walk does too. */
function rehearse(walk: Walk, play: (walk: Walk) => void, interruption: Interruption): Step[] {
  const isWanted = SERVER_FAULTS.includes(interruption) ? outlastsCrash : hasNamedThread;
  const steps: Step[] = [];
  const onEvent = (world: World): void => {
    walk.onEvent(world);

    const { actor, node, thread, at, input, effect } = world.record;
    const isServerStep = actor === 'thread' && walk.checker.state.ghost.servers[node] !== undefined;
    if (!isServerStep || at <= walk.ensemble.world.now) return;

    const fallible = interruption === 'fail' ? findFallibleEffect(world) : null;
    if (interruption === 'fail' ? fallible === null : !isWanted(world.record)) return;

    const message = describeMessageEvent(world);
    if (message === 'sends PING' || message === 'receives PING') return;

    const file = fallible !== null && 'file' in fallible ? fallible.file : '';
    steps.push({
      at,
      node,
      thread,
      fallible,
      kind: `${kindOf(thread)} ${input?.type} ${effect?.type} ${message} ${file}`,
    });
  };

  const fork = { ...forkWalk(walk), observations: makeRunObservations(), onEvent };
  play(fork);
  return isOver(fork) ? [] : steps;
}

function failStep(walk: Walk, { at, fallible }: Step, below: RandomInt): void {
  assert(fallible !== null, 'a step that is to fail has an effect that can');
  const { actions, offsetUs } = drawFailure(fallible, below);
  perform(walk, actions, Math.max(at + offsetUs, walk.ensemble.world.now + 1));
}

/** The moment of a crash matters only where it changes what's on a disk, or on the way to another server. */
function outlastsCrash({ thread, effect }: EventRecord): boolean {
  return kindOf(thread) < SERVER_KIND_FIRST && effect !== null && LASTING_EFFECTS.includes(effect.type);
}

/** A script can stall only a thread that has a name. */
function hasNamedThread({ thread }: EventRecord): boolean {
  return THREAD_NAMES.includes(threadNameOf(kindOf(thread)));
}

/** Draws a kind before it draws a step, so rare steps get their turn. Half of the time, it does the same for threads. */
function drawStep(steps: readonly Step[], below: RandomInt): Step {
  const candidates = below(2) === 0 ? steps : drawGroup(steps, ({ thread }) => kindOf(thread), below);
  const alike = drawGroup(candidates, ({ kind }) => kind, below);
  return pickFrom(below, alike);
}

function drawGroup(steps: readonly Step[], groupOf: (step: Step) => string | number, below: RandomInt): Step[] {
  const group = pickFrom(below, [...new Set(steps.map(groupOf))]);
  return steps.filter((step) => groupOf(step) === group);
}

function listInterruptingActions(
  walk: Walk,
  vocabulary: Vocabulary,
  interruption: Exclude<Interruption, 'fail'>,
  { node, thread }: Step,
): Action[] {
  const servers = listServers(walk);
  const stall = { type: 'stall', kind: kindOf(thread), forUs: null, onlyLiving: false } as const;

  switch (interruption) {
    case 'next move':
      return [];
    case 'freeze':
      return [{ ...stall, node, key: keyOf(thread) }];
    case 'freeze all': {
      const role = walk.checker.state.ghost.servers[node]?.state;
      return servers.filter(({ state }) => state === role).map((server) => ({ ...stall, node: server.node }));
    }
    case 'isolate':
      return [{ type: 'partition', groups: [[node]] }];
    case 'crash':
      return [crashAction(vocabulary, node)];
    case 'crash others':
      return servers.filter((server) => server.node !== node).map((server) => crashAction(vocabulary, server.node));
    case 'crash all':
      return servers.map((server) => crashAction(vocabulary, server.node));
    default:
      return unreachable(interruption);
  }
}
