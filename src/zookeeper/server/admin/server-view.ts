/** Data that operators see of a server at one moment. The four-letter words and the AdminServer's commands share it. */

import { bytesLength, utf8OfBytes } from '../../../base/bytes.ts';
import { peek } from '../../../base/parts.ts';
import { MASTER_LINE } from '../../../base/release-lines.ts';
import { sortedKeys } from '../../../base/table.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { hasFeature, releaseOf } from '../config/features.ts';
import { averageOf, bySession } from '../config/java-text.ts';
import { connectionAt, slotOf } from '../connections.ts';
import type { ServerContext } from '../context.ts';
import { NO_SESSION } from '../protocol.ts';
import { chainOf, type Connection, type RequestProcessors, type Role } from '../thread-state.ts';
import { nodeAt } from '../tree/data-tree.ts';
import { noNames, sortedListOf } from '../tree/name-set.ts';
import type { BufferStats, ConnectionStats, Latency } from './server-stats.ts';

/** Request processors of the role that serves clients; null if none does (ADM-21). */
export function servingChain(ctx: ServerContext): Readonly<RequestProcessors> | null {
  const { published } = peek(ctx.parts, ctx.refs.connections);
  const chain = published === -1 ? null : chainOf(peek(ctx.parts, ctx.refs.processors), published);
  return chain === null || chain.stopped ? null : chain;
}

/** Version text of the server, in the form `<version>-<revision>, built on <date>`. */
export function versionOf(ctx: ServerContext): string {
  const { config } = ctx;
  const text = config.version ?? ctx.decide.server.versionText;
  const release = config.matchesRelease && config.preset === 'master' ? `${MASTER_LINE}.0` : releaseOf(config);
  if (config.version !== null || release === null) return text;

  const own = text.replace(/^[\d.]+/, release);
  return hasFeature(config, 'isoBuildDate') ? own : own.replace(/(\d+)-(\d+)-(\d+) (\S+) UTC$/, '$2/$3/$1 $4 GMT');
}

/** Values of ServerStats.toString, and others that are shown with them. */
export interface ServerView {
  readonly latency: { readonly min: number; readonly avg: number; readonly max: number };
  readonly received: number;
  readonly sent: number;
  readonly connections: number;
  readonly outstanding: number;
  /** Failed TLS handshakes. Failed SASL exchanges don't count (TLS-20, SASL-13). */
  readonly authFailures: number;
  readonly zxid: Zxid;
  readonly mode: Role;
  readonly nodeCount: number;
  readonly uptimeMs: number;
  readonly clientResponse: Readonly<BufferStats>;
  /** Sizes of proposals; null except on a leader. */
  readonly proposal: Readonly<BufferStats> | null;
}

export function viewServer(ctx: ServerContext, chain: Readonly<RequestProcessors>): ServerView {
  const stats = peek(ctx.parts, ctx.refs.stats);
  const { total, count, min, max } = stats.latency;
  return {
    latency: { min: count === 0 ? 0 : min, avg: averageOf(total, count), max },
    received: stats.packetsReceived,
    sent: stats.packetsSent,
    connections: liveConnections(ctx).length,
    outstanding: chain.requestsInProcess,
    authFailures: stats.metrics?.counters.unsuccessful_handshake ?? 0,
    zxid: peek(ctx.parts, ctx.refs.database).lastProcessedZxid,
    mode: chain.role,
    nodeCount: nodeCountOf(ctx),
    uptimeMs: Math.floor(ctx.now / 1000) - stats.startedMs,
    clientResponse: stats.clientResponse,
    proposal: chain.role === 'leader' ? stats.proposal : null,
  };
}

/** Number of nodes. Java counts the root twice, as '' and as '/'. */
function nodeCountOf(ctx: ServerContext): number {
  return peek(ctx.parts, ctx.refs.tree).nodeCount + 1;
}

export interface ConnectionView {
  /** Address of the client as `ip:port`. */
  readonly address: string;
  /** 1 while the server reads from the connection, otherwise 0. */
  readonly interestOps: number;
  readonly outstanding: number;
  readonly received: number;
  readonly sent: number;
  /** Session of the connection; null before it is attached. */
  readonly session: SessionOfConnection | null;
}

interface SessionOfConnection {
  readonly id: string;
  readonly timeoutMs: number;
  readonly stats: Readonly<ConnectionStats>;
  readonly latency: { readonly min: number; readonly avg: number; readonly max: number };
}

/** Lists the connections of one port: by default, the port that the asking connection uses (TLS-20). */
export function viewConnections(
  ctx: ServerContext,
  asking: number,
  ofSecurePort = connectionAt(ctx, asking)?.isSecurePort === true,
): ConnectionView[] {
  const { connections } = peek(ctx.parts, ctx.refs.stats);
  return liveConnections(ctx).flatMap((connection) => {
    if ((connection.isSecurePort === true) !== ofSecurePort) return [];
    const stats = connections[slotOf(connection.id)];
    return stats === null || stats === undefined ? [] : [viewConnection(connection, stats, asking)];
  });
}

function viewConnection(
  connection: Readonly<Connection>,
  stats: Readonly<ConnectionStats>,
  asking: number,
): ConnectionView {
  const { id, address, stage, throttled, outstandingCount, session, timeoutMs } = connection;
  const latency = latencyOf(stats.latency);
  return {
    address,
    interestOps: id === asking || stage === 'connecting' || throttled ? 0 : 1,
    outstanding: outstandingCount,
    received: stats.packetsReceived,
    sent: stats.packetsSent,
    session: session === NO_SESSION ? null : { id: session, timeoutMs, stats, latency },
  };
}

/** Latencies of a connection. Their average is a whole number (ADM-15). */
function latencyOf({ total, count, min, max }: Readonly<Latency>): {
  readonly min: number;
  readonly avg: number;
  readonly max: number;
} {
  return { min: min === Infinity ? 0 : min, avg: count === 0 ? 0 : Math.floor(total / count), max };
}

/** Open connections in the order of their slots. Java uses the order of a hash set. */
export function liveConnections(ctx: ServerContext): Readonly<Connection>[] {
  return peek(ctx.parts, ctx.refs.connections).slots.filter((connection) => connection !== null);
}

export function sessionOfConnection(ctx: ServerContext, id: number): string {
  return connectionAt(ctx, id)?.session ?? NO_SESSION;
}

/** Returns the paths of all ephemeral nodes, grouped by session. */
export function viewEphemerals(ctx: ServerContext): { readonly session: string; readonly paths: readonly string[] }[] {
  const table = peek(ctx.parts, ctx.refs.ephemerals);
  return sortedKeys(table)
    .toSorted(bySession)
    .flatMap((session) => {
      const paths = sortedListOf(table.get(session) ?? noNames);
      return paths.length === 0 ? [] : [{ session, paths }];
    });
}

/** DataTree.approximateDataSize: total length of all paths and data. Computed on each call. */
export function approximateDataSize(ctx: ServerContext): number {
  let size = 1; // Java's second key for the root, '/'
  for (const ref of ctx.refs.chunks) {
    for (const [path, { data }] of peek(ctx.parts, ref)) size += path.length + (data === null ? 0 : bytesLength(data));
  }
  return size;
}

/** Sizes of a server's snapshots and logs in bytes. Logs include preallocated space (DISK-03). */
export function directorySizes(ctx: ServerContext): { readonly data: number; readonly log: number } {
  const sizes = { data: 0, log: 0 };
  for (const name of ctx.disk.names()) {
    const bytes = ctx.disk.bytes(name);
    if (name.startsWith('snapshot.')) sizes.data += bytes;
    else if (name.startsWith('log.')) sizes.log += Math.max(bytes, ctx.config.preAllocBytes);
  }
  // By default, snapshots and logs share a directory, so each size is the total.
  return ctx.config.dataLogDir === null ? { data: sizes.data + sizes.log, log: sizes.data + sizes.log } : sizes;
}

/** QuorumVerifier.toString for the current configuration. */
export function membershipText(ctx: ServerContext): string {
  const data = nodeAt(ctx.parts, ctx.refs, '/zookeeper/config')?.data ?? null;
  if (data !== null && bytesLength(data) > 0) return utf8OfBytes(data);
  const lines = ctx.config.servers.map(({ sid, learnerType }) => {
    const { host, quorumPort, electionPort } = addressOf(ctx, sid);
    return `server.${sid}=${host}:${quorumPort}:${electionPort}:${learnerType.toLowerCase()}`;
  });
  return [...lines, 'version=0'].join('\n');
}

export interface QuorumAddress {
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}

/** The member's `server.N=` line. The current configuration takes precedence over the one at the server's start. */
function memberLine(ctx: ServerContext, sid: number): string | undefined {
  const inForce = peek(ctx.parts, ctx.refs.peer).quorumVerifier?.lines ?? '';
  return `${inForce}\n${ctx.config.serverLines}`.split('\n').find((text) => text.startsWith(`server.${sid}=`));
}

/** Addresses of a member. Without a line in the configuration, they are those of an ensemble on one machine. */
export function addressOf(ctx: ServerContext, sid: number): QuorumAddress {
  const [, host, quorumPort, electionPort] = /=(\[.*?\]|.*?):(\d+):(\d+)/.exec(memberLine(ctx, sid) ?? '') ?? [];
  if (host === undefined) return { host: '127.0.0.1', quorumPort: 2887 + sid, electionPort: 3887 + sid };
  return { host, quorumPort: Number(quorumPort), electionPort: Number(electionPort) };
}

/** Client address in a member's line; null if it has none. */
export function clientAddressOf(ctx: ServerContext, sid: number): string | null {
  return /;(.*:\d+)$/.exec(memberLine(ctx, sid) ?? '')?.[1] ?? null;
}

/** Secure client port of this server; -1 if it has none. */
export function secureClientPortOf({ config: { servers, sid, secureClientPorts } }: ServerContext): number {
  return Number(secureClientPorts.split(',')[servers.findIndex((server) => server.sid === sid)] ?? '') || -1;
}

/** Client port of this server, as `conf` and the AdminServer show it. */
export function clientPortOf(ctx: ServerContext): number {
  const { servers, sid, clientPorts } = ctx.config;
  const own = /:(\d+)$/.exec(clientAddressOf(ctx, sid) ?? '')?.[1];
  if (own !== undefined) return Number(own);

  const at = servers.findIndex((server) => server.sid === sid);
  return Number(clientPorts.split(',')[at] ?? '') || 2181 + at;
}
