/**
 * FinalRequestProcessor: applies a committed transaction, queues its watch events on their connections, and then
 * replies (WATCH-28, WATCH-29). It runs on the CommitProcessor's threads. Each queued packet and each operation of a
 * multi takes one event.
 */

import { assert, unreachable } from '../../../base/assert.ts';
import { own, peek } from '../../../base/parts.ts';
import { threadId, type Item } from '../../../base/step.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { toBeAppliedDone } from '../../zab/broadcast.ts';
import { addCommittedProposal } from '../../zab/database.ts';
import { configIn, currentConfig } from '../../zab/quorum-config.ts';
import type { Txn } from '../../zab/txn.ts';
import { logDigest } from '../admin/server-stats.ts';
import { finishSessionInit } from '../connect-request.ts';
import { closeAfterSending, closeConnection, connectionAt, connectionOfSession, sendTo } from '../connections.ts';
import type { ServerContext } from '../context.ts';
import { PING_XID, type ErrorCode, type Operation, type Result } from '../protocol.ts';
import { commitSession, forgetSession } from '../session-tracker.ts';
import { WATCH_EVENTS } from '../thread-kinds.ts';
import { isInCharge, type RequestProcessors, type StartItem } from '../thread-state.ts';
import { applySteps, applyTxnStep, NOTHING_APPLIED, type ApplyOutcome } from '../tree/process-txn.ts';
import { bodyOf } from '../tree/txn-body.ts';
import type { WatchDelivery } from '../watch-manager.ts';
import { addPersistentWatch, checkWatches, removeWatches, resetWatches } from '../watch-operations.ts';
import { readableMissedEvents } from '../watch-permission.ts';
import { forgetOutstanding } from './prep-request.ts';
import { readOperation, registerReadWatch, type ReadOutcome } from './read-operations.ts';
import { endRequest, lastOperationOf, sendResponse, updateStats } from './request-accounting.ts';
import { NO_CONNECTION, type ServerRequest } from './request.ts';

/** Result of a transaction or a read, before its events and the reply are sent. */
interface FinalResult {
  readonly request: ServerRequest | null;
  readonly txn: Txn | null;
  readonly error: ErrorCode;
  readonly result: Result | null;
  readonly events: readonly WatchDelivery[];
}

/** Point at which the processor continues in the thread's next event. */
export interface FinalItem extends Item {
  readonly type: 'final';
  readonly next: Next;
}

type Next =
  /** Applies operation `step` of the transaction. */
  | {
      readonly stage: 'apply';
      readonly request: ServerRequest | null;
      readonly txn: Txn;
      readonly step: number;
      readonly outcome: ApplyOutcome;
    }
  /** Sends watch event number `at`, or the reply if there are no more events. */
  | { readonly stage: 'deliver'; readonly answer: FinalResult; readonly at: number }
  | { readonly stage: 'to-be-applied'; readonly zxid: Zxid }
  | { readonly stage: 'register-watch'; readonly request: ServerRequest; readonly outcome: ReadOutcome };

/** Narrows a generic item, which the Zab layer has handed back, to a FinalItem. */
export function finalItemOf(item: Item): FinalItem {
  assert(isFinalItem(item), () => `the FinalRequestProcessor got ${item.type}`);
  return item;
}

function isFinalItem(item: Item): item is FinalItem {
  return item.type === 'final';
}

/**
 * Processes one request of a standalone server. Requests run in order on its log thread, writes after their fsync
 * (PIPE-05).
 */
export function processInOrder(
  ctx: ServerContext,
  chain: RequestProcessors,
  request: ServerRequest,
  txn: Txn | null,
): void {
  if (txn !== null) {
    processWrite(ctx, chain, request, txn);
    return;
  }
  const rest = processRead(ctx, chain, request);
  if (rest !== null) ctx.effects.push({ type: 'continue', item: rest });
}

export function stepFinal(ctx: ServerContext, chain: RequestProcessors, { next }: FinalItem): void {
  switch (next.stage) {
    case 'apply':
      return apply(ctx, chain, next.request, next.txn, next.step, next.outcome);
    case 'deliver':
      return deliver(ctx, chain, next.answer, next.at);
    case 'to-be-applied':
      return toBeAppliedDone(ctx, next.zxid);
    case 'register-watch': {
      const { request, outcome } = next;
      if (connectionAt(ctx, request.connection) === null || request.operation.op === 'createSession') return;
      return registerReadWatch(ctx, request.operation, outcome, request.connection, request.session);
    }
    default:
      unreachable(next);
  }
}

/** Processes a committed transaction. `request` is null if another server received the request. */
export function processWrite(
  ctx: ServerContext,
  chain: RequestProcessors,
  request: ServerRequest | null,
  txn: Txn,
): void {
  if (
    ctx.decide.server.leaderAppliesAt === 'proposal' &&
    txn.zxid <= peek(ctx.parts, ctx.refs.database).lastProcessedZxid
  ) {
    // With the bug leader-applies-on-propose, the transaction is already applied, so its commit only removes it from
    // toBeApplied.
    if (chain.role === 'leader' && !isEarly(ctx, txn)) continueWith(ctx, { stage: 'to-be-applied', zxid: txn.zxid });
    return;
  }
  apply(ctx, chain, request, txn, 0, NOTHING_APPLIED);
}

function apply(
  ctx: ServerContext,
  chain: RequestProcessors,
  request: ServerRequest | null,
  txn: Txn,
  step: number,
  soFar: ApplyOutcome,
): void {
  const outcome = applyTxnStep(ctx, txn, step, soFar, request !== null && request.connection !== NO_CONNECTION);
  if (step + 1 < applySteps(ctx, txn)) {
    continueWith(ctx, { stage: 'apply', request, txn, step: step + 1, outcome });
    return;
  }

  ctx.note({ type: 'delivered', zxid: txn.zxid, txn, via: 'commit' });
  if (ctx.config.reconfigEnabled && configIn(txn) !== null) {
    ctx.note({ type: 'reconfig-applied', zxid: txn.zxid, version: currentConfig(ctx).version });
  }

  logDigest(ctx.parts, ctx.refs.stats, txn.zxid, peek(ctx.parts, ctx.refs.tree).digest);
  if (!addCommittedProposal(ctx, txn)) {
    failCriticalThread(ctx);
    return;
  }

  if (isInCharge(chain.role)) forgetOutstanding(ctx, txn.zxid);
  const body = bodyOf(txn);
  if (body.type === 'closeSession') forgetSession(ctx, chain.incarnation, txn.session);
  else if (body.type === 'createSession' && ctx.config.localSessionsEnabled) {
    commitSession(ctx, chain.incarnation, txn.session, body.timeoutMs);
  }

  // Nothing is sent if the request came from another server's client and no watch fired.
  if (request !== null || outcome !== NOTHING_APPLIED) {
    const { result, events } = outcome;
    // The server that received the request knows the exact reason for the leader's refusal (SESS-29).
    const error =
      body.type === 'error' && request !== null && request.exception !== 'OK' ? request.exception : outcome.error;
    deliver(ctx, chain, { request, txn, error, result, events }, 0);
  }

  if (chain.role === 'leader' && !isEarly(ctx, txn)) continueWith(ctx, { stage: 'to-be-applied', zxid: txn.zxid });
}

/**
 * Whether the bug leader-applies-on-propose is applying the transaction before its commit, so it isn't in toBeApplied
 * yet.
 */
function isEarly(ctx: ServerContext, txn: Txn): boolean {
  return (
    ctx.decide.server.leaderAppliesAt === 'proposal' &&
    peek(ctx.parts, ctx.refs.leader).toBeApplied[0]?.zxid !== txn.zxid
  );
}

/** Answers a sync of this server's own client. There is nothing to apply (SYNCOP-03). */
export function processSync(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  deliver(ctx, chain, { request, txn: null, error: 'OK', result: syncResult(request), events: [] }, 0);
}

/** The reply repeats the requested path (SYNCOP-07). */
function syncResult({ operation }: ServerRequest): Result {
  return { op: 'sync', path: operation.op === 'sync' ? operation.path : null };
}

/**
 * Answers a read on a worker, or refuses it if PrepRequestProcessor found its session invalid (SESS-28). With the bug
 * watch-after-read, returns the watch registration to run once writes may resume; otherwise null.
 */
export function processRead(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): FinalItem | null {
  const { operation, exception, isLocal } = request;
  if (isLocal === true && operation.op === 'closeSession') closeLocalSession(ctx, chain, request);
  if (connectionAt(ctx, request.connection) === null) {
    endRequest(ctx, chain, request);
    return null;
  }

  if (exception !== 'OK') {
    deliver(ctx, chain, { request, txn: null, error: exception, result: null, events: [] }, 0);
    return null;
  }

  switch (operation.op) {
    case 'sync': // at the leader, a sync is answered like a read (SYNCOP-05)
      processSync(ctx, chain, request);
      break;
    case 'ping':
      deliver(ctx, chain, { request, txn: null, error: 'OK', result: { op: 'ping' }, events: [] }, 0);
      break;
    case 'setWatches':
    case 'setWatches2': {
      const events = readableMissedEvents(ctx, resetWatches(ctx, operation, request));
      deliver(ctx, chain, { request, txn: null, error: 'OK', result: { op: operation.op }, events }, 0);
      break;
    }
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches': {
      const error = processWatches(ctx, operation, request);
      const result: Result | null = error === 'OK' ? { op: operation.op } : null;
      deliver(ctx, chain, { request, txn: null, error, result, events: [] }, 0);
      break;
    }
    case 'createSession': // a local session needs no transaction (SESS-30)
      deliver(ctx, chain, { request, txn: null, error: 'OK', result: null, events: [] }, 0);
      break;
    case 'closeSession':
      deliver(ctx, chain, { request, txn: null, error: 'OK', result: { op: 'closeSession' }, events: [] }, 0);
      break;
    default: {
      const outcome = readOperation(ctx, request);
      deliver(ctx, chain, { request, txn: null, error: outcome.error, result: outcome.result, events: [] }, 0);
      return ctx.decide.server.watchRegisteredWithRead
        ? null
        : { type: 'final', next: { stage: 'register-watch', request, outcome } };
    }
  }

  return null;
}

/** Ends a local session. Its watches end with its connection, and it owns no ephemeral nodes. */
function closeLocalSession(ctx: ServerContext, chain: RequestProcessors, { session, connection }: ServerRequest): void {
  ctx.note({ type: 'local-session', session, what: 'closed' });
  forgetSession(ctx, chain.incarnation, session);
  if (connection === NO_CONNECTION) closeHolder(ctx, session);
}

type WatchesRequest = Extract<Operation, { readonly op: 'addWatch' | 'checkWatches' | 'removeWatches' }>;

function processWatches(ctx: ServerContext, operation: WatchesRequest, request: ServerRequest): ErrorCode {
  switch (operation.op) {
    case 'addWatch':
      return addPersistentWatch(ctx, operation, request);
    case 'checkWatches':
      return checkWatches(ctx, operation, request);
    case 'removeWatches':
      return removeWatches(ctx, operation, request);
    default:
      return unreachable(operation);
  }
}

/** Sends one watch event, or finishes the request after the last one. */
function deliver(ctx: ServerContext, chain: RequestProcessors, answer: FinalResult, at: number): void {
  const event = answer.events[at];
  if (event === undefined) {
    finish(ctx, chain, answer);
    return;
  }
  sendEvent(ctx, event, answer.txn === null ? -1 : answer.txn.zxid);
  continueWith(ctx, { stage: 'deliver', answer, at: at + 1 });
}

/**
 * Sends a watch event. Its header has the zxid of its transaction (WATCH-22; ZOOKEEPER-4655), or -1 if setWatches
 * created it.
 */
export function sendEvent(ctx: ServerContext, delivery: WatchDelivery, ofTxn: Zxid): void {
  const zxid = ctx.decide.server.eventCarriesZxid ? ofTxn : -1;
  if (ctx.decide.server.queuesEventsWithReplies) {
    queueEvent(ctx, delivery, zxid);
    return;
  }
  const item: WatchEventItem = { type: 'watch-event', delivery, zxid };
  ctx.effects.push({ type: 'enqueue', to: threadId(WATCH_EVENTS, 0), item });
}

export type WatchEventsInput = StartItem | WatchEventItem;

interface WatchEventItem extends Item {
  readonly type: 'watch-event';
  readonly delivery: WatchDelivery;
  readonly zxid: Zxid;
}

function queueEvent(ctx: ServerContext, { connection: id, event, path }: WatchDelivery, zxid: Zxid): void {
  const connection = connectionAt(ctx, id);
  if (connection === null) return;
  ctx.note({ type: 'watch-fired', session: connection.session, event, path, zxid });
  sendTo(ctx, id, { type: 'EVENT', zxid, event, path });
}

/** Thread for the bug event-after-reply: it queues watch events separately, so replies can overtake them. */
export function stepWatchEvents(ctx: ServerContext, input: WatchEventsInput): void {
  if (input.type === 'start') return;
  queueEvent(ctx, input.delivery, input.zxid);
}

function finish(ctx: ServerContext, chain: RequestProcessors, answer: FinalResult): void {
  const { request, txn } = answer;
  if (request === null || request.connection === NO_CONNECTION) {
    if (txn?.body.type === 'closeSession') closeHolder(ctx, txn.session);
    return;
  }

  endRequest(ctx, chain, request);
  const connection = connectionAt(ctx, request.connection);
  if (connection === null) return;

  if (closesAsMoved(ctx, answer)) {
    closeAfterSending(ctx, request.connection); // a moved session gets no answer (SESS-26)
    return;
  }

  updateStats(ctx, request, lastOperationOf(request, txn?.body.type === 'error'));
  if (request.operation.op === 'createSession') {
    // A client may send createSession within its session, and gets the same answer again (SESS-44).
    finishSessionInit(ctx, request.connection, true, connection.stage === 'established' ? 'reattached' : 'created');
    return;
  }

  if (request.operation.op === 'check' && answer.error === 'OK') return; // a successful check outside a multi gets no answer (PIPE-08)
  reply(ctx, chain, request, answer);
  if (request.operation.op === 'closeSession') closeAfterSending(ctx, request.connection);
}

/** Closes the connection of a session that another server closed or that has expired (SESS-24). */
function closeHolder(ctx: ServerContext, session: string): void {
  const connection = connectionOfSession(ctx, session);
  if (connection !== null) closeConnection(ctx, connection.id, 'session-closed');
}

function closesAsMoved(ctx: ServerContext, { error, result }: FinalResult): boolean {
  if (error === 'SESSIONMOVED') return true;
  if (result?.op !== 'multi') return false;
  return result.results.some((sub) => sub.error === 'SESSIONMOVED') && ctx.decide.server.movedMultiClosesConnection;
}

function reply(
  ctx: ServerContext,
  chain: RequestProcessors,
  request: ServerRequest,
  { txn, error, result }: FinalResult,
): void {
  const { operation, session } = request;
  if (operation.op === 'createSession') return;

  const xid = operation.op === 'ping' ? PING_XID : request.cxid;
  const zxid = headerZxid(ctx, chain, txn);
  ctx.note({ type: 'replied', session, xid, zxid, txnZxid: txn === null ? -1 : txn.zxid, operation, error, result });
  sendResponse(ctx, request.connection, { type: 'REPLY', xid, zxid, error, result });
}

/** Zxid of a reply header: the last processed one (ID-04). With ZOOKEEPER-1412 it is that of the request. */
function headerZxid(ctx: ServerContext, chain: RequestProcessors, txn: Txn | null): Zxid {
  if (ctx.decide.server.replyZxid === 'last-processed') return peek(ctx.parts, ctx.refs.database).lastProcessedZxid;
  return txn === null ? chain.hzxid : txn.zxid;
}

function continueWith(ctx: ServerContext, next: Next): void {
  const item: FinalItem = { type: 'final', next };
  ctx.effects.push({ type: 'continue', item });
}

/**
 * ZooKeeperCriticalThread: marks the server object as failed, which ends its role (LOGT-08, LIVE-18). A later role has
 * its own object.
 */
export function failCriticalThread(ctx: ServerContext): void {
  if (peek(ctx.parts, ctx.refs.peer).incarnation === ctx.thread.incarnation) {
    own(ctx.parts, ctx.refs.peer).failed = true;
  }
  ctx.thread.ending = true;
}
