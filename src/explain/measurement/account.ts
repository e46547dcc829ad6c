/** Explains a missed measurement: where a time went, what a count consists of, or what limited a throughput. */

import { assert } from '../../base/assert.ts';
import { percentile } from '../../measurements/latencies.ts';
import { currentMeasurements, type Measurement } from '../../measurements/measure.ts';
import { STUCK_US } from '../../measurements/outages.ts';
import type { MeasurementState } from '../../measurements/state.ts';
import { measuredTime, type WorkloadTally } from '../../measurements/tally.ts';
import type { ScriptLine } from '../../scenario/parse-scenario.ts';
import type { Threshold } from '../../scenario/workloads/measurement-names.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { withSteps, type Account } from '../line/account.ts';
import { causeOf } from '../line/cause.ts';
import { explainObstacle, stepsDuring } from '../line/outage.ts';
import type { Scene } from '../line/record.ts';
import type { Waiter } from '../line/wordings/measurements.ts';
import {
  accountForElections,
  accountForExpiries,
  accountForLosses,
  accountForRequests,
  type CountedRequests,
} from './counts.ts';
import type { Span } from './critical-path.ts';
import { lengthOf, sum, sumPieces } from './pieces.ts';
import { finishMeasurementRecord, subjectOf, type MeasurementRecord } from './record.ts';
import type { TimeSplit } from './time-split.ts';
import { accountForUnfinishedWait, examineWait, type UnfinishedWait } from './unfinished-wait.ts';

/** A run at the moment when its measurement was checked. */
export interface MeasuredScene {
  readonly scene: Scene;
  readonly state: MeasurementState;
  readonly record: MeasurementRecord;
  readonly lines: readonly ScriptLine[];
  /** The measured waits that timed out, by name. */
  readonly timeouts: ReadonlyMap<string, UnfinishedWait>;
  /** A run can end some time after its last event. */
  readonly now: number;
  /** Repeats the run. */
  readonly splitTime: (span: Span) => Generator<void, TimeSplit>;
}

interface WorkloadMiss extends MeasuredScene, CountedRequests {
  readonly threshold: Threshold;
  readonly measured: Measurement;
  readonly workload: WorkloadTally;
}

interface SpanAccount extends Account {
  readonly saturated: TimeSplit['busiest'];
}

/** A resource that's this busy is a bottleneck. */
const SATURATED_SHARE = 0.9;
/** An outage or errors explain a throughput if they cost this much of it. */
const COSTLY_SHARE = 0.1;

export function* accountForMeasurement(run: MeasuredScene, threshold: Threshold): Generator<void, Account> {
  const { scene, state, record, now } = run;
  const { ensemble } = scene;
  finishMeasurementRecord(record, state, ensemble, now);
  const measured = currentMeasurements(state, ensemble, now).find(({ name }) => name === threshold.name);
  if (measured === undefined) return { cause: null, steps: [] };

  const wait = record.waits.get(measured.name);
  if (wait !== undefined) return yield* accountForMeasuredWait(run, measured.name, wait);

  const [name = '', measure] = measured.name.split(' ');
  if (measure === undefined) return accountForElections(scene, state);

  const workload = [...state.workloads.values()].find((each) => each.name === name || each.commands.has(name));
  assert(workload !== undefined, 'a measurement with a subject belongs to a workload');
  const subject = subjectOf(record, name);
  const miss = { ...run, threshold, measured, name, subject, workload, tally: workload.commands.get(name) ?? workload };
  if (measured.kind === 'latency') return yield* accountForLatency(miss, measure === 'p99' ? 99 : 50);

  if (measured.kind === 'outage') {
    return yield* accountForOutage(miss, threshold.than === 'below' ? threshold.limit : 0);
  }

  if (measured.kind === 'throughput') return yield* accountForThroughput(miss);
  if (measure === 'expired') return accountForExpiries(scene, subject);
  return measure === 'lost' ? accountForLosses(scene, subject) : accountForRequests(miss, measure);
}

function* accountForMeasuredWait(run: MeasuredScene, name: string, span: Span): Generator<void, Account> {
  const { scene, state, lines, timeouts, now } = run;
  const split = yield* accountForSpan(run, span, { is: 'script' });

  const isStillOpen = state.openWait?.name === name && span.to === now;
  const wait = isStillOpen
    ? examineWait(scene, lines[scriptStateOf(scene.ensemble.world).line])
    : (timeouts.get(name) ?? null);
  if (wait === null || split.cause === null) return split;

  const { cause: because, steps } = yield* accountForUnfinishedWait(wait);
  if (because === null) return withSteps(split, steps);
  return { cause: { ...split.cause, because }, steps: [...steps, ...split.steps] };
}

function* accountForSpan(
  { scene, splitTime }: MeasuredScene,
  span: Span,
  waiter: Waiter,
): Generator<void, SpanAccount> {
  const { pieces, busiest } = yield* splitTime(span);
  const saturated = busiest !== null && busiest.share >= SATURATED_SHARE ? busiest : null;
  const facts = { waiter, from: span.from, isFinished: span.endEvent !== null, parts: sumPieces(pieces), saturated };
  return {
    cause: causeOf('time-split', facts, { because: explainObstacle(scene, span) }),
    steps: stepsDuring(scene, span),
    saturated,
  };
}

/** The request whose latency is the percentile's figure. */
function findRequest({ subject, tally }: WorkloadMiss, percent: number): Span | undefined {
  return (
    subject.timed.get(percentile(tally.latencies, percent) ?? NaN) ??
    subject.untimed.get(percentile(tally.firstLatencies, percent) ?? NaN)
  );
}

function nameClient({ scene }: WorkloadMiss, { client }: Span): string {
  assert(client !== null, "a workload's wait has a client");
  return scene.names.node(client);
}

function splitRequest(miss: WorkloadMiss, request: Span, percent: number): Generator<void, SpanAccount> {
  return accountForSpan(miss, request, { is: 'request', client: nameClient(miss, request), percent });
}

function hasStopped({ measured }: WorkloadMiss): boolean {
  return (measured.requests?.stop ?? null) !== null;
}

function* accountForLatency(miss: WorkloadMiss, percent: number): Generator<void, Account> {
  const { measured, threshold } = miss;
  const request = findRequest(miss, percent);
  const excess = (measured.value ?? 0) - threshold.limit;
  if (request !== undefined && (threshold.than === 'below' ? excess >= 0 : excess <= 0)) {
    return yield* splitRequest(miss, request, percent);
  }

  // The figure itself is fine, or missing, so the requests that didn't succeed are what's wrong.
  return hasStopped(miss) ? yield* accountForOutage(miss, Infinity) : accountForRequests(miss, 'confirmed');
}

/** If the longest wait is shorter than `tooLongUs`, then the check failed because of one that never ended. */
function* accountForOutage(miss: WorkloadMiss, tooLongUs: number): Generator<void, Account> {
  const { longestWait, unfinishedWait } = subjectOf(miss.record, miss.workload.name);
  if (longestWait === null) return accountForRequests(miss, 'confirmed');
  const wait =
    lengthOf(longestWait) < tooLongUs && longestWait.endEvent !== null ? (unfinishedWait ?? longestWait) : longestWait;
  return yield* accountForSpan(miss, wait, {
    is: wait === longestWait ? 'longest' : 'last',
    client: nameClient(miss, wait),
  });
}

function* accountForThroughput(miss: WorkloadMiss): Generator<void, Account> {
  const { threshold, workload } = miss;
  const { rates } = subjectOf(miss.record, workload.name);
  const rate = rates.size === 0 ? Infinity : sum(rates.values());
  if (threshold.than === 'below' || rate > threshold.limit) return yield* accountForShortfall(miss);

  const { failed = 0, succeeded = 0 } = miss.measured.requests ?? {};
  const isShort = hasStopped(miss) || failed > COSTLY_SHARE * (failed + succeeded);
  const { cause: because, steps } = isShort ? yield* accountForShortfall(miss) : { cause: null, steps: [] };
  return { cause: causeOf('own-rate', { rate }, { because }), steps };
}

/** Why the throughput isn't higher, apart from the workload's rate. */
function* accountForShortfall(miss: WorkloadMiss): Generator<void, Account> {
  const { threshold, measured, workload, name, now } = miss;
  const { rates, outstanding, longestWait } = subjectOf(miss.record, workload.name);
  const isTooLow = threshold.than === 'above' && (measured.value ?? 0) <= threshold.limit;
  if (hasStopped(miss)) return yield* accountForOutage(miss, Infinity);

  const request = findRequest(miss, 50);
  const { succeeded = 0, failed = 0, rejected = 0 } = measured.requests ?? {};
  if (!isTooLow || request === undefined || rejected >= COSTLY_SHARE * (succeeded + rejected)) {
    return accountForRequests(miss, 'confirmed');
  }

  const costlyUs = COSTLY_SHARE * measuredTime(workload, now);
  if (longestWait !== null && lengthOf(longestWait) >= Math.max(STUCK_US, 2 * lengthOf(request), costlyUs)) {
    return yield* accountForOutage(miss, 0);
  }

  // Clients with a rate don't wait for replies, so latency limits them only if a backlog builds up.
  if (rates.size > 0 && outstanding.size === 0 && lengthOf(findRequest(miss, 99) ?? request) < costlyUs) {
    const counts = accountForRequests(miss, 'confirmed');
    return failed > 0 ? counts : { ...counts, cause: causeOf('kept-up', { workload: name }) };
  }

  const { cause: because, steps, saturated } = yield* splitRequest(miss, request, 50);
  if (saturated !== null) {
    return { cause: causeOf('busy-resource', { resource: saturated.resource }, { because }), steps };
  }

  const isClosedLoop = outstanding.size > 0 && outstanding.size === rates.size;
  return {
    cause: isClosedLoop ? causeOf('few-in-flight', { count: sum(outstanding.values()) }, { because }) : because,
    steps,
  };
}
