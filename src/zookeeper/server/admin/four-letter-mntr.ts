/** The four-letter word mntr: metrics for monitoring systems, one line `zk_<key>` TAB value for each (ADM-18, ADM-19). */

import { peek } from '../../../base/parts.ts';
import { membersOf } from '../../zab/quorum-config.ts';
import { hasFeature } from '../config/features.ts';
import type { ServerContext } from '../context.ts';
import { countLocalSessions } from '../local-sessions.ts';
import type { RequestProcessors, Role } from '../thread-state.ts';
import { watchesSummary } from '../watch-manager.ts';
import { goText, prometheusDump, prometheusText } from './prometheus.ts';
import { isInRelease, METRICS, type MetricValue } from './server-metrics.ts';
import type { BufferStats } from './server-stats.ts';
import {
  approximateDataSize,
  servingChain,
  versionOf,
  viewEphemerals,
  viewServer,
  type ServerView,
} from './server-view.ts';

export type MonitorValue = string | MetricValue;

export function mntrText(ctx: ServerContext, chain: Readonly<RequestProcessors>): string {
  return monitorValues(ctx, chain)
    .map(([key, value]) => `zk_${key}\t${typeof value === 'object' ? goText(value.double) : value}\n`)
    .join('');
}

/**
 * Returns all metrics in the order of a real server. Metrics that the simulator does not measure are missing, such as
 * caches and times within a processor.
 */
export function monitorValues(
  ctx: ServerContext,
  chain: Readonly<RequestProcessors>,
): readonly (readonly [string, MonitorValue])[] {
  if (!hasFeature(ctx.config, 'metrics')) return earlyValues(ctx, chain);
  if (ctx.config.hasPrometheus) return prometheusDump(ctx, gaugeValues(ctx, chain));

  const { metrics } = peek(ctx.parts, ctx.refs.stats);
  const known = [...METRICS].filter(([key]) => isInRelease(ctx.config, key));
  return [
    ...gaugeValues(ctx, chain),
    ...(metrics === null ? [] : known.map(([key, of]) => [key, of(metrics)] as const)),
  ];
}

/** Keys of 3.4 and 3.5, in their order. The last six are a leader's. */
const EARLY_KEYS =
  `version avg_latency max_latency min_latency packets_received packets_sent num_alive_connections outstanding_requests server_state
  znode_count watch_count ephemerals_count approximate_data_size open_file_descriptor_count max_file_descriptor_count fsync_threshold_exceed_count
  followers synced_followers pending_syncs last_proposal_size max_proposal_size min_proposal_size`.split(/\s+/);

function earlyValues(ctx: ServerContext, chain: Readonly<RequestProcessors>): (readonly [string, MonitorValue])[] {
  const values = new Map(gaugeValues(ctx, chain));
  if (ctx.config.preset.startsWith('3.4.')) values.set('fsync_threshold_exceed_count', 0);
  return EARLY_KEYS.flatMap((key) => {
    const value = values.get(key === 'followers' ? 'learners' : key);
    return value === undefined ? [] : [[key, typeof value === 'object' ? Math.floor(value.double) : value] as const];
  });
}

/**
 * Returns the body of the Prometheus endpoint. Gauges belong to the server object, so a server that isn't serving has
 * none.
 */
export function metricsText(ctx: ServerContext): string {
  const chain = servingChain(ctx);
  return prometheusText(ctx, chain === null ? [] : gaugeValues(ctx, chain));
}

/** Returns the key and value of each gauge that this server reports, starting with text values such as the version. */
function gaugeValues(ctx: ServerContext, chain: Readonly<RequestProcessors>): (readonly [string, MonitorValue])[] {
  const view = viewServer(ctx, chain);
  return [...GAUGES].flatMap(([key, of]) => {
    const value = of(ctx, view);
    return value === null ? [] : [[key, value] as const];
  });
}

/** Returns one numeric metric; null for a text, and for a metric that this server does not show. */
export function monitorNumber(ctx: ServerContext, chain: Readonly<RequestProcessors>, key: string): number | null {
  const { metrics } = peek(ctx.parts, ctx.refs.stats);
  const value =
    GAUGES.get(key)?.(ctx, viewServer(ctx, chain)) ?? (metrics === null ? null : METRICS.get(key)?.(metrics));
  if (typeof value === 'object') return value?.double ?? null;
  return typeof value === 'number' ? value : null;
}

/**
 * Simulated servers have no file descriptors. The maximum is a common process limit. An idle Java server holds 40, and
 * one more per connection.
 */
const FILE_DESCRIPTORS_MAX = 20_000;
const FILE_DESCRIPTORS_OF_IDLE = 40;

const PEER_STATES: Readonly<Record<Role, string>> = {
  leader: 'leading - broadcast',
  follower: 'following - broadcast',
  observer: 'observing - broadcast',
  standalone: '',
  'read-only': '',
};

/** Whether the server works without an ensemble. It then has no quorum metrics. */
function isAlone(role: Role): boolean {
  return role === 'standalone' || role === 'read-only';
}

/** Computes a metric; null if servers in that role do not have it. */
type Gauge = (ctx: ServerContext, view: ServerView) => MonitorValue | null;

const GAUGES: ReadonlyMap<string, Gauge> = new Map<string, Gauge>([
  ['version', (ctx) => versionOf(ctx)],
  ['server_state', (_, { mode }) => mode],
  ['peer_state', (_, { mode }) => (isAlone(mode) ? null : PEER_STATES[mode])],
  ['ephemerals_count', (ctx) => viewEphemerals(ctx).reduce((count, { paths }) => count + paths.length, 0)],
  ['num_alive_connections', (_, { connections }) => connections],
  ['avg_latency', (_, { latency }) => ({ double: latency.avg })],
  ['outstanding_requests', (_, { outstanding }) => outstanding],
  ['znode_count', (_, { nodeCount }) => nodeCount],
  ['global_sessions', (ctx) => peek(ctx.parts, ctx.refs.sessions).size],
  ['non_mtls_remote_conn_count', () => 0],
  ...sizes('client_response_size', ({ clientResponse }) => clientResponse),
  ['packets_sent', (_, { sent }) => sent],
  ['packets_received', (_, { received }) => received],
  ['connection_drop_probability', () => ({ double: 0 })],
  ['watch_count', (ctx) => watchesSummary(ctx.parts, ctx.refs.watches).watchCount],
  ['auth_failed_count', (_, { authFailures }) => authFailures],
  ['min_latency', (_, { latency }) => latency.min],
  ['max_file_descriptor_count', () => FILE_DESCRIPTORS_MAX],
  ['approximate_data_size', (ctx) => approximateDataSize(ctx)],
  ['open_file_descriptor_count', (_, { connections }) => FILE_DESCRIPTORS_OF_IDLE + connections],
  ['local_sessions', (ctx) => countLocalSessions(ctx, peek(ctx.parts, ctx.refs.connections).published)],
  ['uptime', (_, { uptimeMs }) => uptimeMs],
  ['max_latency', (_, { latency }) => latency.max],
  ['outstanding_tls_handshake', () => 0],
  ['non_mtls_local_conn_count', () => 0],
  ['quorum_size', (ctx, { mode }) => (isAlone(mode) ? null : quorumSize(ctx))],
  ['learners', ofLeader((ctx) => forwarding(ctx) + observing(ctx))],
  ['synced_followers', ofLeader(forwarding)],
  ['synced_non_voting_followers', ofLeader(nonVotingFollowers)],
  ['synced_observers', ofLeader(observing)],
  ['pending_syncs', ofLeader((ctx) => peek(ctx.parts, ctx.refs.leader).pendingSyncs.length)],
  ['leader_uptime', ofLeader((_, { uptimeMs }) => uptimeMs)],
  ...sizes('proposal_size', ({ proposal }) => proposal),
]);

function ofLeader(of: (ctx: ServerContext, view: ServerView) => number): Gauge {
  return (ctx, view) => (view.mode === 'leader' ? of(ctx, view) : null);
}

function forwarding(ctx: ServerContext): number {
  return peek(ctx.parts, ctx.refs.leader).forwardingFollowers.length;
}

function observing(ctx: ServerContext): number {
  return peek(ctx.parts, ctx.refs.leader).observingLearners.length;
}

/** QuorumPeer.getQuorumSize: the number of voters. */
function quorumSize(ctx: ServerContext): number {
  return membersOf(ctx).verifier.voters.length;
}

/** Leader.getNonVotingFollowers: participants that follow, but have no vote in the current configuration (RCFG-23). */
function nonVotingFollowers(ctx: ServerContext): number {
  const { forwardingFollowers, handlers } = peek(ctx.parts, ctx.refs.leader);
  const { voters } = membersOf(ctx).verifier;
  return handlers.filter(
    ({ key, ref }) => forwardingFollowers.includes(key) && !voters.includes(peek(ctx.parts, ref).sid),
  ).length;
}

function sizes(name: string, of: (view: ServerView) => Readonly<BufferStats> | null): (readonly [string, Gauge])[] {
  return [
    [`last_${name}`, (_, view) => of(view)?.last ?? null],
    [`max_${name}`, (_, view) => of(view)?.max ?? null],
    [`min_${name}`, (_, view) => of(view)?.min ?? null],
  ];
}

const TEXTS = ['version', 'server_state', 'peer_state'];

/** Keys of all numeric metrics. */
export const METRIC_NAMES: readonly string[] = [...GAUGES.keys(), ...METRICS.keys()].filter(
  (key) => !TEXTS.includes(key),
);
