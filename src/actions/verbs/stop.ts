/** Verb `stop`: shuts a server down cleanly, through the shutdown of its QuorumPeer thread. */

import type { ActionResult } from '../../base/action-result.ts';
import { peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import { nodeOf, threadRef } from '../../kernel/node-index.ts';
import { interruptThread } from '../../kernel/thread.ts';
import type { World } from '../../kernel/world.ts';
import { QUORUM_PEER } from '../../zookeeper/zab/thread-kinds.ts';
import { NODE_INDEX_SCHEMA } from '../fields.ts';
import { SERVER_LIST_SHAPE } from '../value-shape.ts';
import { defineActionVerb } from '../verb.ts';

export const stopVerb = defineActionVerb({
  type: 'stop',
  description: 'Shuts servers down cleanly. A later `start`, `wipe`, or `calm` line waits for the shutdown to finish.',
  example: 's1',
  valueShape: SERVER_LIST_SHAPE,
  modifiers: ['as', 'for'],
  fields: { node: NODE_INDEX_SCHEMA },
  effect: { delaysTimeouts: false, stopsGracefully: true, affectsDisk: false, timelineLabel: null },
  damagesDisk: false,
  affectsSessions: false,
  actions: (who, { nodes }) => nodes(who).map((node) => ({ node })),
  toScriptValue: ({ node }, nameOf) => nameOf(node),
  act: (world, { node }) => stopGracefully(world, node),
  sentence: ({ node }, w) => `${w.node(node)} begins a clean shutdown`,
});

/** Requests the shutdown. Has no effect if the server is already shutting down. */
function stopGracefully(world: World, node: number): ActionResult {
  const { power, paused } = peek(world.parts, nodeOf(world, node).part);
  if (power !== 'up' || isShuttingDown(world, node)) return 'already';
  if (paused || threadRef(world, node, threadId(QUORUM_PEER, 0)) === null) return 'not-running';

  interruptThread(world, node, threadId(QUORUM_PEER, 0));
  return 'done';
}

/** Whether a server is on its way down. A paused one gets no further. */
export function isShuttingDown(world: World, node: number): boolean {
  const { power, paused } = peek(world.parts, nodeOf(world, node).part);
  const thread = threadRef(world, node, threadId(QUORUM_PEER, 0));
  if (power !== 'up' || paused || thread === null) return false;

  const { interrupted, answer } = peek(world.parts, thread);
  return (
    interrupted || answer?.input.type === 'interrupted' || peek(world.parts, serverRefsAt(world, node).peer).stopping
  );
}
