/**
 * ReadOnlyRequestProcessor and the stages behind it in one thread (PIPE-06). It answers reads, and refuses other
 * requests with NOTREADONLY.
 */

import { peek } from '../../../base/parts.ts';
import { finishSessionInit } from '../connect-request.ts';
import type { ServerContext } from '../context.ts';
import { putSession, removeSession } from '../session-table.ts';
import type { RequestProcessors } from '../thread-state.ts';
import { changesZnodes } from '../tree/txn-body.ts';
import { processRead } from './final-request-processor.ts';
import { endRequest, sendResponse } from './request-accounting.ts';
import { isQuorumRequest, type ServerRequest } from './request.ts';

const SESSION_OPERATIONS: readonly string[] = ['createSession', 'closeSession', 'ping'];

export function processReadOnly(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  const { op } = request.operation;
  if (!isQuorumRequest(request) && op !== 'sync') {
    if (
      !SESSION_OPERATIONS.includes(op) &&
      mayHaveUncommittedWrite(ctx) &&
      ctx.decide.server.readOnlyHidesUncommitted
    ) {
      return refuse(ctx, chain, request);
    }
    const rest = processRead(ctx, chain, request);
    if (rest !== null) ctx.effects.push({ type: 'continue', item: rest });
  } else if (
    (op === 'createSession' || op === 'closeSession') &&
    ctx.decide.server.readOnlySessions === 'in-database'
  ) {
    changeOwnTable(ctx, chain, request);
  } else {
    refuse(ctx, chain, request);
  }
}

function mayHaveUncommittedWrite(ctx: ServerContext): boolean {
  const { lastProcessedZxid, lastServedZxid, committedLog } = peek(ctx.parts, ctx.refs.database);
  if (lastProcessedZxid <= lastServedZxid) return false;
  // Transactions from before the start of this list came in a snapshot, so they can't be examined.
  const isListed = (committedLog[0]?.zxid ?? Infinity) <= lastServedZxid + 1;
  return !isListed || committedLog.some((txn) => txn.zxid > lastServedZxid && changesZnodes(txn));
}

function refuse(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  endRequest(ctx, chain, request);
  const zxid = peek(ctx.parts, ctx.refs.database).lastProcessedZxid;
  sendResponse(ctx, request.connection, { type: 'REPLY', xid: request.cxid, zxid, error: 'NOTREADONLY', result: null });
}

/** ZOOKEEPER-3863: adds or removes a session only in this server's copy of the replicated table. */
function changeOwnTable(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  const { operation, session, connection } = request;
  if (operation.op === 'createSession') {
    putSession(ctx.parts, ctx.refs.sessions, session, operation.timeoutMs);
    endRequest(ctx, chain, request);
    finishSessionInit(ctx, connection, true, 'created');
    return;
  }

  removeSession(ctx.parts, ctx.refs.sessions, session);
  const rest = processRead(ctx, chain, { ...request, isLocal: true });
  if (rest !== null) ctx.effects.push({ type: 'continue', item: rest });
}
