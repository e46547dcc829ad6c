/**
 * Datagrams: messages without a connection. Each travels independently, so it may get lost, arrive twice, or overtake
 * another. A datagram is an actor of the world until it arrives.
 */

import { setTie, setTime } from '../base/heap.ts';
import { allocate, makePartKind, own, peek, release, type Ref } from '../base/parts.ts';
import { drawBelow, streamOf, subStream } from '../base/random.ts';
import type { Effect, Item, ThreadId } from '../base/step.ts';
import { isBlocked, isOff, qualityOf } from './link-path.ts';
import { nodeOf, threadRef } from './node-index.ts';
import { postItem } from './thread.ts';
import type { NodeHandle, World } from './world.ts';

export interface DatagramPart {
  readonly from: number;
  readonly to: number;
  readonly thread: ThreadId;
  readonly packet: Item;
  readonly refusal: Item | undefined;
  readonly at: number;
  readonly cause: number;
}

export const DATAGRAM = makePartKind<DatagramPart>('cast');

const STREAM = streamOf('cast');
/** Each direction has separate random streams for loss, duplication, and delay. */
const LOST = 1;
const TWICE = 2;
const DELAY = 3;

/** Sends a datagram. The sender never learns whether it arrives. */
export function sendDatagram(
  world: World,
  handle: NodeHandle,
  { to, thread, packet, refusal }: Extract<Effect, { type: 'cast' }>,
): void {
  const from = handle.index;
  const { draws } = own(world.parts, handle.part);
  const name = `cast ${to}`;
  const n = draws.get(name) ?? 0;
  draws.set(name, n + 1);
  for (const [copy, delay] of datagramDelays(world, from, to, n).entries()) {
    // A call takes time even on a network without delays, so a loop of calls can't stop the clock.
    const at = world.now + (refusal === undefined ? delay : Math.max(delay, 1));
    const slot = allocate(world.parts, DATAGRAM, { from, to, thread, packet, refusal, at, cause: world.record.id });
    setTie(world.heap, slot, subStream(streamBetween(world, from, to), DELAY + copy) | 0);
    setTime(world.heap, slot, at);
  }
}

/** Returns the delay of each copy of a direction's nth datagram. There are none if it's lost. */
export function datagramDelays(world: World, from: number, to: number, n: number): number[] {
  const stream = streamBetween(world, from, to);
  const { latencies, lossPerMillion, duplicatesPerMillion = 0 } = qualityOf(world, from, to);
  const draw = (what: number, outcomes: number): number => drawBelow(world.key, subStream(stream, what), n, outcomes);
  const happens = (what: number, perMillion: number): boolean => perMillion > 0 && draw(what, 1_000_000) < perMillion;
  const delay = (copy: number): number =>
    world.choosing || latencies.length === 0 ? 0 : (latencies[draw(DELAY + copy, latencies.length)] ?? 0);
  if (isBlocked(world, from, to) || happens(LOST, lossPerMillion)) return [];
  return happens(TWICE, duplicatesPerMillion) ? [delay(0), delay(1)] : [delay(0)];
}

function streamBetween(world: World, from: number, to: number): number {
  return subStream(subStream(nodeOf(world, from).stream, STREAM), to);
}

/** Delivers the datagram, unless its path is cut by now or its receiver is gone. */
export function deliverDatagram(world: World, slot: Ref<DatagramPart>): void {
  const { from, to, thread, packet, refusal, cause } = peek(world.parts, slot);
  release(world.parts, slot);
  setTie(world.heap, slot, 0);
  setTime(world.heap, slot, Infinity);
  world.record.input = packet;
  world.record.cause = cause;
  if (isBlocked(world, from, to)) return;

  if (refusal === undefined || threadRef(world, to, thread) !== null) postItem(world, to, thread, packet);
  else if (!isOff(world, to)) {
    sendDatagram(world, nodeOf(world, to), { type: 'cast', to: from, thread, packet: refusal });
  }
}
