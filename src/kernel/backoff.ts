/**
 * TCP's exponential backoff across a cut. A sender can't tell that a path works again, so its bytes wait for its next retransmission.
 * The timers are Linux's (Documentation/networking/ip-sysctl.rst): one tail loss probe (tcp_early_retrans), and then a timeout that starts at
 * tcp_rto_min_us plus a round trip, and doubles up to tcp_rto_max_ms.
 */
import { peek } from '../base/parts.ts';
import { endpointAt, otherSide } from './link-index.ts';
import { qualityOf } from './link-path.ts';
import type { Flow, LinkPart, Side } from './network-state.ts';
import type { World } from './world.ts';

const RETRANSMIT_MAX_US = 120_000_000;

/** Returns when this side next sends what a cut has held back. */
export function nextRetransmissionAt(world: World, link: Readonly<LinkPart>, side: Side): number {
  const { retransmitUs, backsOff } = world.config.network;
  if (backsOff !== true) return world.now + retransmitUs;

  const { queue, end } = link.flows[side];
  const oldest = queue.items.find(({ held }, i) => i >= queue.head && held === 'partition');
  const sentAt = oldest?.sentAt ?? end?.sentAt ?? world.now;

  let timeoutUs = Math.max(1, retransmitUs + roundTripUs(world, link, side));
  let at = sentAt + timeoutUs; // the probe, which restarts the timer without doubling it
  while (at < world.now) {
    at += timeoutUs;
    timeoutUs = Math.min(2 * timeoutUs, RETRANSMIT_MAX_US);
  }
  return at;
}

/** Returns how long the last connection, or the last one on `port`, still waits for its retransmission; 0 if none does. */
export function remainingBackoffUs(world: World, port?: string): number {
  if (world.config.network.backsOff !== true) return 0;

  let latest = world.now;
  for (const slot of peek(world.parts, world.links).slots.values()) {
    const link = peek(world.parts, slot);
    if ((port !== undefined && link.port !== port) || link.ends.some(({ state }) => state !== 'open')) continue;

    for (const flow of link.flows) latest = Math.max(latest, resentAt(world, flow));
  }
  return latest - world.now;
}

/** Returns how long an open socket on `port` still waits for a retransmission, or for the news that its peer is gone; 0 without backoff. */
export function remainingSilenceUs(world: World, port: string): number {
  if (world.config.network.backsOff !== true) return 0;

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

function roundTripUs(world: World, link: Readonly<LinkPart>, side: Side): number {
  const medianUs = (from: Side): number => {
    const { latencies } = qualityOf(world, endpointAt(link, from), endpointAt(link, otherSide(from)));
    return latencies[latencies.length >> 1] ?? 0;
  };
  return medianUs(side) + medianUs(otherSide(side));
}
