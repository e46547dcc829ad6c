/** A process keeps its timeouts by its own clock, so a clock that runs fast or slow needs no excuse. */

import { peek } from '../../base/parts.ts';
import { localTimeAt } from '../../kernel/clock.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import type { World } from '../../kernel/world.ts';

/** Returns the time of the latest event on its process's clock, in microseconds. */
export function ownTimeOf(world: World): number {
  const { node, at } = world.record;
  return localTimeAt(peek(world.parts, nodeOf(world, node).part).clock, at);
}
