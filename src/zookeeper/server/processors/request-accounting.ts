/**
 * Counts requests in process: those of this server's own clients (ZooKeeperServer.requestsInProcess), and the
 * unanswered ones of each connection (ServerCnxn.outstandingCount). Above a limit, the server stops reading from a
 * connection until it has fewer (THR-01, THR-02).
 */

import { own, peek } from '../../../base/parts.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { countAnswered, countCreated } from '../admin/server-stats.ts';
import { connectionAt, ownConnection, readerOf, sendTo, slotOf } from '../connections.ts';
import type { ServerContext } from '../context.ts';
import type { Operation, ServerPacket } from '../protocol.ts';
import { chainOf, RECEIVE, type Connection, type ConnectionId, type RequestProcessors } from '../thread-state.ts';
import { isQuorumRequest, NO_CONNECTION, type ServerRequest } from './request.ts';

/**
 * ServerCnxn.incrOutstandingAndCheckThrottle. Requests with an xid up to 0 do not count: sessions, pings, auth and
 * watch resets.
 */
export function countOutstanding(ctx: ServerContext, id: ConnectionId, xid: number): void {
  if (xid <= 0) return;
  const connection = ownConnection(ctx, id);
  connection.outstandingCount++;
  if (shouldThrottle(ctx, connection)) connection.throttled = true;
}

/** NIOServerCnxn.sendResponse: sends a reply, and resumes reading if few enough requests remain unanswered. */
export function sendResponse(
  ctx: ServerContext,
  id: ConnectionId,
  packet: Extract<ServerPacket, { type: 'REPLY' }>,
): void {
  sendTo(ctx, id, packet);
  countReplied(ctx, id, packet.xid);
}

/** ServerCnxn.decrOutstandingAndCheckThrottle. The reply's xid decides whether it counts; that of a ping does not. */
function countReplied(ctx: ServerContext, id: ConnectionId, xid: number): void {
  if (xid <= 0 || connectionAt(ctx, id) === null) return;
  const connection = ownConnection(ctx, id);
  connection.outstandingCount--;
  if (!connection.throttled || shouldThrottle(ctx, connection)) return;

  connection.throttled = false;
  ctx.effects.push({ type: 'enqueue', to: readerOf(id), item: RECEIVE }); // ServerCnxn.enableRecv
}

function shouldThrottle(ctx: ServerContext, { role, outstandingCount }: Readonly<Connection>): boolean {
  const chain = chainOf(peek(ctx.parts, ctx.refs.processors), role);
  if (chain === null || outstandingCount <= 0) return false;
  return globalOutstandingLimit(ctx, chain) < Math.max(chain.requestsInProcess, chain.inflight);
}

/** Limit of requests in process. On leaders and followers it is divided by the number of other voters (THR-01). */
function globalOutstandingLimit(ctx: ServerContext, { role }: Readonly<RequestProcessors>): number {
  const { globalOutstandingLimit: limit, servers } = ctx.config;
  if (role !== 'leader' && role !== 'follower') return limit;

  let voters = 0;
  for (const { learnerType } of servers) if (learnerType === 'PARTICIPANT') voters++;
  return voters > 2 ? Math.floor(limit / (voters - 1)) : limit;
}

/** ZooKeeperServer.incInProcess: counts a request that has been passed to the first processor. */
export function beginRequest(ctx: ServerContext, incarnation: number, request: ServerRequest, createdMs: number): void {
  const chain = chainOf(own(ctx.parts, ctx.refs.processors), incarnation);
  if (chain !== null) chain.requestsInProcess++;
  countCreated(ctx.parts, ctx.refs.stats, slotOf(request.connection), request.cxid, createdMs);
}

/** ZooKeeperServer.decInProcess: counts a request that has ended, even if its connection is closed by then. */
export function endRequest(ctx: ServerContext, chain: RequestProcessors, request: ServerRequest): void {
  if (request.connection === NO_CONNECTION) return;
  chain.requestsInProcess--;
  if (chain.held !== null) ctx.effects.push({ type: 'signal', condition: throttleCondition(chain.incarnation) }); // RequestThrottler.throttleWake
}

export function throttleCondition(incarnation: number): string {
  return `request-throttler/${incarnation}`;
}

/** FinalRequestProcessor.updateStats: updates the statistics of the server and of the connection. */
export function updateStats(ctx: ServerContext, request: ServerRequest, lastOperation: string): void {
  const zxid: Zxid = peek(ctx.parts, ctx.refs.database).lastProcessedZxid;
  const nowMs = Math.floor(ctx.now / 1000);
  const answered = { cxid: request.cxid, zxid, operation: lastOperation, isUpdate: isQuorumRequest(request), nowMs };
  countAnswered(ctx.parts, ctx.refs.stats, slotOf(request.connection), answered);
}

/** Operation name that `cons` shows (ADM-16); `NA` if the request failed, either early or as an error transaction. */
export function lastOperationOf({ operation, exception }: ServerRequest, failedTxn: boolean): string {
  return exception !== 'OK' || failedTxn ? 'NA' : OPERATION_CODES[operation.op];
}

const OPERATION_CODES: Readonly<Record<Operation['op'], string>> = {
  ping: 'PING',
  createSession: 'SESS',
  closeSession: 'CLOS',
  create: 'CREA',
  create2: 'CREA',
  createTTL: 'CREA',
  createContainer: 'CREA',
  delete: 'DELE',
  deleteContainer: 'DELE',
  setData: 'SETD',
  setACL: 'SETA',
  reconfig: 'RECO',
  multi: 'MULT',
  multiRead: 'MLTR',
  exists: 'EXIS',
  getData: 'GETD',
  getACL: 'GETA',
  getChildren: 'GETC',
  getChildren2: 'GETC',
  getAllChildrenNumber: 'GETACN',
  getEphemerals: 'GETE',
  sync: 'SYNC',
  check: 'CHEC',
  checkWatches: 'CHKW',
  removeWatches: 'REMW',
  setWatches: 'SETW',
  setWatches2: 'STW2',
  addWatch: 'ADDW',
  whoAmI: 'HOMI',
  auth: 'NA',
  sasl: 'NA',
  undecodable: 'NA',
  unknown: 'NA',
};
