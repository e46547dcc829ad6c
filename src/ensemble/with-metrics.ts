/**
 * Wraps a server's program so that it collects metrics. Runs without metrics skip the wrapper, so they have no
 * overhead.
 */

import { lengthOf } from '../base/deque.ts';
import type { Context, Item, ThreadControl } from '../base/step.ts';
import type { ThreadPart } from '../kernel/thread-state.ts';
import { beginMetrics, meterInput, meterNote } from '../zookeeper/server/admin/meter.ts';
import type { ServerContext } from '../zookeeper/server/context.ts';
import type { ServerProgram } from './server-program.ts';

export function withMetrics(program: ServerProgram): ServerProgram {
  return {
    ...program,
    context: (base, memory) => withMeter(program.context(base, memory)),
    boot: (ctx) => {
      program.boot(ctx);
      beginMetrics(ctx as ServerContext);
    },
    step: (ctx, input) => {
      meterInput(ctx as ServerContext, input, mailboxLength(ctx.thread));
      program.step(ctx, input);
    },
  };
}

function withMeter(ctx: Context): Context {
  const say = ctx.note.bind(ctx);
  const note = (item: Item): void => {
    meterNote(ctx as ServerContext, item as Parameters<typeof meterNote>[1]);
    say(item);
  };
  return Object.assign(ctx, { note });
}

/** Number of items in the thread's mailbox. The cast is safe: the kernel passes the whole ThreadPart to each step. */
function mailboxLength(thread: ThreadControl): number {
  return lengthOf((thread as ThreadPart).mailbox);
}
