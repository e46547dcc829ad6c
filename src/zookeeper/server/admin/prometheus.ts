/** Metrics under the names and types of ZooKeeper's PrometheusMetricsProvider, for its endpoint and for `mntr`. */

import { peek } from '../../../base/parts.ts';
import { hasNewMonitoringNames } from '../config/features.ts';
import { doubleText } from '../config/java-text.ts';
import type { ServerContext } from '../context.ts';
import {
  COUNTERS,
  isAdvanced,
  isInRelease,
  quantileOf,
  SUMMARIES,
  summaryOf,
  type MetricValue,
  type SummaryName,
} from './server-metrics.ts';

export type NamedValue = readonly [name: string, value: string | MetricValue];

interface Summary {
  readonly name: SummaryName;
  readonly count: number;
  readonly sum: number;
  readonly quantiles: readonly (readonly [quantile: number, value: number])[];
}

function countersOf(ctx: ServerContext): (readonly [string, number])[] {
  const { metrics } = peek(ctx.parts, ctx.refs.stats);
  return metrics === null
    ? []
    : COUNTERS.filter((name) => isInRelease(ctx.config, name)).map((name) => [name, metrics.counters[name] ?? 0]);
}

function summariesOf(ctx: ServerContext): Summary[] {
  const { metrics } = peek(ctx.parts, ctx.refs.stats);
  if (metrics === null) return [];
  return SUMMARIES.filter((name) => isInRelease(ctx.config, name)).map((name) => {
    const summary = summaryOf(metrics, name);
    const quantiles = isAdvanced(name) ? [0.5, hasNewMonitoringNames(ctx.config) ? 0.95 : 0.9, 0.99] : [0.5];
    return {
      name,
      count: summary.count,
      sum: summary.sum,
      quantiles: quantiles.map((each) => [each, quantileOf(summary, each)]),
    };
  });
}

/** Returns the body of `/metrics`, in the text format 0.0.4. */
export function prometheusText(ctx: ServerContext, gauges: readonly NamedValue[]): string {
  const isNew = hasNewMonitoringNames(ctx.config);
  const families = [
    ...gauges.flatMap(([name, value]) =>
      typeof value === 'string' ? [] : family(name, 'gauge', [['', goText(numberOf(value))]]),
    ),
    ...countersOf(ctx).map(([name, value]) => family(isNew ? `${name}_total` : name, 'counter', [['', goText(value)]])),
    ...summariesOf(ctx).map(({ name, count, sum, quantiles }) =>
      family(name, 'summary', [
        ...quantiles.map(
          ([quantile, value]) => [`{quantile="${quantile}"${isNew ? '' : ','}}`, goText(value)] as const,
        ),
        ['_count', isNew ? String(count) : goText(count)],
        ['_sum', goText(sum)],
      ]),
    ),
  ];
  return families.join('');
}

/** Returns what the provider hands to `mntr` (PrometheusMetricsProvider.dump). Every number is a double there. */
export function prometheusDump(ctx: ServerContext, gauges: readonly NamedValue[]): NamedValue[] {
  const samples = summariesOf(ctx).flatMap(({ name, count, sum, quantiles }): (readonly [string, number])[] => {
    const spread = quantiles.map(([quantile, value]) => [`${name}{quantile="${quantile}"}`, value] as const);
    const totals = [[`${name}_count`, count] as const, [`${name}_sum`, sum] as const];
    if (!hasNewMonitoringNames(ctx.config)) return [...spread, ...totals];
    return [[`${name}_avg`, count === 0 ? 0 : sum / count], ...totals, ...(isAdvanced(name) ? spread : [])];
  });
  return [...gauges, ...countersOf(ctx), ...samples].map(([name, value]) => [
    name,
    typeof value === 'number' ? { double: value } : value,
  ]);
}

function numberOf(value: MetricValue): number {
  return typeof value === 'object' ? value.double : value;
}

/** Formats one metric. Each sample consists of the text after the metric's name, and a value. */
function family(
  name: string,
  type: 'gauge' | 'counter' | 'summary',
  samples: readonly (readonly [string, string])[],
): string {
  return `# HELP ${name} ${name}\n# TYPE ${name} ${type}\n${samples.map(([rest, value]) => `${name}${rest} ${value}\n`).join('')}`;
}

/** Collector.doubleToGoString. Gauges may be -1. */
export function goText(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  return value < 0 ? `-${doubleText(-value)}` : doubleText(value);
}
