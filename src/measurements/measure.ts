/** The named measurements of a run, each with what it's based on. */

import type { Ensemble } from '../ensemble/ensemble.ts';
import type { MeasuredValue, MeasurementKind, MeasurementUnit, RequestBasis, Stop } from '../text/measurements.ts';
import { percentile } from './latencies.ts';
import { openWaits, STUCK_US, type Wait } from './outages.ts';
import { isElectionPending, isExpiryPending, isLossPending } from './pending.ts';
import type { MeasurementState } from './state.ts';
import { measuredTime, type ClientTally, type RequestTally, type WorkloadTally } from './tally.ts';

export interface Measurement extends MeasuredValue {
  /** `elections`, the name in a `measure`, or a workload's name and what was measured, such as `app p99`. */
  readonly name: string;
}

/** Most requests that the workloads of a scenario can send. The servers' logs keep every write in memory. */
export const REQUESTS_MAX = 1_000_000;

export const ELECTIONS = 'elections';

/** The totals of a workload, or of one of its commands. */
interface Totals extends RequestTally, Pick<WorkloadTally, 'expired' | 'outageUs' | 'measuredUs'> {}

type Measure = readonly [unit: MeasurementUnit, kind: MeasurementKind, value: (totals: Totals) => number | null];

/** Requests that waited for the first connection count only if there are no others. */
function latencyAt(percent: number): Measure[2] {
  return ({ latencies, firstLatencies }) => percentile(latencies, percent) ?? percentile(firstLatencies, percent);
}

export const WORKLOAD_MEASURES: Readonly<Record<string, Measure>> = {
  throughput: [
    'per-second',
    'throughput',
    ({ completed, measuredUs }) => (completed * 1_000_000) / Math.max(1, measuredUs),
  ],
  p50: ['us', 'latency', latencyAt(50)],
  p99: ['us', 'latency', latencyAt(99)],
  outage: ['us', 'outage', ({ outageUs }) => outageUs],
  errors: ['count', 'errors', ({ outcomes }) => outcomes.failed + outcomes.unknown],
  expired: ['count', 'count', ({ expired }) => expired],
  confirmed: ['count', 'count', ({ outcomes }) => outcomes.confirmed],
  failed: ['count', 'count', ({ outcomes }) => outcomes.failed],
  unknown: ['count', 'count', ({ outcomes }) => outcomes.unknown],
  lost: ['count', 'lost', ({ outcomes }) => outcomes.lost],
};

/** What is also measured for each command of a list. */
export const COMMAND_MEASURES = Object.entries(WORKLOAD_MEASURES).filter(([, [, kind]]) =>
  ['throughput', 'latency', 'errors'].includes(kind),
);

/** A program's work has no transaction, so Zablab can't tell whether it took effect or was lost. */
export const PROGRAM_MEASURES = Object.entries(WORKLOAD_MEASURES).filter(
  ([name]) => name !== 'unknown' && name !== 'lost',
);

/** Returns every measurement as if the run ended at `now`. */
export function currentMeasurements(state: MeasurementState, ensemble: Ensemble, now: number): Measurement[] {
  const { workloads, waits, openWait, leaders } = state;
  return [
    ...[...waits].map(([name, { longestUs, hasTimedOut }]): Measurement => {
      const isOpen = name === openWait?.name;
      if (!isOpen && !hasTimedOut) return { name, unit: 'us', kind: 'wait', value: longestUs };
      return {
        name,
        unit: 'us',
        kind: 'wait',
        value: null,
        atLeast: Math.max(longestUs, isOpen ? now - openWait.since : 0),
      };
    }),
    ...[...workloads.values()].flatMap((tally) => measureWorkload(state, tally, ensemble, now)),
    // Electing the first leader is part of startup, so it isn't counted.
    {
      name: ELECTIONS,
      unit: 'count',
      kind: 'count',
      value: Math.max(0, leaders.length - 1),
      ...(isElectionPending(state, ensemble) && { isPending: true }),
    },
  ];
}

/** Each workload's name, with its outage and the requests behind it. */
export function listWorkloads(
  measurements: readonly Measurement[],
): { workload: string; outage: Measurement; requests: RequestBasis }[] {
  return measurements.flatMap((outage) => {
    const { name, kind, requests } = outage;
    return kind === 'outage' && requests !== undefined
      ? { workload: name.replace(/ outage$/, ''), outage, requests }
      : [];
  });
}

function measureWorkload(
  state: MeasurementState,
  tally: WorkloadTally,
  ensemble: Ensemble,
  now: number,
): Measurement[] {
  const waits = openWaits(state, tally, ensemble, now);
  const unfinished = waits.flatMap((wait) => {
    const client = tally.clients.get(wait.node);
    return wait.isUnfinished && client !== undefined ? { ...wait, client } : [];
  });

  // A fault that only catches a workload's last request leaves its other figures valid.
  const blocked = unfinished.filter(({ from, client }) => client.to > now || client.to - from >= STUCK_US);
  const stop = classifyStop(state, blocked);
  const isPending: Readonly<Record<string, boolean>> = {
    lost: isLossPending(state, tally, ensemble),
    expired: isExpiryPending(tally, ensemble, now),
  };

  const isLowerBound: Partial<Record<MeasurementKind, boolean>> = {
    outage: tally.hasUnfinishedWait || unfinished.length > 0,
    errors: unfinished.some(({ client }) => client.to > now),
    lost: isPending['lost'] === true,
  };

  const outageUs = Math.max(tally.outageUs, ...waits.map(({ from, to }) => to - from));
  const shared = { expired: tally.expired, outageUs, measuredUs: measuredTime(tally, now) };
  const measure = (
    subject: string,
    own: RequestTally,
    measures: readonly (readonly [string, Measure])[],
  ): Measurement[] => {
    const requests = basisOf(own, stop);
    return measures.map(([name, [unit, kind, compute]]) => {
      const value = compute({ ...own, ...shared });
      return {
        name: `${subject} ${name}`,
        unit,
        kind,
        value,
        requests,
        ...(isLowerBound[kind] === true && { atLeast: value ?? 0 }),
        ...(isPending[name] === true && { isPending: true }),
      };
    });
  };

  return [
    ...measure(tally.name, tally, tally.isScripted ? Object.entries(WORKLOAD_MEASURES) : PROGRAM_MEASURES),
    ...[...tally.commands].flatMap(([name, own]) => measure(name, own, COMMAND_MEASURES)),
  ];
}

function classifyStop(
  { connected, connectionLimit }: MeasurementState,
  blocked: readonly (Wait & { client: ClientTally })[],
): Stop | null {
  if (blocked.length === 0) return null;
  if (blocked.every(({ node, client }) => !connected.has(node) && client.answeredAt === 0)) {
    return connectionLimit ?? 'unconnected';
  }
  if (blocked.some(({ client }) => client.hasFailed)) return 'stopped';
  return blocked.some(({ from, to }) => to - from >= STUCK_US) ? 'waiting' : 'imminent';
}

function basisOf({ outcomes, rejected, errors }: RequestTally, stop: Stop | null): RequestBasis {
  return {
    succeeded: outcomes.confirmed + outcomes.lost,
    failed: outcomes.failed + outcomes.unknown,
    rejected,
    errors: Object.fromEntries([...errors].sort(([, a], [, b]) => b - a)),
    stop,
  };
}
