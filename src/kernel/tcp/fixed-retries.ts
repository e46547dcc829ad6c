/**
 * What a new loss rate does to the fixed schedules of simple timing. Each retransmission is lost at the rate in force
 * when it's sent, and once the rate has fallen, the traffic resumes as soon as it does after a cut.
 */

import { own, type Ref } from '../../base/parts.ts';
import { lastArrival } from '../link-close.ts';
import { otherSide } from '../link-index.ts';
import {
  dropsOf,
  END_DRAW,
  handshakeDelayOf,
  latencyOf,
  listRetries,
  reliableDelayOf,
  RESEND_DRAW,
  RESET_DRAW,
  retriesMax,
  retryDelay,
} from '../link-path.ts';
import type { InFlight, LinkPart, Side } from '../network-state.ts';
import { scheduleLink } from '../schedule.ts';
import { wakeConnectingThread, wakeReader } from '../wake.ts';
import type { World } from '../world.ts';
import { fixedResumeUs } from './fixed-schedules.ts';

/** Reschedules this side's packets that wait for a retransmission, and those behind them. */
export function redrawRetries(world: World, link: LinkPart, side: Side, hasLossFallen: boolean): void {
  const flow = link.flows[side];
  const { items, head } = flow.queue;
  let last = world.now;

  for (let i = head; i < items.length; i++) {
    const entry = items[i];
    if (entry === undefined || entry.held !== null || entry.at <= world.now) continue;

    const triedAt = planTransmissions(world, link, side, entry, hasLossFallen);
    const latency = latencyOf(world, link, side, entry.n);
    const arrival = triedAt === null ? Math.min(entry.at, world.now + latency) : Math.max(...triedAt) + latency;

    // A cut has already replaced the packet's other delays.
    const earliestAt = entry.isResent === true ? world.now : (entry.earliestAt ?? entry.at);
    last = Math.max(last, arrival, hasLossFallen ? earliestAt : entry.at);
    items[i] = { ...entry, at: last, ...(triedAt !== null && { triedAt, drops: triedAt.length - 1 }) };
  }

  flow.lastAt = hasLossFallen ? last : Math.max(last, flow.lastAt);
  wakeReader(world, link, otherSide(side));
}

/** Returns the times of all of a packet's transmissions at the current rate, or null if its last one has been sent. */
function planTransmissions(
  world: World,
  link: LinkPart,
  side: Side,
  entry: InFlight,
  hasLossFallen: boolean,
): number[] | null {
  const planned = entry.triedAt ?? [entry.sentAt, ...listRetries(world, link, entry)];
  const lost = planned.filter((at) => at <= world.now);
  const plannedAt = planned[lost.length];
  if (plannedAt === undefined) return null;

  const draw = entry.isResent === true ? RESEND_DRAW + entry.n : entry.n;
  const drops = Math.min(dropsOf(world, link, side, draw, lost.length), retriesMax(world));
  const nextAt = hasLossFallen ? Math.min(plannedAt, world.now + fixedResumeUs(world.config.network)) : plannedAt;
  const doublings = hasLossFallen ? 0 : lost.length;
  const retryAt = (nth: number): number =>
    nextAt + retryDelay(world, link, doublings + nth) - retryDelay(world, link, doublings);
  return [...lost, ...Array.from({ length: drops - lost.length + 1 }, (_, nth) => retryAt(nth))];
}

/**
 * Lets a SYN, its answer, a FIN, or a reset arrive no later than if it were resent now that this side's loss has
 * fallen. `heldUpUntil` is when this side's last packet would have arrived.
 */
export function hastenControlPackets(world: World, slot: Ref<LinkPart>, side: Side, heldUpUntil: number): void {
  const link = own(world.parts, slot);
  const resumesAt = world.now + fixedResumeUs(world.config.network);
  const handshakeBy = resumesAt + handshakeDelayOf(world, link, side);
  if (side === 0 && link.dueFor === 'syn' && link.attempts === 0 && link.dueAt > handshakeBy) {
    link.dueAt = handshakeBy;
    scheduleLink(world, slot);
  }

  if (side === 1 && link.answer?.held === false && link.answer.at > handshakeBy) {
    link.answer = { ...link.answer, at: handshakeBy };
    wakeConnectingThread(world, link);
  }

  // A reset from the other side may answer one of this side's lost packets.
  for (const from of [0, 1] as const) {
    const flow = link.flows[from];
    const hasOwnDelay = flow.end?.why === 'broken' && (from !== side || flow.end.at > heldUpUntil);
    if (hasOwnDelay) continue;

    const receiver = link.ends[otherSide(from)];
    const delayUs = reliableDelayOf(world, link, from, flow.end?.how === 'eof' ? END_DRAW : RESET_DRAW);
    const endBy = Math.max(lastArrival(flow), resumesAt + delayUs);
    if (flow.end?.held === false && flow.end.at > endBy) flow.end = { ...flow.end, at: endBy };
    if (receiver.reset !== null && receiver.reset.at > endBy) receiver.reset = { ...receiver.reset, at: endBy };
    wakeReader(world, link, otherSide(from));
  }
}
