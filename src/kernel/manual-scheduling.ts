/**
 * Switches a world between clock-driven scheduling and manual scheduling, in which the caller picks each event. During
 * manual scheduling, sending, syncing, and handoffs between threads take no time. Virtual time doesn't advance, so
 * every order of the enabled events is a valid run, and two orders never differ only in their times. The exception is a
 * timeout: picking one moves the clock to its deadline.
 */

import { peek } from '../base/parts.ts';
import { DISK, type DiskPart } from './disk-state.ts';
import { LINK, type LinkPart } from './network-state.ts';
import { scheduleDisk, scheduleLink, scheduleThread } from './schedule.ts';
import { THREAD } from './thread-state.ts';
import type { World } from './world.ts';

/** Switches to manual scheduling. Time advances to the latest arrival, so that everything in flight has arrived. */
export function beginChoosing(world: World): void {
  const { parts } = world;
  for (let slot = 0; slot < parts.kinds.length; slot++) {
    if (parts.kinds[slot] === DISK) for (const { at } of peek<DiskPart>(parts, slot).pending) passTo(world, at);
    else if (parts.kinds[slot] === LINK) passToArrivals(world, peek<LinkPart>(parts, slot));
  }
  world.choosing = true;
}

function passToArrivals(world: World, { flows, answer, dueFor, dueAt, ends }: Readonly<LinkPart>): void {
  if (dueFor === 'syn') passTo(world, dueAt);
  if (answer !== null) passTo(world, answer.at);
  for (const { reset } of ends) if (reset !== null) passTo(world, reset.at);
  for (const { queue, end } of flows) {
    for (let i = queue.head; i < queue.items.length; i++) passTo(world, queue.items[i]?.at ?? Infinity);
    if (end !== null) passTo(world, end.at);
  }
}

function passTo(world: World, at: number): void {
  if (at !== Infinity && at > world.now) world.now = at;
}

/** Switches from manual scheduling back to running events in time order. */
export function endChoosing(world: World): void {
  world.choosing = false;
  const { kinds } = world.parts;
  for (let slot = 0; slot < kinds.length; slot++) {
    if (kinds[slot] === THREAD) scheduleThread(world, slot);
    else if (kinds[slot] === DISK) scheduleDisk(world, slot);
    else if (kinds[slot] === LINK) scheduleLink(world, slot);
  }
}
