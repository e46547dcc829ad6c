/** Finds the connections that are silent only because TCP has backed off, so that a healed partition doesn't look stuck. */

import { otherSide } from '../../kernel/link-index.ts';
import { openLinks } from '../../kernel/network-faults.ts';
import type { Flow } from '../../kernel/network-state.ts';
import type { World } from '../../kernel/world.ts';

/** One direction of a connection that waits for its next retransmission. */
export interface AwaitedRetransmission {
  readonly link: number;
  readonly direction: 0 | 1;
  readonly from: number;
  readonly to: number;
  /** Virtual time at which the wait was seen, and at which it ends. */
  readonly seenAt: number;
  readonly at: number;
  readonly isAfterCut: boolean;
}

/** A lost packet's own label is enough for a shorter wait. */
const LOSS_WAIT_MIN_US = 1_000_000;

/** Returns them soonest first. Simple timing has none, because it resumes at once. */
export function listAwaitedRetransmissions(world: World): AwaitedRetransmission[] {
  if (world.config.network.tcp === undefined) return [];

  const waits = openLinks(world).flatMap(({ id, ends, flows }) =>
    ([0, 1] as const).flatMap((direction) => {
      const receiver = ends[otherSide(direction)];
      const wait = receiver.state === 'open' ? findWait(flows[direction], world.now) : null;
      return wait === null
        ? []
        : { link: id, direction, from: ends[direction].node, to: receiver.node, seenAt: world.now, ...wait };
    }),
  );
  return waits.sort((a, b) => a.at - b.at);
}

function findWait({ queue }: Readonly<Flow>, now: number): Pick<AwaitedRetransmission, 'at' | 'isAfterCut'> | null {
  const first = queue.items.find((entry, i) => i >= queue.head && entry.at > now);
  if (first === undefined || first.held !== null) return null;

  const at = first.triedAt?.find((time) => time > now);
  const isAfterCut = first.isResent === true;
  return at !== undefined && (isAfterCut || at - first.sentAt >= LOSS_WAIT_MIN_US) ? { at, isAfterCut } : null;
}
