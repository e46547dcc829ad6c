/**
 * TCP's exponential backoff across a cut. A sender can't tell that a path works again, so its bytes wait for its next
 * retransmission.
 */

import { peek } from '../../base/parts.ts';
import { otherSide } from '../link-index.ts';
import { firstTimeoutUs } from '../link-path.ts';
import type { Flow, LinkPart, Side } from '../network-state.ts';
import type { World } from '../world.ts';
import { fixedResumeUs } from './fixed-schedules.ts';
import { timeoutUs, unansweredRetryUs } from './linux-timers.ts';

export interface Retransmission {
  readonly at: number;
  /** How many timeouts have expired before it. */
  readonly timeouts: number;
}

/** Returns this side's next retransmission of what a cut has held back. */
export function nextRetransmission(world: World, link: Readonly<LinkPart>, side: Side): Retransmission {
  const { network } = world.config;
  if (network.tcp === undefined) return { at: world.now + fixedResumeUs(network), timeouts: 0 };

  const { queue, end, unackedSince } = link.flows[side];
  const oldest = queue.items.find(({ held }, i) => i >= queue.head && held === 'partition');
  const heldSince = oldest?.sentAt ?? end?.sentAt ?? world.now;
  return nextLinuxRetransmission(world, link, Math.min(unackedSince, heldSince));
}

/** Returns Linux's next retransmission of a packet that has gone unanswered since `sentAt`. */
function nextLinuxRetransmission(world: World, link: Readonly<LinkPart>, sentAt: number): Retransmission {
  const firstUs = firstTimeoutUs(world, link);
  let at = sentAt + unansweredRetryUs(firstUs, 1);
  let expired = 0;
  for (; at < world.now; expired++) at += timeoutUs(firstUs, expired);
  return { at, timeouts: Math.max(0, expired - 1) };
}

/** Returns how long the last connection, or the last one on `port`, still waits for its retransmission; 0 if none does. */
export function remainingBackoffUs(world: World, port?: string): number {
  if (world.config.network.tcp === undefined) return 0;

  let latest = world.now;
  for (const slot of peek(world.parts, world.links).slots.values()) {
    const link = peek(world.parts, slot);
    if ((port !== undefined && link.port !== port) || link.ends.some(({ state }) => state !== 'open')) continue;

    for (const flow of link.flows) latest = Math.max(latest, resentAt(world, flow));
  }
  return latest - world.now;
}

/**
 * Returns how long an open socket on `port` still waits for a retransmission, or for the news that its peer is gone; 0
 * without backoff.
 */
export function remainingSilenceUs(world: World, port: string): number {
  if (world.config.network.tcp === undefined) return 0;

  let latest = world.now;
  for (const slot of peek(world.parts, world.links).slots.values()) {
    const link = peek(world.parts, slot);
    for (const side of [0, 1] as const) {
      if (link.port !== port || link.ends[side].state !== 'open') continue;

      const inward = link.flows[otherSide(side)];
      const endsAt = inward.end?.at ?? Infinity;
      latest = Math.max(latest, resentAt(world, inward), endsAt === Infinity ? 0 : endsAt);
    }
  }
  return latest - world.now;
}

function resentAt({ now }: World, { queue }: Readonly<Flow>): number {
  return queue.items.find(({ isResent, held, at }) => isResent === true && held === null && at > now)?.at ?? now;
}
