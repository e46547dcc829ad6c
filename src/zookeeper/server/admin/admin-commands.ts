/**
 * Commands of the AdminServer (ADM-10, ADM-11). Each command returns the fields of its JSON response and changes
 * nothing: the caller performs the resets. The trace mask can't be changed.
 */

import { int64Decimal, type Int64 } from '../../../base/int64.ts';
import { peek } from '../../../base/parts.ts';
import { sortedKeys } from '../../../base/table.ts';
import { counterOf, epochOf } from '../../../base/zxid.ts';
import { membersOf } from '../../zab/quorum-config.ts';
import { zxidHexText } from '../config/java-text.ts';
import type { ServerContext } from '../context.ts';
import { isInCharge, trackerOf, type RequestProcessors } from '../thread-state.ts';
import { digestText } from '../tree/digest.ts';
import { watchesByPath, watchesSummary } from '../watch-manager.ts';
import { listWatchers } from '../watch-operations.ts';
import { environmentOf } from './four-letter-conf.ts';
import { monitorValues } from './four-letter-mntr.ts';
import { TRACE_MASK } from './four-letter-word.ts';
import type { BufferStats } from './server-stats.ts';
import {
  addressOf,
  clientAddressOf,
  clientPortOf,
  directorySizes,
  servingChain,
  sessionOfConnection,
  versionOf,
  viewConnections,
  viewEphemerals,
  viewServer,
  type ConnectionView,
} from './server-view.ts';

/** 64-bit number in decimal. JSON can hold it, but a JavaScript number cannot. */
export interface AdminLong {
  readonly long: string;
}

export type AdminFields = Readonly<Record<string, unknown>>;

type Chain = Readonly<RequestProcessors>;
interface Command {
  /** The command's own name, followed by its aliases. */
  readonly names: readonly string[];
  readonly fields: (ctx: ServerContext, chain: Chain) => AdminFields;
}

/** Commands that only a serving server answers. */
const SERVING: readonly Command[] = [
  { names: ['configuration', 'conf', 'config'], fields: configuration },
  { names: ['connections', 'cons'], fields: connections },
  { names: ['dirs'], fields: dirs },
  { names: ['dump'], fields: dump },
  { names: ['hash'], fields: digests },
  { names: ['observers', 'obsr'], fields: observers },
  { names: ['initial_configuration', 'icfg'], fields: (ctx) => ({ initial_configuration: ctx.config.initialConfig }) },
  { names: ['is_read_only', 'isro'], fields: (_ctx, { role }) => ({ read_only: role === 'read-only' }) },
  { names: ['last_snapshot', 'lsnp'], fields: lastSnapshot },
  { names: ['observer_connection_stat_reset', 'orst'], fields: () => ({}) },
  { names: ['leader', 'lead'], fields: leader },
  { names: ['ruok'], fields: () => ({}) },
  { names: ['server_stats', 'srvr'], fields: serverStats },
  { names: ['stats', 'stat'], fields: (ctx, chain) => ({ ...serverStats(ctx, chain), ...briefConnections(ctx) }) },
  { names: ['voting_view'], fields: votingView },
  { names: ['watches', 'wchc'], fields: watches },
  { names: ['watches_by_path', 'wchp'], fields: pathsWatched },
  { names: ['watch_summary', 'wchs'], fields: watchSummary },
];

const NAMES = ['environment', 'get_trace_mask', 'monitor', 'set_trace_mask', 'system_properties', 'zabstate'];

/**
 * Commands that reset statistics. The caller performs the reset. A server that does not serve refuses these commands
 * too.
 */
const RESETS: readonly { readonly names: readonly string[]; readonly of: 'server' | 'connections' }[] = [
  { names: ['connection_stat_reset', 'crst'], of: 'connections' },
  { names: ['stat_reset', 'srst'], of: 'server' },
];

/** Statistics that the command resets; null if it only reports. */
export function adminReset(name: string): 'server' | 'connections' | null {
  return RESETS.find(({ names }) => names.includes(name))?.of ?? null;
}

export const ADMIN_COMMANDS: readonly string[] = [
  ...[...SERVING, ...RESETS].map(({ names }) => names[0] ?? ''),
  ...NAMES,
].sort((a, b) => (a < b ? -1 : 1));

/** Returns the command's own name and its response fields; null for an unknown command. */
export function adminCommand(
  ctx: ServerContext,
  name: string,
): { readonly command: string; readonly fields: AdminFields } | null {
  const chain = servingChain(ctx);
  switch (name) {
    case 'environment':
    case 'env':
    case 'envi':
      return { command: 'environment', fields: environmentOf(ctx) };
    case 'get_trace_mask':
    case 'gtmk':
      return { command: 'get_trace_mask', fields: { tracemask: TRACE_MASK } };
    case 'set_trace_mask':
    case 'stmk':
      return { command: 'set_trace_mask', fields: { error: 'setTraceMask requires long traceMask argument' } };
    case 'system_properties':
    case 'sysp':
      return { command: 'system_properties', fields: systemProperties(ctx) };
    case 'monitor':
    case 'mntr':
      return { command: 'monitor', fields: chain === null ? { version: versionOf(ctx) } : monitor(ctx, chain) };
    case 'zabstate':
      return { command: 'zabstate', fields: zabState(ctx, chain) };
    default:
      return servingCommand(ctx, chain, name);
  }
}

function servingCommand(ctx: ServerContext, chain: Chain | null, name: string): ReturnType<typeof adminCommand> {
  const known = SERVING.find(({ names }) => names.includes(name)) ?? resetCommand(name);
  if (known === undefined) return null;
  const command = known.names[0] ?? name;
  return {
    command,
    fields:
      chain === null
        ? { error: 'This ZooKeeper instance is not currently serving requests' }
        : known.fields(ctx, chain),
  };
}

function resetCommand(name: string): Command | undefined {
  const known = RESETS.find(({ names }) => names.includes(name));
  return known === undefined ? undefined : { names: known.names, fields: () => ({}) };
}

/** Returns the fields of ZooKeeperServerConf. The quorum settings that `conf` adds for an ensemble member are left out. */
function configuration(ctx: ServerContext, chain: Chain): AdminFields {
  const { dataDir, dataLogDir, tickUs, maxClientCnxns, minSessionTimeoutMs, maxSessionTimeoutMs, sid } = ctx.config;
  return {
    client_port: clientPortOf(ctx),
    data_dir: `${dataDir}/version-2`,
    data_log_dir: `${dataLogDir ?? dataDir}/version-2`,
    tick_time: Math.floor(tickUs / 1000),
    max_client_cnxns: maxClientCnxns,
    min_session_timeout: minSessionTimeoutMs,
    max_session_timeout: maxSessionTimeoutMs,
    server_id: chain.role === 'standalone' ? 0 : sid,
    client_port_listen_backlog: -1,
  };
}

function connections(ctx: ServerContext): AdminFields {
  return {
    connections: viewConnections(ctx, -1).map(connectionInfo),
    secure_connections: viewConnections(ctx, -1, true).map(connectionInfo),
  };
}

/** Connections as `stat` lists them, without statistics of their sessions. */
function briefConnections(ctx: ServerContext): AdminFields {
  const brief = (ofSecurePort: boolean): AdminFields[] =>
    viewConnections(ctx, -1, ofSecurePort).map((connection) => connectionInfo({ ...connection, session: null }));
  return { connections: brief(false), secure_connections: brief(true) };
}

/** ServerCnxn.getConnectionInfo: describes a connection. The fields of its session are missing if `session` is null. */
function connectionInfo({ address, interestOps, outstanding, received, sent, session }: ConnectionView): AdminFields {
  return {
    remote_socket_address: address,
    interest_ops: interestOps,
    outstanding_requests: outstanding,
    packets_received: received,
    packets_sent: sent,
    ...(session === null
      ? {}
      : {
          session_id: longOf(session.id),
          last_operation: session.stats.lastOperation,
          established: session.stats.establishedMs,
          session_timeout: session.timeoutMs,
          last_cxid: session.stats.lastCxid,
          last_zxid: session.stats.lastZxid,
          last_response_time: session.stats.lastResponseMs,
          last_latency: session.stats.lastLatencyMs,
          min_latency: session.latency.min,
          avg_latency: session.latency.avg,
          max_latency: session.latency.max,
        }),
  };
}

function longOf(session: Int64): AdminLong {
  return { long: int64Decimal(session) };
}

function dirs(ctx: ServerContext): AdminFields {
  const { data, log } = directorySizes(ctx);
  return { datadir_size: data, logdir_size: log };
}

/**
 * LastSnapshotCommand. Simulated files have no modification time, so the timestamp is -1, which Java uses for an
 * unknown one.
 */
function lastSnapshot({ disk }: ServerContext): AdminFields {
  const zxids = disk.names().flatMap((name) => /^snapshot\.([0-9a-f]+)$/.exec(name)?.[1] ?? []);
  return { zxid: zxidHexText(Math.max(-1, ...zxids.map((hex) => Number.parseInt(hex, 16)))), timestamp: -1 };
}

/** The entries of the environment that are properties of a JVM. */
function systemProperties(ctx: ServerContext): AdminFields {
  return Object.fromEntries(
    Object.entries(environmentOf(ctx)).filter(([key]) => /^(java|user|os(?!\.memory))\./.test(key)),
  );
}

function leader(ctx: ServerContext, chain: Chain): AdminFields {
  if (chain.role === 'standalone') return { error: 'server is not initialized' };
  const id = peek(ctx.parts, ctx.refs.peer).currentVote?.leader ?? -1;
  return { is_leader: chain.role === 'leader', leader_id: id, leader_ip: addressOf(ctx, id).host };
}

function serverStats(ctx: ServerContext, chain: Chain): AdminFields {
  const {
    latency,
    received,
    sent,
    connections: alive,
    outstanding,
    zxid,
    mode,
    nodeCount,
    uptimeMs,
    authFailures,
    clientResponse,
    proposal,
  } = viewServer(ctx, chain);
  const { data, log } = directorySizes(ctx);
  const response = bufferStats(clientResponse);
  return {
    version: versionOf(ctx),
    read_only: chain.role === 'read-only',
    server_stats: {
      packets_sent: sent,
      packets_received: received,
      fsync_threshold_exceed_count: 0,
      client_response_stats: response,
      provider_null: false,
      data_dir_size: data,
      log_dir_size: log,
      server_state: mode,
      last_processed_zxid: zxid,
      outstanding_requests: outstanding,
      avg_latency: latency.avg,
      max_latency: latency.max,
      min_latency: latency.min,
      num_alive_client_connections: alive,
      auth_failed_count: authFailures,
      non_mtlsremote_conn_count: 0,
      non_mtlslocal_conn_count: 0,
      uptime: uptimeMs,
    },
    client_response: response,
    ...(proposal === null ? {} : { proposal_stats: bufferStats(proposal) }),
    node_count: nodeCount,
  };
}

function bufferStats({ last, min, max }: Readonly<BufferStats>): AdminFields {
  return { last_buffer_size: last, min_buffer_size: min, max_buffer_size: max };
}

function monitor(ctx: ServerContext, chain: Chain): AdminFields {
  return Object.fromEntries(
    monitorValues(ctx, chain).map(([key, value]) => [key, typeof value === 'object' ? value.double : value]),
  );
}

/** Current configuration with its voters only (ADM-11). */
function votingView(ctx: ServerContext, chain: Chain): AdminFields {
  if (chain.role === 'standalone') return { current_config: {} };
  return {
    current_config: Object.fromEntries(
      membersOf(ctx).verifier.voters.map((sid) => {
        const { host, quorumPort, electionPort } = addressOf(ctx, sid);
        const addresses = {
          server_addresses: [`${host}:${quorumPort}`],
          election_addresses: [`${host}:${electionPort}`],
        };

        const own = sid === ctx.config.sid ? `${host}:${clientPortOf(ctx)}` : ''; // a server always knows its own port
        const client_address = clientAddressOf(ctx, sid) ?? own;
        return [String(sid), { ...addresses, client_address, learner_type: 'participant' }];
      }),
    ),
  };
}

function watches(ctx: ServerContext): AdminFields {
  const entries = listWatchers(ctx).map(
    ({ connection, paths }) => [int64Decimal(sessionOfConnection(ctx, connection)), paths] as const,
  );
  return { session_id_to_watched_paths: Object.fromEntries(entries) };
}

function pathsWatched(ctx: ServerContext): AdminFields {
  const entries = watchesByPath(ctx.parts, ctx.refs.watches).map(
    ({ path, connections: watching }) =>
      [path, watching.map((connection) => longOf(sessionOfConnection(ctx, connection)))] as const,
  );
  return { path_to_session_ids: Object.fromEntries(entries) };
}

function watchSummary(ctx: ServerContext): AdminFields {
  const watching = listWatchers(ctx).length;
  const { paths, watches: total } = watchesSummary(ctx.parts, ctx.refs.watches);
  return { num_connections: watching, num_paths: paths, num_total_watches: total };
}

/** State of the Zab protocol. A standalone server, or one that does not serve, reports two fields only (ADM-11, ADM-12). */
function zabState(ctx: ServerContext, chain: Chain | null): AdminFields {
  if (chain === null || chain.role === 'standalone') return { voting: false, zabstate: '' };
  const { sid } = ctx.config;
  const { host, quorumPort, electionPort } = addressOf(ctx, sid);
  const { lastProcessedZxid: zxid } = peek(ctx.parts, ctx.refs.database);
  return {
    myid: sid,
    is_leader: chain.role === 'leader',
    quorum_address: multipleAddresses(host, quorumPort),
    election_address: multipleAddresses(host, electionPort),
    client_address: `${host}:${clientPortOf(ctx)}`,
    voting: membersOf(ctx).verifier.voters.includes(sid),
    last_zxid: `0x${zxidHexText(zxid)}`,
    zab_epoch: epochOf(zxid),
    zab_counter: counterOf(zxid),
    zabstate: peek(ctx.parts, ctx.refs.peer).zabState.toLowerCase(),
  };
}

/** MultipleAddresses in its JSON form. Every simulated server has exactly one address, which is always reachable. */
function multipleAddresses(host: string, port: number): AdminFields {
  const address = `${host}:${port}`;
  return {
    empty: false,
    all_addresses: [address],
    all_reachable_addresses: [address],
    one: address,
    reachable_address: address,
    wildcard_addresses: [`0.0.0.0:${port}`],
    all_ports: [port],
    all_host_strings: [host],
    all_reachable_addresses_or_all: [address],
    reachable_or_one: address,
  };
}

/** DumpCommand. A learner has no expiry buckets, because only the leader expires sessions (SESS-14). */
function dump(ctx: ServerContext, chain: Chain): AdminFields {
  const tracker = isInCharge(chain.role) ? trackerOf(peek(ctx.parts, ctx.refs.trackers), chain.incarnation) : null;
  const buckets = tracker === null ? [] : [...tracker.buckets];
  return {
    expiry_time_to_session_ids: Object.fromEntries(
      buckets.map(([time, sessions]) => [String(Math.floor(Number(time) / 1000)), sortedKeys(sessions).map(longOf)]),
    ),
    session_id_to_ephemeral_paths: Object.fromEntries(
      viewEphemerals(ctx).map(({ session, paths }) => [int64Decimal(session), paths]),
    ),
  };
}

/** Logged digests of the tree (DIG-07). */
function digests(ctx: ServerContext): AdminFields {
  const log = peek(ctx.parts, ctx.refs.stats).digests;
  return {
    digests: log.map(({ zxid, digest }) => ({
      zxid,
      digest_version: DIGEST_VERSION,
      digest: longOf(digestText(digest)),
    })),
  };
}

const DIGEST_VERSION = 2;

/** SyncedObserverConsCommand. Statistics of the observers' connections are not collected, so that list is always empty. */
function observers(ctx: ServerContext, chain: Chain): AdminFields {
  return {
    synced_observers: chain.role === 'leader' ? peek(ctx.parts, ctx.refs.leader).observingLearners.length : 0,
    observers: [],
  };
}
