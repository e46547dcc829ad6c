/**
 * Read-only server (SESS-37). With readonlymode.enabled, a server that has long looked for a leader answers reads of
 * clients that allow this. It stops when the election ends, whatever the result.
 */

import { own, peek } from '../../base/parts.ts';
import { threadId, type Item } from '../../base/step.ts';
import { noZxid } from '../../base/zxid.ts';
import type { ZabContext } from './context.ts';
import { READ_ONLY } from './thread-kinds.ts';

/** Shortest time without a leader after which the read-only server starts, in virtual microseconds. */
const GRACE_MIN_US = 2_000_000;

/**
 * Prepares the read-only server at the start of an election. It counts as a role of its own, so that its threads differ
 * from those of the next role.
 */
export function awaitReadOnly(ctx: ZabContext): void {
  if (!ctx.config.readOnlyModeEnabled) return;
  endReadOnly(ctx);
  if (peek(ctx.parts, ctx.refs.database).lastServedZxid === noZxid) rememberServedZxid(ctx);
  const peer = own(ctx.parts, ctx.refs.peer);
  peer.incarnation += 1;
  ctx.effects.push({ type: 'start', thread: threadId(READ_ONLY, peer.incarnation), item: { type: 'wait' } });
}

/** Call it while the tree has only committed transactions. */
export function rememberServedZxid(ctx: ZabContext): void {
  if (!ctx.config.readOnlyModeEnabled) return;
  const database = own(ctx.parts, ctx.refs.database);
  database.lastServedZxid = database.lastProcessedZxid;
}

export function stepReadOnly(ctx: ZabContext, input: Item): void {
  if (input.type === 'wait') {
    ctx.thread.blockedOn = { on: 'sleep', until: ctx.now + Math.max(GRACE_MIN_US, ctx.config.tickUs) };
    return;
  }

  ctx.thread.ending = true;
  const { state, incarnation, stopping } = peek(ctx.parts, ctx.refs.peer);
  if (input.type !== 'timeout' || state !== 'LOOKING' || incarnation !== ctx.thread.incarnation || stopping) return;

  own(ctx.parts, ctx.refs.peer).readOnly = true;
  ctx.app.startProcessors(ctx, 'read-only');
  ctx.app.publish(ctx);
  ctx.note({ type: 'read-only', serving: true });
}

/** Stops the read-only server at the end of the election. Its clients must connect again. */
export function endReadOnly(ctx: ZabContext): void {
  if (!peek(ctx.parts, ctx.refs.peer).readOnly) return;
  own(ctx.parts, ctx.refs.peer).readOnly = false;
  ctx.app.unpublish(ctx);
  ctx.app.closeClients(ctx);
  ctx.app.stopProcessors(ctx);
  ctx.note({ type: 'read-only', serving: false });
}
