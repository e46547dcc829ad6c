/**
 * Connects a direction of a connection to Linux's sender (sender.ts), which decides when its packets arrive while the
 * path loses some.
 */

import { at, lengthOf, push } from '../../base/deque.ts';
import { drawBelow, subStream } from '../../base/random.ts';
import { otherSide } from '../link-index.ts';
import { dropsOf, firstTimeoutUs, qualityOn, RESEND_DRAW, retriesMax, roundTripUs } from '../link-path.ts';
import type { Flow, InFlight, LinkPart, LinkQuality, Side } from '../network-state.ts';
import { wakeReader } from '../wake.ts';
import type { World } from '../world.ts';
import type { Retransmission } from './backoff.ts';
import {
  catchUp,
  enqueue,
  makeSender,
  makeSenderAfterCut,
  predictArrivals,
  redrawLosses,
  type Path,
  type Segment,
  type Sender,
} from './sender.ts';

/** Substreams of a direction's random stream. The lower ones decide how often each packet is lost. */
const DRAWS = { delay: 0x100, repeatLoss: 0x101, ackDelay: 0x102, ackLoss: 0x103 } as const;
/** A new sender's draws start this far beyond those of a sender that began one packet earlier. */
const DRAWS_PER_PACKET = 1024;

export function recoversLosses({ config: { network }, choosing }: World): boolean {
  return network.tcp === 'linux' && network.datagrams !== true && !choosing;
}

/**
 * Whether this side's next packet goes through a sender. Without losses, none is needed, and the packet just takes the
 * path's delay.
 */
export function needsSender(world: World, link: Readonly<LinkPart>, side: Side): boolean {
  return recoversLosses(world) && (link.flows[side].sender !== null || isLossy(world, link));
}

/**
 * Queues a packet that would arrive at `entry.at` if nothing were lost. Returns it with its real arrival, which later
 * packets may still change.
 */
export function sendWithRecovery(world: World, link: LinkPart, side: Side, entry: InFlight): InFlight {
  const { n } = entry;
  const flow = link.flows[side];
  const path = makePath(world, link, side);
  const sender = flow.sender ?? makeSender(n * DRAWS_PER_PACKET);
  flow.sender = sender;

  catchUp(sender, path, world.now);
  const isIdle = sender.segments.length === 0;
  push(flow.queue, { ...entry, earliestAt: entry.at });
  enqueue(sender, path, world.now, n, dropsOf(world, link, side, n));
  scheduleArrivals(world, link, side, sender, path);

  if (isIdle && !isLossy(world, link)) dropSender(flow);
  return at(flow.queue, lengthOf(flow.queue) - 1);
}

/**
 * Resends packets that a cut has held back as one segment, at `retry.at`. If the path loses that too, the timeout keeps
 * doubling.
 */
export function resendAfterCut(
  world: World,
  link: LinkPart,
  side: Side,
  packets: Pick<Segment, 'first' | 'last'>,
  retry: Retransmission,
): void {
  const drops = Math.min(dropsOf(world, link, side, RESEND_DRAW + packets.first), retriesMax(world));
  const sender = makeSenderAfterCut(packets.first * DRAWS_PER_PACKET, { ...packets, drops }, retry.at, retry.timeouts);
  link.flows[side].sender = sender;
  scheduleArrivals(world, link, side, sender, makePath(world, link, side));
}

/**
 * Loses one more transmission of the packet at this index of the queue. A new sender repeats it and the packets behind
 * it.
 */
export function loseTransmission(world: World, link: LinkPart, side: Side, index: number): void {
  const flow = link.flows[side];
  const { items } = flow.queue;
  const path = makePath(world, link, side);
  const sender = makeSender((items[index]?.n ?? 0) * DRAWS_PER_PACKET);
  flow.sender = sender;

  for (const [i, entry] of items.entries()) {
    if (i < index || entry.held !== null) continue;

    const hasArrived = entry.at <= world.now;
    const leftAt = hasArrived ? world.now : (entry.triedAt?.[0] ?? entry.sentAt);
    const earliestAt = Math.max(entry.at, world.now + 1);
    items[i] = { ...entry, at: earliestAt, earliestAt };
    enqueue(sender, path, leftAt, entry.n, entry.drops + (i === index ? 1 : 0));
  }

  scheduleArrivals(world, link, side, sender, path);
}

/** Brings this side's sender up to the present. Call it before its path changes. */
export function catchUpSender(world: World, link: LinkPart, side: Side): void {
  const { sender } = link.flows[side];
  if (sender !== null) catchUp(sender, makePath(world, link, side), world.now);
}

/** Predicts this side's arrivals again, after its path has changed. */
export function predictAgain(world: World, link: LinkPart, side: Side, hasLossChanged: boolean): void {
  const { sender } = link.flows[side];
  if (sender === null) return;

  if (hasLossChanged) {
    redrawLosses(sender, (n, lost) => Math.max(lost, Math.min(dropsOf(world, link, side, n, lost), retriesMax(world))));
  }
  scheduleArrivals(world, link, side, sender, makePath(world, link, side));
}

/** Leaves the packets in flight with the arrivals that they have now. */
export function dropSender(flow: Flow): void {
  if (flow.sender === null) return;

  flow.sender = null;
  const arriving = flow.queue.items.slice(flow.queue.head).filter((entry) => entry.at !== Infinity);
  for (const entry of arriving) flow.lastAt = Math.max(flow.lastAt, entry.at);
}

/** A stream is read in order, so no packet arrives before the one ahead of it. */
function scheduleArrivals(world: World, link: LinkPart, side: Side, sender: Sender, path: Path): void {
  const { items, head } = link.flows[side].queue;
  const segments = predictArrivals(sender, path);
  let next = 0;
  let latestAt = 0;

  for (let i = head; i < items.length; i++) {
    const entry = items[i];
    if (entry === undefined || entry.held !== null) continue;

    while ((segments[next]?.last ?? Infinity) < entry.n) next += 1;
    const segment = segments[next];
    const isOpen = entry.at > world.now || entry.triedAt === undefined;
    const scheduled =
      segment === undefined || entry.n < segment.first || !isOpen ? entry : withArrival(entry, segment, latestAt);
    items[i] = scheduled;
    latestAt = Math.max(latestAt, scheduled.at);
  }

  wakeReader(world, link, otherSide(side));
}

function withArrival(entry: InFlight, segment: Readonly<Segment>, notBefore: number): InFlight {
  const { triedAt, arrivesAt } = segment;
  // A packet that got through at once has its own delay already.
  const isLate = triedAt.length > 1 || triedAt[0] !== entry.sentAt;
  const dueAt = Math.max(entry.earliestAt ?? 0, isLate ? arrivesAt : 0, notBefore);

  // Only a segment's first packet counts its losses.
  const isFirst = entry.n === segment.first;
  if (!isFirst) {
    return dueAt === entry.at && entry.drops === 0
      ? entry
      : { ...entry, at: dueAt, drops: 0, triedAt: triedAt.slice(-1) };
  }

  return { ...entry, at: dueAt, drops: segment.drops, triedAt };
}

function isLossy(world: World, link: Readonly<LinkPart>): boolean {
  return qualityOn(world, link, 0).lossPerMillion + qualityOn(world, link, 1).lossPerMillion > 0;
}

function makePath(world: World, link: Readonly<LinkPart>, side: Side): Path {
  const there = qualityOn(world, link, side);
  const back = qualityOn(world, link, otherSide(side));
  const draw = (what: keyof typeof DRAWS, count: number, below: number): number =>
    drawBelow(world.key, subStream(link.stream + side, DRAWS[what]), count, below);
  const delayUs = ({ latencies }: LinkQuality, what: keyof typeof DRAWS, count: number): number =>
    latencies.length === 0 ? 0 : (latencies[draw(what, count, latencies.length)] ?? 0);

  return {
    firstTimeoutUs: firstTimeoutUs(world, link),
    roundTripUs: roundTripUs(world, link),
    delayUs: (count) => delayUs(there, 'delay', count),
    losesRepeat: (count) => draw('repeatLoss', count, 1_000_000) < there.lossPerMillion,
    ackDelayUs: (count) =>
      draw('ackLoss', count, 1_000_000) < back.lossPerMillion ? Infinity : delayUs(back, 'ackDelay', count),
    retriesMax: retriesMax(world),
  };
}
