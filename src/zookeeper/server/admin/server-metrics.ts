/**
 * ServerMetrics (ADM-19): counters and summaries of one server process, with the names and order of a real server. They
 * exist only in runs that can show them; in other runs they are null and cost nothing.
 */

import type { Zxid } from '../../../base/zxid.ts';
import type { ServerConfig } from '../config/config.ts';
import { hasFeature } from '../config/features.ts';
import { averageOf } from '../config/java-text.ts';
import type { WatchEventType } from '../protocol.ts';

/**
 * Names of all counters. Those of observer masters and authentication within the ensemble stay 0, as on a real server
 * without these features.
 */
export const COUNTERS = [
  'proposal_count',
  'watch_bytes',
  'throttled_ops',
  'stale_requests_dropped',
  'large_requests_rejected',
  'insecure_admin_count',
  'connection_rejected',
  'cnxn_closed_without_zk_server_running',
  'sessionless_connections_expired',
  'looking_count',
  'dead_watchers_queued',
  'connection_drop_count',
  'learner_proposal_received_count',
  'digest_mismatches_count',
  'dead_watchers_cleared',
  'add_dead_watcher_stall_time',
  'request_throttle_wait_count',
  'requests_not_forwarded_to_commit_processor',
  'ensemble_auth_success',
  'prep_processor_request_queued',
  'learner_commit_received_count',
  'connection_request_count',
  'response_bytes',
  'ensemble_auth_fail',
  'diff_count',
  'connection_revalidate_count',
  'quit_leading_due_to_disloyal_voter',
  'snap_count',
  'unrecoverable_error_count',
  'unsuccessful_handshake',
  'commit_count',
  'stale_sessions_expired',
  'sync_processor_request_queued',
  'request_commit_queued',
  'ensemble_auth_skip',
  'skip_learner_request_to_next_processor_count',
  'tls_handshake_exceeded',
  'revalidate_count',
] as const;

const BASIC_SUMMARIES = [
  'leader_unavailable_time',
  'node_created_watch_count',
  'connection_token_deficit',
  'node_deleted_watch_count',
  'sync_processor_queue_size',
  'follower_sync_time',
  'prep_processor_queue_size',
  'fsynctime',
  'learner_request_processor_queue_size',
  'snapshottime',
  'unavailable_time',
  'startup_txns_loaded',
  'dbinittime',
  'netty_queued_buffer_capacity',
  'election_time',
  'sync_processor_batch_size',
  'node_children_watch_count',
  'observer_sync_time',
  'node_changed_watch_count',
] as const;

/** Summaries with percentiles (DetailLevel.ADVANCED). */
const ADVANCED_SUMMARIES = [
  'jvm_pause_time_ms',
  'updatelatency',
  'readlatency',
  'quorum_ack_latency',
  'om_commit_process_time_ms',
  'commit_propagation_latency',
  'dead_watchers_cleaner_latency',
  'proposal_ack_creation_latency',
  'proposal_latency',
  'om_proposal_process_time_ms',
  'propagation_latency',
] as const;

export const SUMMARIES = [...BASIC_SUMMARIES, ...ADVANCED_SUMMARIES];

export type Counter = (typeof COUNTERS)[number];
export type SummaryName = (typeof SUMMARIES)[number];

/** Counters and summaries that 3.6 doesn't have. */
const LATER_METRICS: readonly (Counter | SummaryName)[] = [
  'cnxn_closed_without_zk_server_running',
  'insecure_admin_count',
  'leader_unavailable_time',
  'learner_request_processor_queue_size',
  'observer_sync_time',
  'requests_not_forwarded_to_commit_processor',
  'response_bytes',
  'skip_learner_request_to_next_processor_count',
  'throttled_ops',
  'unavailable_time',
  'unsuccessful_handshake',
  'watch_bytes',
];

/** Whether the server's release has a counter or summary. `key` may have a prefix such as `avg_`. */
export function isInRelease(config: ServerConfig, key: string): boolean {
  return (
    hasFeature(config, 'laterMetrics') ||
    !LATER_METRICS.some((name) => key === name || key.replace(/^\w+?_/, '') === name)
  );
}

/** AvgMinMaxCounter and AvgMinMaxPercentileCounter. All values are whole numbers; times are in milliseconds. */
interface Summary {
  count: number;
  sum: number;
  min: number;
  max: number;
  /** Histogram: the number of values in each bucket; see `classOf`. */
  readonly classes: number[];
}

export interface ServerMetrics {
  /** Counters that are not 0. */
  counters: Partial<Record<Counter, number>>;
  /** Summaries with at least one value. */
  summaries: Partial<Record<SummaryName, Summary>>;
  readonly underWay: InProgress;
}

/** Start times of measurements that have not ended, in virtual microseconds; null if not started. */
export interface InProgress {
  readonly bootedAt: number;
  looking: number | null;
  unavailable: number | null;
  synchronization: number | null;
  snapshot: number | null;
  fsync: number | null;
  /** Transactions that have not been applied, oldest first. */
  readonly txns: TxnTime[];
  /** Transactions that are logged, but not synced to disk. */
  readonly unsynced: TxnTime[];
  /** Number of watches that the latest transaction has fired on one node so far; null before the first. */
  fired: { readonly event: WatchEventType; readonly path: string; readonly zxid: Zxid; count: number } | null;
}

interface TxnTime {
  readonly zxid: Zxid;
  readonly timeMs: number;
}

export function makeServerMetrics(bootedAt: number): ServerMetrics {
  return {
    counters: {},
    summaries: {},
    underWay: {
      bootedAt,
      looking: null,
      unavailable: null,
      synchronization: null,
      snapshot: null,
      fsync: null,
      txns: [],
      unsynced: [],
      fired: null,
    },
  };
}

/** MetricsProvider.resetAllValues. Measurements that have started continue, and count when they end. */
export function resetServerMetrics(metrics: ServerMetrics): void {
  metrics.counters = {};
  metrics.summaries = {};
}

export function copyServerMetrics({ counters, summaries, underWay: inProgress }: ServerMetrics): ServerMetrics {
  const copied: ServerMetrics['summaries'] = {};
  for (const name of SUMMARIES) {
    const summary = summaries[name];
    if (summary !== undefined) copied[name] = { ...summary, classes: summary.classes.slice() };
  }
  return { counters: { ...counters }, summaries: copied, underWay: copyUnderWay(inProgress) };
}

function copyUnderWay(inProgress: InProgress): InProgress {
  const { txns, unsynced, fired } = inProgress;
  return { ...inProgress, txns: txns.slice(), unsynced: unsynced.slice(), fired: fired === null ? null : { ...fired } };
}

/** Counter.add: raises a counter. */
export function add({ counters }: ServerMetrics, name: Counter, by = 1): void {
  counters[name] = (counters[name] ?? 0) + by;
}

/** Summary.add. Negative times result from differences between clocks. They are ignored, as in Java. */
export function observe({ summaries }: ServerMetrics, name: SummaryName, value: number): void {
  if (value < 0) return;
  const summary = (summaries[name] ??= { count: 0, sum: 0, min: 0, max: 0, classes: [] });
  summary.min = summary.count === 0 ? value : Math.min(summary.min, value);
  summary.max = Math.max(summary.max, value);
  summary.count += 1;
  summary.sum += value;
  const at = classOf(value);
  while (summary.classes.length <= at) summary.classes.push(0);
  summary.classes[at] = (summary.classes[at] ?? 0) + 1;
}

/** Increments the value last recorded in a summary, from `from` to `from + 1`. */
export function increase(metrics: ServerMetrics, name: SummaryName, from: number): void {
  observe(metrics, name, from + 1);
  const summary = metrics.summaries[name];
  if (summary === undefined) return;

  summary.count -= 1;
  summary.sum -= from;
  summary.classes[classOf(from)] = (summary.classes[classOf(from)] ?? 1) - 1;
  summary.min = leastOf(summary.classes.findIndex((count) => count > 0));
}

/** Each value below this limit has a histogram bucket of its own. */
const EXACT = 64;
/** Number of histogram buckets between one power of two and the next, for values from EXACT up. */
const PARTS = 32;

function classOf(value: number): number {
  const whole = Math.min(Math.floor(value), 0x7fff_ffff);
  if (whole < EXACT) return whole;
  const shift = 26 - Math.clz32(whole);
  return EXACT + (shift - 1) * PARTS + (whole >> shift) - PARTS;
}

/** Smallest value that falls into histogram bucket `at`. */
function leastOf(at: number): number {
  if (at < EXACT) return at;
  const shift = Math.floor((at - EXACT) / PARTS) + 1;
  return (PARTS + ((at - EXACT) % PARTS)) << shift;
}

const EMPTY: Readonly<Summary> = { count: 0, sum: 0, min: 0, max: 0, classes: [] };

export function summaryOf({ summaries }: Readonly<ServerMetrics>, name: SummaryName): Readonly<Summary> {
  return summaries[name] ?? EMPTY;
}

/** UniformSnapshot.getValue; NaN without any values. */
export function quantileOf(summary: Readonly<Summary>, quantile: number): number {
  const { count, min, max } = summary;
  if (count === 0) return NaN;

  const place = quantile * (count + 1);
  if (place < 1) return min;
  if (place >= count) return max;

  const lower = valueAt(summary, Math.floor(place));
  return lower + (place - Math.floor(place)) * (valueAt(summary, Math.floor(place) + 1) - lower);
}

/** Returns the `place`-th smallest value, counted from 1. It's only as precise as its histogram bucket. */
function valueAt({ classes, min, max }: Readonly<Summary>, place: number): number {
  let below = 0;
  const at = classes.findIndex((count) => (below += count) >= place);
  return Math.min(max, Math.max(min, leastOf(at)));
}

/** Whether the summary has percentiles. */
export function isAdvanced(name: SummaryName): boolean {
  const names: readonly string[] = ADVANCED_SUMMARIES;
  return names.includes(name);
}

/** Value of a metric. `double` marks a number that Java prints with decimals. */
export type MetricValue = number | { readonly double: number };

type Form = readonly [prefix: string, of: (summary: Readonly<Summary>) => MetricValue];

/** Values that mntr shows for a summary, with the prefixes of their keys. */
const BASIC_FORMS: readonly Form[] = [
  ['avg', ({ sum, count }) => ({ double: averageOf(sum, count) })],
  ['min', ({ min }) => min],
  ['max', ({ max }) => max],
  ['cnt', ({ count }) => count],
  ['sum', ({ sum }) => sum],
];
const ADVANCED_FORMS: readonly Form[] = [
  ...BASIC_FORMS,
  percentile('p50', 0.5),
  percentile('p95', 0.95),
  percentile('p99', 0.99),
  percentile('p999', 0.999),
];

function percentile(prefix: string, quantile: number): Form {
  return [prefix, (summary) => (summary.count === 0 ? 0 : Math.round(quantileOf(summary, quantile)))];
}

/** All keys of mntr that ServerMetrics provides, with functions that return their values. */
export const METRICS: ReadonlyMap<string, (metrics: Readonly<ServerMetrics>) => MetricValue> = new Map([
  ...COUNTERS.map(
    (name) => [name, ({ counters }: Readonly<ServerMetrics>): MetricValue => counters[name] ?? 0] as const,
  ),
  ...SUMMARIES.flatMap((name) =>
    (isAdvanced(name) ? ADVANCED_FORMS : BASIC_FORMS).map(
      ([prefix, of]) =>
        [`${prefix}_${name}`, (metrics: Readonly<ServerMetrics>): MetricValue => of(summaryOf(metrics, name))] as const,
    ),
  ),
]);
