/**
 * Linux's TCP when a cut blocks only its acks. Packets keep arriving until the first retransmission timeout. Then the
 * congestion window shrinks to one segment (RFC 5681), so the sender only repeats the oldest, and the rest wait.
 */

import { otherSide } from '../link-index.ts';
import { canDeliverOn, firstTimeoutUs, isBlockedOn } from '../link-path.ts';
import type { LinkPart, Side } from '../network-state.ts';
import type { World } from '../world.ts';
import { recoversLosses } from './loss-recovery.ts';

/** Starts this side's timeout at a packet that gets through, if its ack won't. */
export function awaitAck(world: World, link: LinkPart, side: Side, sentAt: number): void {
  const flow = link.flows[side];
  if (losesOnlyAcks(world, link, side)) flow.unackedSince = Math.min(flow.unackedSince, sentAt);
}

/** Whether what this side wrote at `sentAt` stays in its buffer, because it had timed out waiting for an ack by then. */
export function waitsForAck(world: World, link: Readonly<LinkPart>, side: Side, sentAt: number): boolean {
  const { unackedSince } = link.flows[side];
  if (unackedSince === Infinity || !losesOnlyAcks(world, link, side)) return false;
  return sentAt >= unackedSince + firstTimeoutUs(world, link);
}

function losesOnlyAcks(world: World, link: Readonly<LinkPart>, side: Side): boolean {
  return recoversLosses(world) && isBlockedOn(world, link, otherSide(side)) && canDeliverOn(world, link, side);
}
