/**
 * How connections end.
 *
 * If a process closes its socket or dies, everything it sent still arrives, followed by the end of the stream. A power
 * loss or a partition is silent: the other side only finds out when its retransmissions or keepalives time out. A
 * broken connection loses a suffix in each direction, and each side notices at its own time.
 */

import { at, lengthOf, refill } from '../base/deque.ts';
import { setTime } from '../base/heap.ts';
import { own, peek, release, type Ref } from '../base/parts.ts';
import type { LinkId } from '../base/step.ts';
import { linkSlot, otherSide, sideAt } from './link-index.ts';
import {
  canRoundTripOn,
  canDeliverOn,
  END_DRAW,
  RESET_DRAW,
  retransmissionTime,
  reliableDelayOf,
} from './link-path.ts';
import { noteOverdue } from './network-note.ts';
import type { Flow, InFlight, LinkEnd, LinkPart, Side } from './network-state.ts';
import { scheduleLink } from './schedule.ts';
import { nextRetransmission } from './tcp/backoff.ts';
import { SYN_TIMEOUT_US } from './tcp/linux-timers.ts';
import { waitsForAck } from './tcp/missing-acks.ts';
import { wakeConnectingThread, wakeReader, wakeWriters } from './wake.ts';
import type { World } from './world.ts';

/** Whether the machine at this end no longer knows the connection, so that it answers packets with a reset. */
export function isDead(world: World, end: Readonly<LinkEnd>): boolean {
  return end.state !== 'open' || (end.reset !== null && end.reset.at <= world.now);
}

/** Delivers a reset to this side. It reads what arrived before, then the reset, and sends nothing more. */
export function resetSide(world: World, link: LinkPart, side: Side, when: number, travels: boolean): void {
  const end = link.ends[side];
  if (end.state !== 'open' || (end.reset !== null && end.reset.at <= when)) return;

  const inward = link.flows[otherSide(side)];
  keepArrivals(inward, (entry) => entry.at !== Infinity);
  const time = Math.max(when, lastArrival(inward));
  end.reset = { at: time, cause: world.record.id, travels };
  end.giveUpAt = Infinity;
  if (inward.end === null || inward.end.at > time) {
    inward.end = { how: 'reset', why: travels ? 'peer' : 'timeout', at: time, cause: world.record.id, held: false };
  }

  keepArrivals(link.flows[side], (entry) => entry.held !== 'partition');
  wakeReader(world, link, side);
  wakeWriters(world, link, side);
  scheduleGiveUp(world, link);
}

export function lastArrival(flow: Readonly<Flow>): number {
  const length = lengthOf(flow.queue);
  return length === 0 ? 0 : at(flow.queue, length - 1).at;
}

/** Keeps the packets before the first one for which `arrives` is false, because TCP never delivers bytes after a gap. */
function keepArrivals(flow: Flow, arrives: (entry: InFlight, i: number) => boolean): void {
  const arriving: InFlight[] = [];
  const length = lengthOf(flow.queue);
  for (let i = 0; i < length; i++) {
    const entry = at(flow.queue, i);
    if (!arrives(entry, i)) break;
    arriving.push(entry);
  }
  refill(flow.queue, arriving);
}

/**
 * Closes the socket of a process. Everything it sent still arrives, then the end of the stream. Its own reader gets
 * 'local'.
 */
export function closeLink(world: World, node: number, id: LinkId): void {
  const slot = linkSlot(world, id);
  if (slot === -1) return;

  const side = sideAt(peek(world.parts, slot), node);
  if (side === -1) return;

  const link = own(world.parts, slot);
  if (world.traced && world.record.input?.type === 'timeout') noteOverdue(world, link);
  closeSide(world, link, side, 'closed');
  wakeReader(world, link, side);
  wakeWriters(world, link, side);
  discardIfOver(world, slot);
}

/** Ends this side after its process died. The operating system closes the socket. */
export function closeSideAfterCrash(world: World, slot: Ref<LinkPart>, side: Side): void {
  const link = own(world.parts, slot);
  if (link.ends[side].state !== 'open') return;
  if (link.state === 'connecting') return discard(world, slot);

  closeSide(world, link, side, 'gone');
  discardIfOver(world, slot);
}

function closeSide(world: World, link: LinkPart, side: Side, state: 'closed' | 'gone'): void {
  const other = otherSide(side);
  const end = link.ends[side];
  const peer = link.ends[other];
  const outward = link.flows[side];
  const inward = link.flows[other];
  const isKnown = !isDead(world, end) && !isDead(world, peer);
  const first = lengthOf(inward.queue) === 0 ? null : at(inward.queue, 0);
  end.state = state;
  end.giveUpAt = Infinity;
  refill(inward.queue);
  if (isKnown && outward.end === null) {
    const held = !canDeliverOn(world, link, side) || waitsForAck(world, link, side, world.now);
    const when = Math.max(
      outward.lastAt,
      lastArrival(outward),
      world.now + reliableDelayOf(world, link, side, END_DRAW),
    );

    outward.end = { how: 'eof', sentAt: world.now, at: held ? Infinity : when, cause: world.record.id, held };
    wakeReader(world, link, other);

    // Unread and later packets reach a closed socket, which answers with a reset.
    if (first !== null && first.at !== Infinity && !held) {
      resetAfter(world, link, other, Math.max(world.now, first.at) + reliableDelayOf(world, link, side, RESET_DRAW));
    }
  }

  wakeWriters(world, link, other);
  scheduleGiveUp(world, link);
}

/** Queues a reset after this side's unread packets. Its sends fail from now on, but it can still read those packets. */
function resetAfter(world: World, link: LinkPart, side: Side, when: number): void {
  const end = link.ends[side];
  const inward = link.flows[otherSide(side)];
  if (end.reset !== null && end.reset.at <= when) return;

  end.reset = { at: Math.max(when, inward.end?.at ?? 0, inward.lastAt), cause: world.record.id, travels: true };
  end.giveUpAt = Infinity;
}

/**
 * Ends this side after its machine lost power, whatever its process was doing. It sends nothing more, and the other
 * side is not notified.
 */
export function endSideAfterPowerLoss(world: World, slot: Ref<LinkPart>, side: Side): void {
  const link = own(world.parts, slot);
  if (link.state === 'connecting') {
    if (side === 0) discard(world, slot);
    return;
  }

  if (side === 1 && link.ends[0].state === 'open' && link.answer !== null && link.answer.held) {
    return reconnect(world, slot, link);
  }

  const other = otherSide(side);
  const end = link.ends[side];
  const outward = link.flows[side];
  const inward = link.flows[other];
  end.state = 'gone';
  end.giveUpAt = Infinity;
  keepArrivals(outward, (entry) => entry.held !== 'partition');
  if (outward.end !== null && outward.end.held) outward.end = null;

  // Packets that hadn't arrived are retransmitted but never acknowledged. Those that had arrived are lost when the
  // power fails.
  const unanswered: InFlight[] = [];
  for (let i = 0; i < lengthOf(inward.queue); i++) {
    const entry = at(inward.queue, i);
    if (entry.at > world.now) unanswered.push({ ...entry, at: Infinity, held: entry.held ?? 'partition' });
  }

  refill(inward.queue, unanswered);
  wakeWriters(world, link, other);
  armGiveUp(world, link, other, unanswered.length > 0);
  discardIfOver(world, slot);
}

/** Retransmits the SYN, because the reply to it never left the other host. */
function reconnect(world: World, slot: Ref<LinkPart>, link: LinkPart): void {
  link.state = 'connecting';
  link.answer = null;
  link.ends[1].state = 'gone';
  for (const flow of link.flows) {
    refill(flow.queue);
    flow.end = null;
  }

  for (const end of link.ends) {
    end.reset = null;
    end.giveUpAt = Infinity;
  }

  link.dueAt = world.now + SYN_TIMEOUT_US;
  link.dueFor = 'syn';
  scheduleLink(world, slot);
}

/** Resets a connection from before the machine's restart when its peer still sends on it. */
export function resetStaleSide(world: World, slot: Ref<LinkPart>, side: Side): void {
  const known = peek(world.parts, slot);
  const other = otherSide(side);
  if (known.state !== 'open' || known.ends[side].state === 'open' || known.ends[other].state !== 'open') return;
  if (lengthOf(known.flows[other].queue) === 0 || !canRoundTripOn(world, known, other)) return;

  const link = own(world.parts, slot);
  resetLater(world, link, other);
}

/** Schedules the reset that answers this side's retransmissions to a machine that does not know the connection. */
export function resetLater(world: World, link: LinkPart, side: Side): void {
  const delay = reliableDelayOf(world, link, otherSide(side), RESET_DRAW);
  resetSide(world, link, side, nextRetransmission(world, link, side).at + delay, true);
}

/**
 * Starts the timers after which a side gives up: keepalive, and retransmission if some of its packets are
 * unacknowledged.
 */
export function armGiveUp(world: World, link: LinkPart, side: Side, unanswered: boolean): void {
  const end = link.ends[side];
  if (end.state !== 'open' || end.reset !== null) return;

  const { keepaliveUs } = world.config.network;
  const patience = Math.min(
    keepaliveUs > 0 ? keepaliveUs : Infinity,
    unanswered ? retransmissionTime(world) : Infinity,
  );
  if (world.now + patience >= end.giveUpAt) return;

  end.giveUpAt = world.now + patience;
  link.cause = world.record.id;
  scheduleGiveUp(world, link);
}

/** Schedules the link's next event for the first side that gives up. */
export function scheduleGiveUp(world: World, link: LinkPart): void {
  if (link.state === 'connecting') return;
  link.dueAt = Math.min(link.ends[0].giveUpAt, link.ends[1].giveUpAt);
  link.dueFor = link.dueAt === Infinity ? 'none' : 'give-up';
  const slot = linkSlot(world, link.id);
  if (slot !== -1) scheduleLink(world, slot);
}

/**
 * Ends a side that got no answer for too long. The other side is not notified: it notices when it sends, or gives up as
 * well.
 */
export function onGiveUp(world: World, slot: Ref<LinkPart>): void {
  const link = own(world.parts, slot);
  const side: Side = link.ends[0].giveUpAt <= link.ends[1].giveUpAt ? 0 : 1;
  keepArrivals(link.flows[otherSide(side)], (entry) => entry.at <= world.now);
  resetSide(world, link, side, world.now, false);
}

/**
 * How a connection breaks: the number of undelivered packets that still arrive in each direction, and the time at which
 * each side notices.
 */
export interface Break {
  readonly keep: readonly [number, number];
  readonly noticeUs: readonly [number, number];
}

/** Breaks one connection. Both sides may reuse the same addresses at once. */
export function breakLink(world: World, id: LinkId, how: Break): void {
  const slot = linkSlot(world, id);
  if (slot === -1) return;

  const link = own(world.parts, slot);
  if (link.state === 'connecting') {
    link.dueFor = 'none';
    link.dueAt = Infinity;
    link.answer = { how: 'refused', at: world.now, cause: world.record.id, held: false };
    scheduleLink(world, slot);
    wakeConnectingThread(world, link);
    return;
  }

  for (const side of [0, 1] as const) {
    const flow = link.flows[side];
    const receiver = otherSide(side);
    keepArrivals(flow, (entry, i) => i < how.keep[side] && entry.at !== Infinity);
    const when = Math.max(lastArrival(flow), world.now + how.noticeUs[receiver]);
    if (flow.end === null || flow.end.at > world.now) {
      flow.end = { how: 'reset', why: 'broken', at: when, cause: world.record.id, held: false };
    }

    const end = link.ends[receiver];
    end.giveUpAt = Infinity;
    if (end.state === 'open' && (end.reset === null || end.reset.at > when)) {
      end.reset = { at: when, cause: world.record.id, travels: false };
    }
  }

  for (const side of [0, 1] as const) {
    wakeReader(world, link, side);
    wakeWriters(world, link, side);
  }

  scheduleGiveUp(world, link);
}

/** Releases the part once neither process holds the socket. */
function discardIfOver(world: World, slot: Ref<LinkPart>): void {
  const link = peek(world.parts, slot);
  if (link.ends[0].state !== 'open' && link.ends[1].state !== 'open') discard(world, slot);
}

export function discard(world: World, slot: Ref<LinkPart>): void {
  const { id } = peek(world.parts, slot);
  own(world.parts, world.links).slots.delete(id);
  release(world.parts, slot);
  setTime(world.heap, slot, Infinity);
}
