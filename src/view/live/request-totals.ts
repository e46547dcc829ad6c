/**
 * Sums up a run's requests for the Metrics tab: outcomes, latencies, and outages during each fault, and the rate of
 * successes.
 */

import { firstIndexBeyond } from '../../base/binary-search.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { addLatency, percentile, type Latencies } from '../../measurements/latencies.ts';
import { openWaits, STUCK_US, type Wait } from '../../measurements/outages.ts';
import { NO_WORKLOAD } from '../../measurements/requests.ts';
import type { RequestOutcome } from '../../measurements/samples.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import type { OutcomeCounts } from '../../text/measurements.ts';
import type { FaultSpan } from '../record/fault-spans.ts';
import { endsBefore, requestsIn } from './periods.ts';
import { canDetectLoss, latencyOf, type RequestHistory, type RequestRecord } from './requests.ts';

/** A time without any fault. */
interface Gap {
  readonly from: number;
  readonly to: number;
  /** The event of the fault that ends it; null if none does. */
  readonly next: number | null;
}

export interface RequestTotals extends OutcomeCounts {
  readonly waiting: number;
  /** Of the successful requests; null if there are none. */
  readonly p50: number | null;
  readonly p99: number | null;
  /** The longest that one client waited for an answer; null without requests. */
  readonly outageUs: number | null;
  /** Whether that longest wait is still going on, so that the outage is a lower bound. */
  readonly isOutageOpen: boolean;
  /** Whether any wait is. */
  readonly isUnfinished: boolean;
  /** Number of requests by error. */
  readonly errors: Readonly<Record<string, number>>;
}

export interface RequestReport {
  readonly whole: RequestTotals;
  readonly canDetectLoss: boolean;
  readonly faultless: RequestTotals;
  /** The latest faults. A request or an outage counts for each one that it overlaps. */
  readonly faults: readonly { readonly fault: FaultSpan; readonly totals: RequestTotals }[];
  readonly earlierFaults: number;
}

/** Number of successes per second in each step, from time 0. */
export interface Rates {
  readonly stepUs: number;
  readonly values: readonly number[];
}

const FAULTS_MAX = 12;
const STEPS_MAX = 300;
const SECOND_US = 1_000_000;

export function statusOf({ end, lostBy }: RequestRecord): RequestOutcome | 'waiting' {
  return lostBy > 0 ? 'lost' : (end?.outcome ?? 'waiting');
}

/** `requests` are in the order in which they were made, and `waits` are theirs. */
export function reportRequests(
  requests: readonly RequestRecord[],
  waits: readonly Wait[],
  faults: readonly FaultSpan[],
  now: number,
): RequestReport {
  const indexAt = (time: number): number =>
    firstIndexBeyond(requests.length, (i) => (requests[i]?.at ?? Infinity) >= time);

  // What lasts until now also covers a request that was made just now.
  const endOf = ({ to }: Gap | FaultSpan): number => (to >= now ? Infinity : to);
  const requestsInGap = (gap: Gap): RequestRecord[] =>
    requests
      .slice(indexAt(gap.from), indexAt(endOf(gap)))
      .filter((request) => gap.next === null || endsBefore(request, gap.next));
  const gaps = listGaps(faults, now);
  const isInGap = ({ from, to }: Wait): boolean => {
    const gap = gaps[firstIndexBeyond(gaps.length, (i) => (gaps[i]?.to ?? Infinity) >= to)];
    return gap !== undefined && gap.from <= from;
  };

  return {
    whole: sumUp(requests, waits),
    canDetectLoss: canDetectLoss(requests),
    faultless: sumUp(gaps.flatMap(requestsInGap), waits.filter(isInGap)),
    faults: faults.slice(-FAULTS_MAX).map((fault) => ({
      fault,
      totals: sumUp(
        requestsIn(requests, { ...fault, to: endOf(fault) }),
        waits.filter(({ from, to }) => from < fault.to && to > fault.from),
      ),
    })),
    earlierFaults: Math.max(0, faults.length - FAULTS_MAX),
  };
}

/** The longest wait that reaches past `since`. `reportRequests` calls that an outage. */
export function longestWaitSince(waits: readonly Wait[], since: number): Wait | null {
  return findLongest(waits.filter(({ to }) => to > since));
}

/** A step lasts at least a second. The one that's still going on is left out. */
export function computeRates(requests: readonly RequestRecord[], now: number): Rates {
  const seconds = Math.max(1, Math.ceil(now / SECOND_US / STEPS_MAX));
  const stepUs = seconds * SECOND_US;
  const counts = Array.from({ length: Math.floor(now / stepUs) }, () => 0);
  for (const request of requests) {
    const step = Math.floor((request.end?.at ?? now) / stepUs);
    if (step < counts.length && statusOf(request) === 'confirmed') counts[step] = (counts[step] ?? 0) + 1;
  }

  return { stepUs, values: counts.map((count) => count / seconds) };
}

export function sumUp(requests: readonly RequestRecord[], waits: readonly Wait[]): RequestTotals {
  const counts = { confirmed: 0, failed: 0, unknown: 0, lost: 0, waiting: 0 };
  const latencies: Latencies = new Map();
  const errors = new Map<string, number>();
  for (const request of requests) {
    const { end } = request;
    counts[statusOf(request)] += 1;
    if (end === null || end.error === null) continue;
    if (end.outcome !== 'confirmed') errors.set(end.error, (errors.get(end.error) ?? 0) + 1);
    else if (end.isTimed) addLatency(latencies, end.latencyUs);
  }

  const longest = findLongest(waits);
  return {
    ...counts,
    p50: percentile(latencies, 50),
    p99: percentile(latencies, 99),
    outageUs: longest === null ? null : longest.to - longest.from,
    isOutageOpen: longest?.isUnfinished === true,
    isUnfinished: waits.some(({ isUnfinished }) => isUnfinished),
    errors: Object.fromEntries(errors),
  };
}

/**
 * The waits behind these requests, at the end of the recorded run. A call outside a workload isn't repeated, so its
 * wait ends with it.
 */
export function listWaits(
  requests: readonly RequestRecord[],
  history: RequestHistory,
  measurements: MeasurementState,
  ensemble: Ensemble,
  now: number,
): Wait[] {
  const single: Wait[] = [];
  const nodes = new Map([...measurements.workloads.keys()].map((name) => [name, new Set<number>()]));
  for (const request of requests) {
    const { workload, node, end } = request;
    nodes.get(workload)?.add(node);
    if (workload !== NO_WORKLOAD) continue;

    const [to, lengthUs] = [end?.at ?? now, latencyOf(request, now)];
    single.push({ workload, node, from: to - lengthUs, to, isUnfinished: end === null && lengthUs > STUCK_US });
  }

  const open = [...measurements.workloads.values()].flatMap((tally) => openWaits(measurements, tally, ensemble, now));
  return [...single, ...[...history.waits, ...open].filter(({ workload, node }) => nodes.get(workload)?.has(node))];
}

function listGaps(faults: readonly FaultSpan[], now: number): Gap[] {
  const gaps: Gap[] = [];
  let covered = 0;
  for (const { event, from, to } of faults) {
    if (from > covered) gaps.push({ from: covered, to: from, next: event });
    covered = Math.max(covered, to);
  }
  return covered < now ? [...gaps, { from: covered, to: now, next: null }] : gaps;
}

function findLongest(waits: readonly Wait[]): Wait | null {
  return waits.reduce<Wait | null>(
    (most, each) => (most === null || each.to - each.from > most.to - most.from ? each : most),
    null,
  );
}
