/** The order in which every pane shows the sides of a partition. */

import type { StageViewModel } from './stage.ts';

/**
 * Larger sides come first. That doesn't depend on who is running, so a crash never swaps them. `side` is the index in
 * `islands`.
 */
export function orderSides({
  islands,
  servers,
}: Pick<StageViewModel, 'islands' | 'servers'>): { side: number; servers: number[] }[] {
  if (islands.length < 2) return [];
  const order = servers.toSorted((a, b) => a.sid - b.sid).map(({ node }) => node);
  return islands
    .map((island, side) => ({ side, servers: order.filter((node) => island.includes(node)) }))
    .sort((a, b) => b.servers.length - a.servers.length);
}
