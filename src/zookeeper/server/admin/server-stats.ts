/**
 * ServerStats, and the statistics of each ServerCnxn. They are only for operators: the protocol never reads them, and
 * state keys ignore them. Each packet changes some of them, so every change takes constant time.
 */

import { copyDeque, lengthOf, makeDeque, push, shift, type Deque } from '../../../base/deque.ts';
import { makePartKind, own, peek, type Parts, type Ref } from '../../../base/parts.ts';
import { copyTable, makeTable, type Table } from '../../../base/table.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { add, copyServerMetrics, observe, resetServerMetrics, type ServerMetrics } from './server-metrics.ts';

/** AvgMinMaxCounter, in whole milliseconds. */
export interface Latency {
  total: number;
  count: number;
  /** Smallest value so far; Infinity before the first. */
  min: number;
  max: number;
}

/** BufferStats, in bytes; -1 before the first value. */
export interface BufferStats {
  last: number;
  min: number;
  max: number;
}

interface Created {
  readonly cxid: number;
  readonly ms: number;
}

/** Statistics of one ServerCnxn (ADM-15). */
export interface ConnectionStats {
  /** Time at which the connection was opened, in milliseconds; `est` in `cons`. */
  readonly establishedMs: number;
  packetsReceived: number;
  packetsSent: number;
  latency: Latency;
  lastOperation: string;
  lastCxid: number;
  lastZxid: Zxid;
  lastResponseMs: number;
  lastLatencyMs: number;
  /** Arrival times of the unanswered requests, oldest first. A connection's requests are answered in order (WIRE-10). */
  readonly created: Deque<Created>;
  /** Bucket in the expiry queue of connections, in virtual microseconds; 0 for none (SESS-34). */
  expiresAt: number;
}

export interface ServerStats {
  /** Statistics of open connections, indexed by slot. */
  connections: (ConnectionStats | null)[];
  /** cnxnExpiryQueue: number of connections in each bucket. An empty bucket remains until its time has passed (ADM-20). */
  buckets: Table<number>;
  /** Start of the current server object, in virtual milliseconds. Each role has a new one, whose counters start at 0. */
  startedMs: number;
  packetsReceived: number;
  packetsSent: number;
  latency: Latency;
  clientResponse: BufferStats;
  /** Leader.proposalStats: sizes of the proposals. */
  proposal: BufferStats;
  /** DataTree.digestLog: digests of the tree after some transactions, oldest first (DIG-07). */
  digests: readonly ZxidDigest[];
  /** Values of the metrics; null in runs that never show them. */
  metrics: ServerMetrics | null;
}

export interface ZxidDigest {
  readonly zxid: Zxid;
  readonly digest: number;
}

export const serverStatsKind = makePartKind<ServerStats>('server-stats', { copy: copyStats, essence: () => null });

export function makeServerStats(): ServerStats {
  return {
    connections: [],
    buckets: makeTable(),
    startedMs: 0,
    packetsReceived: 0,
    packetsSent: 0,
    latency: makeLatency(),
    clientResponse: makeBufferStats(),
    proposal: makeBufferStats(),
    digests: [],
    metrics: null,
  };
}

function makeLatency(): Latency {
  return { total: 0, count: 0, min: Infinity, max: 0 };
}

function makeBufferStats(): BufferStats {
  return { last: -1, min: -1, max: -1 };
}

function copyStats(stats: ServerStats): ServerStats {
  return {
    connections: stats.connections.map((connection) => (connection === null ? null : copyConnectionStats(connection))),
    buckets: copyTable(stats.buckets),
    startedMs: stats.startedMs,
    packetsReceived: stats.packetsReceived,
    packetsSent: stats.packetsSent,
    latency: copyLatency(stats.latency),
    clientResponse: copyBufferStats(stats.clientResponse),
    proposal: copyBufferStats(stats.proposal),
    digests: stats.digests,
    metrics: stats.metrics === null ? null : copyServerMetrics(stats.metrics),
  };
}

function copyConnectionStats(stats: ConnectionStats): ConnectionStats {
  return {
    establishedMs: stats.establishedMs,
    packetsReceived: stats.packetsReceived,
    packetsSent: stats.packetsSent,
    latency: copyLatency(stats.latency),
    lastOperation: stats.lastOperation,
    lastCxid: stats.lastCxid,
    lastZxid: stats.lastZxid,
    lastResponseMs: stats.lastResponseMs,
    lastLatencyMs: stats.lastLatencyMs,
    created: copyDeque(stats.created),
    expiresAt: stats.expiresAt,
  };
}

function copyLatency({ total, count, min, max }: Latency): Latency {
  return { total, count, min, max };
}

function copyBufferStats({ last, min, max }: BufferStats): BufferStats {
  return { last, min, max };
}

/** Resets the server's statistics when it takes a new role, such as leader. Per-connection statistics are kept. */
export function beginRoleStats(parts: Parts, ref: Ref<ServerStats>, nowMs: number): void {
  const stats = own(parts, ref);
  stats.startedMs = nowMs;
  stats.proposal = makeBufferStats();
  resetCounters(stats);
}

/** ServerStats.reset. On a leader, this also resets the statistics of proposal sizes (ADM-23). */
export function resetServerStats(parts: Parts, ref: Ref<ServerStats>): void {
  const stats = own(parts, ref);
  resetCounters(stats);
  stats.proposal = makeBufferStats();
  if (stats.metrics !== null) resetServerMetrics(stats.metrics);
}

function resetCounters(stats: ServerStats): void {
  stats.packetsReceived = 0;
  stats.packetsSent = 0;
  stats.latency = makeLatency();
  stats.clientResponse = makeBufferStats();
}

export function beginConnectionStats(parts: Parts, ref: Ref<ServerStats>, slot: number, nowMs: number): void {
  own(parts, ref).connections[slot] = {
    establishedMs: nowMs,
    packetsReceived: 0,
    packetsSent: 0,
    // Java does not initialize the minimum latency, so it is 0 until the first `crst`.
    latency: { total: 0, count: 0, min: 0, max: 0 },
    lastOperation: 'null',
    lastCxid: 0,
    lastZxid: 0,
    lastResponseMs: 0,
    lastLatencyMs: 0,
    created: makeDeque(),
    expiresAt: 0,
  };
}

export function endConnectionStats(parts: Parts, ref: Ref<ServerStats>, slot: number): void {
  const stats = own(parts, ref);
  const connection = stats.connections[slot];
  if (connection !== null && connection !== undefined) moveBucket(stats.buckets, connection.expiresAt, 0);
  stats.connections[slot] = null;
  if (stats.metrics !== null) add(stats.metrics, 'connection_drop_count');
}

/** ServerCnxn.resetStats of every connection (`crst`). Unanswered requests keep their arrival times. */
export function resetConnectionStats(parts: Parts, ref: Ref<ServerStats>): void {
  for (const stats of own(parts, ref).connections) {
    if (stats === null) continue;
    stats.packetsReceived = 0;
    stats.packetsSent = 0;
    stats.latency = makeLatency();
    stats.lastOperation = 'NA';
    stats.lastCxid = -1;
    stats.lastZxid = -1;
    stats.lastResponseMs = 0;
    stats.lastLatencyMs = 0;
  }
}

/** ServerCnxn.packetReceived: counts a packet from a client. */
export function countReceived(parts: Parts, ref: Ref<ServerStats>, slot: number): void {
  const stats = own(parts, ref);
  stats.packetsReceived++;
  const connection = stats.connections[slot];
  if (connection !== null && connection !== undefined) connection.packetsReceived++;
}

/** ServerCnxn.packetSent: counts a packet to a client. */
export function countSent(parts: Parts, ref: Ref<ServerStats>, slot: number): void {
  const stats = own(parts, ref);
  stats.packetsSent++;
  const connection = stats.connections[slot];
  if (connection !== null && connection !== undefined) connection.packetsSent++;
}

/** NIOServerCnxnFactory.touchCnxn: moves a connection to a new expiry bucket. */
export function touchConnection(parts: Parts, ref: Ref<ServerStats>, slot: number, expiresAt: number): void {
  const known = peek(parts, ref).connections[slot];
  if (known === null || known === undefined || known.expiresAt === expiresAt) return;

  const stats = own(parts, ref);
  const connection = stats.connections[slot];
  if (connection === null || connection === undefined) return;

  moveBucket(stats.buckets, connection.expiresAt, expiresAt);
  connection.expiresAt = expiresAt;
}

/** Moves a connection between expiry buckets; 0 stands for no bucket. */
function moveBucket(buckets: Table<number>, from: number, to: number): void {
  if (from !== 0) buckets.set(String(from), Math.max(0, (buckets.get(String(from)) ?? 0) - 1));
  if (to !== 0) buckets.set(String(to), (buckets.get(String(to)) ?? 0) + 1);
}

/** Records the arrival of a request (Request.createTime). */
export function countCreated(parts: Parts, ref: Ref<ServerStats>, slot: number, cxid: number, ms: number): void {
  const connection = own(parts, ref).connections[slot];
  if (connection !== null && connection !== undefined) push(connection.created, { cxid, ms });
}

export interface AnsweredRequest {
  readonly cxid: number;
  readonly zxid: Zxid;
  readonly operation: string;
  /** Whether the request was a transaction. */
  readonly isUpdate: boolean;
  readonly nowMs: number;
}

/**
 * FinalRequestProcessor.updateStats: records the latency of an answered request. Older requests that ended without an
 * answer are removed (ACL-12).
 */
export function countAnswered(
  parts: Parts,
  ref: Ref<ServerStats>,
  slot: number,
  { cxid, zxid, operation, isUpdate, nowMs }: AnsweredRequest,
): void {
  const stats = own(parts, ref);
  const connection = stats.connections[slot];
  if (connection === null || connection === undefined) return;

  const latencyMs = nowMs - (takeCreated(connection.created, cxid) ?? nowMs);
  addLatency(stats.latency, latencyMs);
  addLatency(connection.latency, latencyMs);
  if (stats.metrics !== null) observe(stats.metrics, isUpdate ? 'updatelatency' : 'readlatency', latencyMs);
  if (cxid >= 0) connection.lastCxid = cxid;
  connection.lastZxid = zxid;
  connection.lastOperation = operation;
  connection.lastResponseMs = nowMs;
  connection.lastLatencyMs = latencyMs;
}

function takeCreated(created: Deque<Created>, cxid: number): number | null {
  while (lengthOf(created) > 0) {
    const next = shift(created);
    if (next.cxid === cxid) return next.ms;
  }
  return null;
}

function addLatency(latency: Latency, ms: number): void {
  latency.total += ms;
  latency.count++;
  if (ms < latency.min) latency.min = ms;
  if (ms > latency.max) latency.max = ms;
}

/** Records the size of a reply or an event, without its length field. */
export function countResponse(parts: Parts, ref: Ref<ServerStats>, type: 'REPLY' | 'EVENT', bytes: number): void {
  const stats = own(parts, ref);
  addSize(stats.clientResponse, bytes);
  if (stats.metrics !== null) add(stats.metrics, type === 'REPLY' ? 'response_bytes' : 'watch_bytes', bytes);
}

/** Records the size of a proposal, as Leader.propose does. */
export function countProposal(parts: Parts, ref: Ref<ServerStats>, bytes: number): void {
  addSize(own(parts, ref).proposal, bytes);
}

function addSize(stats: BufferStats, bytes: number): void {
  stats.last = bytes;
  if (stats.min === -1 || bytes < stats.min) stats.min = bytes;
  if (bytes > stats.max) stats.max = bytes;
}

/** Interval between logged digests in zxids, and the number of digests that the log keeps. */
const digestInterval = 128;
const digestLimit = 1024;

/** DataTree.logZxidDigest: logs the tree's digest after every 128th zxid. */
export function logDigest(parts: Parts, ref: Ref<ServerStats>, zxid: Zxid, digest: number): void {
  if (zxid % digestInterval !== 0) return;
  const stats = own(parts, ref);
  stats.digests = [...stats.digests, { zxid, digest }].slice(-digestLimit);
}
