/**
 * Makes threads that wait for a connection check it again. Links store these threads' slots only as hints, because
 * slots are reused.
 */

import { own, peek, type Ref } from '../base/parts.ts';
import type { LinkPart, Side } from './network-state.ts';
import type { NodePart } from './node-state.ts';
import { scheduleThread } from './schedule.ts';
import { THREAD, type ThreadPart } from './thread-state.ts';
import type { World } from './world.ts';

/** Reschedules the thread that is blocked in a read on this side. */
export function wakeReader(world: World, link: Readonly<LinkPart>, side: Side): void {
  const slot: Ref<ThreadPart> = link.ends[side].reader;
  if (slot === -1 || slot === world.record.slot || world.parts.kinds[slot] !== THREAD) return;
  const { node, reading } = peek(world.parts, slot);
  if (node === link.ends[side].node && reading === link.id) scheduleThread(world, slot);
}

/** Reschedules the threads of this side that wait for room in the window: there is room now, or there never will be. */
export function wakeWriters(world: World, link: LinkPart, side: Side): void {
  const { node, writers } = link.ends[side];
  if (writers.length === 0) return;
  link.ends[side].writers = [];
  for (const slot of writers as readonly Ref<ThreadPart>[]) {
    if (world.parts.kinds[slot] !== THREAD) continue;
    const thread = peek(world.parts, slot);
    if (thread.node !== node || thread.writing !== link.id) continue;

    own(world.parts, slot).writing = -1;
    scheduleThread(world, slot);
  }
}

/** Reschedules the connecting thread after the result of its attempt has arrived or been moved to another time. */
export function wakeConnectingThread(world: World, link: Readonly<LinkPart>): void {
  const slot: Ref<ThreadPart> = link.dialler;
  if (slot === world.record.slot || world.parts.kinds[slot] !== THREAD) return;
  if (peek(world.parts, slot).connecting === link.id) scheduleThread(world, slot);
}

/** Reschedules the threads that accept connections on the port. */
export function wakeAcceptors(world: World, node: Readonly<NodePart>, port: string): void {
  for (const slot of node.waiters) {
    if (world.parts.kinds[slot] !== THREAD) continue;
    const thread = peek(world.parts, slot);
    const { blockedOn } = thread;
    if (
      thread.node === node.index &&
      slot !== world.record.slot &&
      blockedOn !== null &&
      blockedOn.on === 'accept' &&
      blockedOn.port === port
    ) {
      scheduleThread(world, slot);
    }
  }
}
