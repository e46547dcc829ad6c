/** The directions of the network that are blocked. */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { endpointsOfDirection } from '../../kernel/network-state.ts';

/** Returns the blocked directions as pairs of nodes. */
export function blockedDirections({ world }: Ensemble): (readonly [from: number, to: number])[] {
  const { blocked, cuts } = peek(world.parts, world.network);
  if (cuts === 0) return [];
  const n = world.nodes.length;
  return blocked.flatMap((isCut, i) => (isCut ? [[Math.floor(i / n), i % n] as const] : []));
}

/** Returns the blocked directions to or from an application, as pairs of endpoints. */
export function blockedAppDirections({ world }: Ensemble): (readonly [from: number, to: number])[] {
  return [...peek(world.parts, world.network).guestCuts].sort((a, b) => a - b).map(endpointsOfDirection);
}
