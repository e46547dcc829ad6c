/**
 * Functions by which other threads start, feed and stop a SyncRequestProcessor. Its own code is in
 * sync-request-processor.ts.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import { threadId, type Effect, type Item, type ThreadId } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ZabContext } from './context.ts';
import type { SyncInstance } from './learner-state.ts';
import { QUORUM_PEER, SYNC } from './thread-kinds.ts';
import type { OpaqueRequest, Txn } from './txn.ts';

/** Items in the queue of a SyncThread. */
export type SyncItem =
  | { readonly type: 'start-sync' }
  | { readonly type: 'log'; readonly zxid: Zxid; readonly txn: Txn }
  /** Request on a standalone server, where even reads pass through the SyncThread. `txn` is null for a read. */
  | { readonly type: 'process'; readonly zxid: Zxid; readonly request: OpaqueRequest; readonly txn: Txn | null }
  | { readonly type: 'request-of-death' };

/** Incarnation of the role that the running thread belongs to. The QuorumPeer thread belongs to the current one. */
function ownIncarnation(ctx: ZabContext): number {
  return ctx.thread.kind === QUORUM_PEER ? peek(ctx.parts, ctx.refs.peer).incarnation : ctx.thread.incarnation;
}

/**
 * Starts the SyncThread of the role just taken. A follower's instance always acknowledges on its present connection,
 * even after the role has ended.
 */
export function startSyncThread(ctx: ZabContext): void {
  const { state, incarnation } = peek(ctx.parts, ctx.refs.peer);
  assert(syncInstance(ctx, incarnation) === null, 'a role starts two SyncThreads');
  const led = ctx.config.standalone ? 'standalone' : 'leader';
  const role = state === 'LEADING' ? led : peek(ctx.parts, ctx.refs.learner).role;
  const link = role === 'follower' ? peek(ctx.parts, ctx.refs.learner).link : null;
  const instance: SyncInstance = {
    incarnation,
    role,
    link,
    toFlush: [],
    batch: [],
    flushing: -1,
    flushed: 0,
    dying: false,
    randRoll: 0,
    snapping: false,
    snapshots: 0,
  };

  own(ctx.parts, ctx.refs.sync).instances.push(instance);
  const item: SyncItem = { type: 'start-sync' };
  ctx.effects.push({ type: 'start', thread: threadId(SYNC, incarnation), item });
}

/** SyncRequestProcessor.processRequest, for the caller's own role. */
export function logEffect(ctx: ZabContext, txn: Txn): Effect {
  const item: SyncItem = { type: 'log', zxid: txn.zxid, txn };
  return { type: 'enqueue', to: threadId(SYNC, ownIncarnation(ctx)), item };
}

/** SyncRequestProcessor.processRequest on a standalone server: queues the request itself along with its transaction. */
export function processEffect(ctx: ZabContext, request: OpaqueRequest, txn: Txn | null): Effect {
  const item: SyncItem = { type: 'process', zxid: txn === null ? -1 : txn.zxid, request, txn };
  return { type: 'enqueue', to: threadId(SYNC, ownIncarnation(ctx)), item };
}

/** Returns the instance of a role, for reading only; null if it has ended. */
export function syncInstance(ctx: ZabContext, incarnation: number): Readonly<SyncInstance> | null {
  for (const instance of peek(ctx.parts, ctx.refs.sync).instances) {
    if (instance.incarnation === incarnation) return instance;
  }
  return null;
}

/** Returns the instance of the running thread's role, for writing; null if it has ended. */
export function ownSyncInstance(ctx: ZabContext): SyncInstance | null {
  for (const instance of own(ctx.parts, ctx.refs.sync).instances) {
    if (instance.incarnation === ctx.thread.incarnation) return instance;
  }
  return null;
}

/**
 * SyncRequestProcessor.shutdown. The queue is still logged (LIVE-15). Returns the thread to wait for; null if it has
 * ended.
 */
export function pushSyncShutdown(ctx: ZabContext): ThreadId | null {
  const incarnation = ownIncarnation(ctx);
  if (syncInstance(ctx, incarnation) === null) return null;

  const thread = threadId(SYNC, incarnation);
  const item: SyncItem & Item = { type: 'request-of-death' };
  ctx.effects.push({ type: 'enqueue', to: thread, item });
  return thread;
}
