/**
 * Stalls one thread of a process while the others run on, as an operating system's scheduler may. This decides which of
 * two threads comes first.
 */

import type { ActionResult } from '../base/action-result.ts';
import { own, peek } from '../base/parts.ts';
import { keyOf, kindOf } from '../base/step.ts';
import { nodeOf } from './node-index.ts';
import type { Stall } from './node-state.ts';
import { scheduleNode } from './schedule.ts';
import type { World } from './world.ts';

export interface StallOptions {
  readonly kind: number;
  /** Key of one thread of the kind; null for all. */
  readonly key: number | null;
  /** Virtual time at which the stall ends; null until it is lifted. */
  readonly untilUs: number | null;
  /** Excludes threads that start later. */
  readonly onlyLiving: boolean;
}

/** Stalls threads of one kind. */
export function stallThreads(
  world: World,
  index: number,
  { kind, key, untilUs, onlyLiving }: StallOptions,
): ActionResult {
  const handle = nodeOf(world, index);
  const { power, threads, stalls } = peek(world.parts, handle.part);
  if (power !== 'up') return 'not-running';

  const living = [...threads.keys()].filter((id) => kindOf(id) === kind && (key === null || keyOf(id) === key));
  if (onlyLiving && living.length === 0) return 'not-running';

  const stall = { kind, key, until: untilUs ?? Infinity, threads: onlyLiving ? living : null };
  if (stalls.some((other) => covers(other, stall))) return 'already';

  own(world.parts, handle.part).stalls = [...stalls.filter(({ until }) => until > world.now), stall];
  scheduleNode(world, index);
  return 'done';
}

/** Whether `one` covers every thread that `other` stalls, for at least as long. */
function covers(one: Stall, other: Stall): boolean {
  if (one.kind !== other.kind || one.until < other.until || (one.key !== null && one.key !== other.key)) return false;
  const { threads } = one;
  return threads === null || (other.threads !== null && other.threads.every((id) => threads.includes(id)));
}

/** Lifts every stall of threads of the kind. */
export function releaseStall(world: World, index: number, kind: number): ActionResult {
  const { part } = nodeOf(world, index);
  const { power, stalls } = peek(world.parts, part);
  if (power !== 'up') return 'not-running';
  if (!stalls.some((stall) => stall.kind === kind && stall.until > world.now)) return 'already';

  own(world.parts, part).stalls = stalls.filter((stall) => stall.kind !== kind);
  scheduleNode(world, index);
  return 'done';
}

export function releaseAllStalls(world: World, index: number): ActionResult {
  const { part } = nodeOf(world, index);
  if (!peek(world.parts, part).stalls.some(({ until }) => until > world.now)) return 'already';

  own(world.parts, part).stalls = [];
  scheduleNode(world, index);
  return 'done';
}
