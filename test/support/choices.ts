// Lists the next possible events of a world by name, for tests that schedule events themselves.

import { firstSlot, firstTime } from '../../src/base/heap.ts';
import { peek } from '../../src/base/parts.ts';
import { DISK, type DiskPart } from '../../src/kernel/disk-state.ts';
import { enabledEvents, nameOfEvent, type Choice, type EnabledEvent } from '../../src/kernel/enabled-events.ts';
import { LINK, type LinkPart } from '../../src/kernel/network-state.ts';
import { nextTime } from '../../src/kernel/run.ts';
import { eventAt } from '../../src/kernel/schedule.ts';
import type { ThreadPart } from '../../src/kernel/thread-state.ts';
import type { World } from '../../src/kernel/world.ts';

/**
 * Returns every event that can happen next, ordered by earliest time, then by actor. A timeout is included once its
 * wait has begun.
 */
export function choices(world: World): Choice[] {
  return enabledEvents(world).map((event) => ({ ...event, name: nameOfEvent(world, event) }));
}

/**
 * Returns the event that `runNext` would run as a choice, or null for the driver or an idle world. Running these
 * choices one by one reproduces the run.
 */
export function nextChoice(world: World): Choice | null {
  const slot = nextSlot(world);
  if (slot === -1 || slot === world.driver) return null;
  const event = nextOf(world, slot, nextTime(world));
  return { ...event, name: nameOfEvent(world, event) };
}

/**
 * Returns the slot of the next actor by the clock: a thread of the coarse queue, the driver, or the earliest by time;
 * -1 for none.
 */
function nextSlot({ hot, hotHead, heap, parts, driver }: World): number {
  const { dueAt } = peek(parts, driver);
  return (
    hot.slice(hotHead).find((slot) => slot !== -1) ??
    (dueAt !== Infinity && dueAt <= firstTime(heap) ? driver : firstSlot(heap))
  );
}

function nextOf(world: World, slot: number, time: number): EnabledEvent {
  const kind = world.parts.kinds[slot];
  if (kind === LINK) return { slot, node: -1, id: peek<LinkPart>(world.parts, slot).id, accepts: 'any', at: time };

  if (kind === DISK) {
    const { node, pending } = peek<DiskPart>(world.parts, slot);
    const first = pending.reduce((a, b) => (b.at < a.at ? b : a));
    return { slot, node, id: first.thread, accepts: 'any', at: time };
  }

  const thread = peek<ThreadPart>(world.parts, slot);
  const isTimeout = thread.todo.length === 0 && eventAt(world, thread) > time;
  return { slot, node: thread.node, id: thread.id, accepts: isTimeout ? 'timeout' : 'any', at: time };
}
