/**
 * QuorumCnxManager.SendWorker: writes the messages of one server's send queue. Workers of several generations may share
 * that queue. A worker whose socket is closed can therefore still take a message, which then survives only in
 * lastMessageSent.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { ZabContext } from './context.ts';
import { electionInputOf } from './election-item.ts';
import type { CnxWorker } from './election-state.ts';
import { finishWorker, queueFor, removeSender, runningWorker, sendQueueOf } from './quorum-cnx-manager.ts';

export function stepSendWorker(ctx: ZabContext, item: Item): void {
  const input = electionInputOf(item);
  switch (input.type) {
    case 'run':
      resendLastMessage(ctx);
      return;
    case 'interrupted':
    case 'timeout':
      if (worker(ctx) === null) leave(ctx);
      else poll(ctx);
      return;
    case 'signalled':
      poll(ctx);
      return;
    case 'failed':
      if (worker(ctx) !== null) ctx.note({ type: 'election-connection', peer: ctx.thread.key, how: 'lost' });
      leave(ctx);
      return;
    case 'remove-sender':
      removeSender(ctx, input.sid, input.generation);
      ctx.thread.ending = true;
      return;
    default:
      assert(false, `a SendWorker got ${input.type}`);
  }
}

function worker(ctx: ZabContext): CnxWorker | null {
  return runningWorker(peek(ctx.parts, ctx.refs.cnx), ctx.thread.key, ctx.thread.incarnation);
}

/**
 * Repeats the last message on a new connection, because the old one may have lost it (CNX-10). If a newer message is
 * waiting, that one is sent instead.
 */
function resendLastMessage(ctx: ZabContext): void {
  const running = worker(ctx);
  if (running === null) {
    leave(ctx);
    return;
  }

  const queue = queueFor(own(ctx.parts, ctx.refs.cnx), ctx.thread.key);
  if (queue.message !== null || queue.lastSent === null) {
    poll(ctx);
    return;
  }

  ctx.note({ type: 'last-message-resent', peer: ctx.thread.key });
  ctx.effects.push({ type: 'send', link: running.link, packet: queue.lastSent });
  waitForMessage(ctx);
}

/**
 * Sends the waiting message, if any. ZooKeeper polls each second (CNX-12), which has no visible effect and is left out.
 * A worker woken during its poll takes the message even if it is no longer running, because it does not check that
 * again.
 */
function poll(ctx: ZabContext): void {
  const queue = queueFor(own(ctx.parts, ctx.refs.cnx), ctx.thread.key);
  const running = worker(ctx);
  if (queue.message !== null) {
    // CNX-11: lastMessageSent is set before the message is written.
    queue.lastSent = queue.message;
    queue.message = null;
    if (running !== null) ctx.effects.push({ type: 'send', link: running.link, packet: queue.lastSent });
  }
  if (running === null) leave(ctx);
  else waitForMessage(ctx);
}

function waitForMessage(ctx: ZabContext): void {
  ctx.thread.blockedOn = { on: 'condition', condition: sendQueueOf(ctx.thread.key), deadline: null };
}

/** Ends this thread, its RecvWorker and their connection (CNX-13). The send queue remains. */
function leave(ctx: ZabContext): void {
  if (!finishWorker(ctx, ctx.thread.key, ctx.thread.incarnation)) ctx.thread.ending = true;
}
