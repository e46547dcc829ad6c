/** Which of a client's threads are stalled. */

import { peek } from '../../../base/parts.ts';
import { nodeOf } from '../../../kernel/node-index.ts';
import type { World } from '../../../kernel/world.ts';
import { EVENT_THREAD, SEND_THREAD } from '../../../zookeeper/client/thread-kinds.ts';

export function isThreadStalled(world: World, node: number, thread: number): boolean {
  return peek(world.parts, nodeOf(world, node).part).stalls.some(
    ({ kind, until }) => kind === thread && until > world.now,
  );
}

/** Whether the client can neither send nor run its program, which is as good as a pause. */
export function isFrozen(world: World, node: number): boolean {
  return isThreadStalled(world, node, SEND_THREAD) && isThreadStalled(world, node, EVENT_THREAD);
}
