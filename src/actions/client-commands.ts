/** Sends commands to a simulated client: submit a call, move to another server, disconnect, or open a new session. */

import type { ActionResult } from '../base/action-result.ts';
import { at, lengthOf } from '../base/deque.ts';
import { peek } from '../base/parts.ts';
import { threadId } from '../base/step.ts';
import { clientRefAt } from '../ensemble/memory.ts';
import { isLinkIntact } from '../kernel/network-faults.ts';
import { threadRef } from '../kernel/node-index.ts';
import { isUp } from '../kernel/node.ts';
import type { ThreadPart } from '../kernel/thread-state.ts';
import { postItem } from '../kernel/thread.ts';
import type { World } from '../kernel/world.ts';
import type { ClientState } from '../zookeeper/client/client-state.ts';
import type { ClientItem } from '../zookeeper/client/items.ts';
import { predictResult } from '../zookeeper/client/predict-result.ts';
import { SEND_THREAD } from '../zookeeper/client/thread-kinds.ts';

/**
 * Puts the command into the mailbox of the client's SendThread. Returns 'not-running' for a process that has just
 * started and has no such thread yet.
 */
export function sendClientCommand(world: World, node: number, item: ClientItem): ActionResult {
  const mailbox = threadId(SEND_THREAD, 0);
  const thread = threadRef(world, node, mailbox);
  if (!isUp(world, node) || thread === null) return 'not-running';

  const client = peek(world.parts, clientRefAt(world, node));
  const result =
    repeatsLastCommand(peek(world.parts, thread), item) || isMoveToCurrentServer(world, client, item)
      ? 'already'
      : predictResult(client, item);

  if (result === 'done') postItem(world, node, mailbox, item);
  return result;
}

/** Whether `item` repeats the newest command in the client's mailbox. Two submitted calls never count as equal. */
function repeatsLastCommand({ mailbox }: Readonly<ThreadPart>, item: ClientItem): boolean {
  const last = lengthOf(mailbox) === 0 ? null : at(mailbox, lengthOf(mailbox) - 1).item;
  return (
    last?.type === item.type &&
    (item.type === 'move' ? 'server' in last && last.server === item.server : item.type !== 'submit')
  );
}

/**
 * Whether the command is a move to the server that the client already uses. The connection must be intact at both ends
 * and not blocked.
 */
function isMoveToCurrentServer(
  world: World,
  { phase, server, link }: Readonly<ClientState>,
  item: ClientItem,
): boolean {
  return (
    item.type === 'move' &&
    phase === 'ESTABLISHED' &&
    server === item.server &&
    link !== null &&
    isLinkIntact(world, link)
  );
}
