/**
 * The client library as a program on its own node. The scenario or application puts items into the mailbox of its
 * SendThread. note.ts defines the facts that it reports.
 *
 * Its threads are the SendThread, a ReadThread for each connection, and an EventThread if there is an application. All
 * of them share one memory.
 */

import { InternalError } from '../../base/assert.ts';
import { own, replace } from '../../base/parts.ts';
import { EVENT_THREAD_ID, openHandle, SEND_THREAD_ID } from './client-cnxn.ts';
import type { ClientContext } from './context.ts';
import type { ClientInput } from './items.ts';
import { stepReadThread } from './read-thread.ts';
import { stepReadWriteSearch } from './read-write-search.ts';
import { stepSendThread } from './send-thread.ts';
import { EVENT_THREAD, READ_THREAD, READ_WRITE_SEARCH, SEND_THREAD } from './thread-kinds.ts';
import { restartedWorkloads } from './workload.ts';

/** Starts the process with a new handle, which connects at once. */
export function bootClient(ctx: ClientContext): void {
  const handle = openHandle(ctx, 0);
  const { workloads, received } = own(ctx.parts, ctx.refs.client);
  handle.workloads = restartedWorkloads(workloads, ctx.now);
  handle.received = received;
  replace(ctx.parts, ctx.refs.client, handle);

  // The EventThread comes first, or it could miss the news of the first connection.
  if (ctx.app !== undefined) ctx.effects.push({ type: 'start', thread: EVENT_THREAD_ID, item: { type: 'run' } });
  ctx.effects.push({ type: 'start', thread: SEND_THREAD_ID, item: { type: 'wake' } });
}

export function stepClient(ctx: ClientContext, input: ClientInput): void {
  switch (ctx.thread.kind) {
    case SEND_THREAD:
      return stepSendThread(ctx, input);
    case READ_THREAD:
      return stepReadThread(ctx, input);
    case READ_WRITE_SEARCH:
      return stepReadWriteSearch(ctx, input);
    case EVENT_THREAD:
      return ctx.app?.step(ctx, input);
    default:
      throw new InternalError(`no client thread of kind ${ctx.thread.kind}`);
  }
}
