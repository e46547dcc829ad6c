/**
 * Charts of server metrics over virtual time, as operators watch them. Samples are taken while the run advances and
 * read existing state, so servers count nothing extra.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { serverContextOf, currentServers } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isUp } from '../../kernel/node.ts';
import { servingChain, viewServer } from '../../zookeeper/server/admin/server-view.ts';
import { watchesSummary } from '../../zookeeper/server/watch-manager.ts';
import { countUpToEvent, entriesUpTo } from './binary-search.ts';
import type { EventLog } from './event-log.ts';
import { buildActivityLanes, type ActivityLanes } from './lanes.ts';

/** Metrics of one server at one moment. Its counters restart with each process and each role. */
interface ServerSample {
  readonly received: number;
  readonly answered: number;
  readonly latencyMs: number;
  readonly outstanding: number;
  readonly connections: number;
  readonly watches: number;
  readonly nodes: number;
}

interface Sample {
  readonly event: number;
  readonly at: number;
  /** Metrics of each server; null while it does not serve. */
  readonly servers: readonly (ServerSample | null)[];
}

interface Fsync {
  /** Event that began the fsync. */
  readonly event: number;
  readonly at: number;
  readonly tookMs: number;
}

export interface MetricSeries {
  samples: Sample[];
  readonly fsyncs: Fsync[];
  /** Sampling interval in virtual microseconds. It doubles whenever there are more than `SAMPLES_MAX` samples. */
  everyUs: number;
}

const SAMPLES_MAX = 400;
const INITIAL_INTERVAL_US = 2000;

export function makeMetricSeries(): MetricSeries {
  return { samples: [], fsyncs: [], everyUs: INITIAL_INTERVAL_US };
}

/** Records an fsync that begins, and takes a sample if the interval has passed. */
export function recordMetrics(series: MetricSeries, ensemble: Ensemble): void {
  const { world } = ensemble;
  recordFsync(series.fsyncs, ensemble);
  const last = series.samples.at(-1);
  if (last !== undefined && world.now < last.at + series.everyUs) return;

  series.samples.push(sampleOf(ensemble));
  if (series.samples.length <= SAMPLES_MAX) return;

  series.everyUs *= 2;
  series.samples = series.samples.filter((_, i) => i % 2 === 0);
}

function recordFsync(fsyncs: Fsync[], { world }: Ensemble): void {
  const { id: event, at, node, actor, effect } = world.record;
  if (effect?.type !== 'fsync' || actor !== 'thread') return;

  const { pending } = peek(world.parts, nodeOf(world, node).disk);
  const begun = pending.findLast(({ cause }) => cause === event);
  if (begun !== undefined) fsyncs.push({ event, at, tookMs: (begun.at - at) / 1000 });
}

export function metricsUpTo({ samples, fsyncs, everyUs }: MetricSeries, event: number): MetricSeries {
  return { samples: entriesUpTo(samples, event), fsyncs: entriesUpTo(fsyncs, event), everyUs };
}

function sampleOf(ensemble: Ensemble): Sample {
  const { world } = ensemble;
  const servers = currentServers(ensemble).map(({ node, refs }): ServerSample | null => {
    const ctx = serverContextOf(ensemble, node);
    const chain = isUp(world, node) ? servingChain(ctx) : null;
    if (chain === null) return null;

    const { received, connections, outstanding, nodeCount } = viewServer(ctx, chain);
    const { latency } = peek(world.parts, refs.stats);
    return {
      received,
      answered: latency.count,
      latencyMs: latency.total,
      outstanding,
      connections,
      watches: watchesSummary(world.parts, refs.watches).watchCount,
      nodes: nodeCount,
    };
  });
  return { event: world.events, at: world.now, servers };
}

const METRIC_NAMES = [
  'serving',
  'requests',
  'latency',
  'fsync',
  'outstanding',
  'connections',
  'watches',
  'nodes',
] as const;
export type MetricName = (typeof METRIC_NAMES)[number];

export interface MetricChart {
  readonly name: MetricName;
  /** One value per sample; null if nothing could be measured. */
  readonly values: readonly (number | null)[];
  readonly max: number;
  /** Value at the cursor; null for none. */
  readonly now: number | null;
}

export interface MetricsViewModel {
  readonly times: readonly number[];
  readonly events: readonly number[];
  /** Virtual time at which the last sample's interval ends, in microseconds. */
  readonly to: number;
  /** Index of the cursor's sample in `times` and `events`; -1 before the first. */
  readonly here: number;
  readonly figures: readonly MetricChart[];
  readonly lanes: ActivityLanes;
}

export function metricsViewModel(eventLog: EventLog, event: number, names: NameLookup): MetricsViewModel {
  const { samples, fsyncs, everyUs } = eventLog.figures;
  const to = (samples.at(-1)?.at ?? 0) + everyUs;
  const here = countUpToEvent(samples, event) - 1;
  const figures = METRIC_NAMES.map((name): MetricChart => {
    const values = readValues(name, samples, fsyncs);
    return {
      name,
      values,
      max: values.reduce<number>((most, value) => Math.max(most, value ?? 0), 0),
      now: values[here] ?? null,
    };
  });

  return {
    times: samples.map(({ at }) => at),
    events: samples.map((sample) => sample.event),
    to,
    here,
    figures,
    lanes: buildActivityLanes(eventLog, names, to),
  };
}

function readValues(name: MetricName, samples: readonly Sample[], fsyncs: readonly Fsync[]): (number | null)[] {
  if (name === 'fsync') return slowestFsyncs(samples, fsyncs);
  return name === 'requests'
    ? requestRates(samples)
    : samples.map((sample, i) => METRIC_READERS[name](sample, samples[i - 1]));
}

/** Over a shorter window, one request in 2 ms would read as 500 a second. */
const RATE_WINDOW_US = 1_000_000;

function requestRates(samples: readonly Sample[]): number[] {
  let total = 0;
  const totals = samples.map((sample, i) => (total += growth('received', sample, samples[i - 1] ?? sample)));
  let first = 0;
  return samples.map(({ at }, i) => {
    while ((samples[first + 1]?.at ?? Infinity) <= at - RATE_WINDOW_US) first += 1;
    return (
      (((totals[i] ?? 0) - (totals[first] ?? 0)) * 1_000_000) / Math.max(RATE_WINDOW_US, at - (samples[first]?.at ?? 0))
    );
  });
}

/** Returns the longest fsync that began in each sample's interval; null for none. */
function slowestFsyncs(samples: readonly Sample[], fsyncs: readonly Fsync[]): (number | null)[] {
  const slowest: (number | null)[] = samples.map(() => null);
  let i = 0;
  for (const { event, tookMs } of fsyncs) {
    while (event >= (samples[i + 1]?.event ?? Infinity)) i += 1;
    slowest[i] = Math.max(slowest[i] ?? 0, tookMs);
  }
  return slowest;
}

type MetricReader = (sample: Sample, before: Sample | undefined) => number | null;

const METRIC_READERS: Readonly<Record<Exclude<MetricName, 'fsync' | 'requests'>, MetricReader>> = {
  serving: ({ servers }) => servers.filter((server) => server !== null).length,
  latency: (sample, before) => {
    const answered = before === undefined ? 0 : growth('answered', sample, before);
    return before === undefined || answered === 0 ? null : growth('latencyMs', sample, before) / answered;
  },
  outstanding: sumOf('outstanding'),
  connections: sumOf('connections'),
  watches: sumOf('watches'),
  nodes: ({ servers }) => servers.reduce((most, server) => Math.max(most, server?.nodes ?? 0), 0),
};

function sumOf(field: keyof ServerSample): MetricReader {
  return ({ servers }) => servers.reduce((sum, server) => sum + (server?.[field] ?? 0), 0);
}

/** Returns the growth of a counter over all servers. A counter that fell has restarted from 0. */
function growth(field: keyof ServerSample, { servers }: Sample, before: Sample): number {
  return servers.reduce((sum, server, i) => {
    const now = server?.[field] ?? 0;
    const then = before.servers[i]?.[field] ?? 0;
    return sum + (now < then ? now : now - then);
  }, 0);
}
