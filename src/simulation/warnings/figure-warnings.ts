/** Warnings about figures that don't measure what the scenario asks. */

import { listIncompleteOutages, type IdlePeriods } from '../../measurements/idle-periods.ts';
import { ELECTIONS, type Measurement } from '../../measurements/measure.ts';
import { formatFlowYaml } from '../../scenario/click.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { listMeasuredNames } from '../../scenario/programs/client-programs.ts';
import { parseThreshold, workloadNames } from '../../scenario/workloads/measurement-names.ts';
import type { RequestBasis } from '../../text/measurements.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/** A wait ends before the work that follows it begins, so it's shorter than the idle period. */
const AWAITED_SHARE = 0.5;

export function figureWarnings(scenario: Scenario, measurements: readonly Measurement[]): RunWarning[] {
  return [figuresWithoutSamples, pendingCounts, emptyWaits].flatMap((find) => find(scenario, measurements));
}

/** Leaves out the measurements of requests that all failed, for a cause that a warning names. */
export function withoutExplained(measurements: readonly Measurement[], warnings: readonly RunWarning[]): Measurement[] {
  return measurements.filter(
    ({ requests }) =>
      requests?.succeeded !== 0 ||
      !warnings.some(({ explains }) => explains !== undefined && explains in requests.errors),
  );
}

/**
 * A scenario that asks about the outage always gets this. One that picks no figures gets it unless another workload's
 * outage shows the period, because then a client does wait for the work.
 */
export function idleWarnings(
  scenario: Scenario,
  measurements: readonly Measurement[],
  all: readonly IdlePeriods[],
  now: number,
): RunWarning[] {
  return listIncompleteOutages(measurements, all, now).flatMap(({ name, idleUs }): RunWarning[] => {
    const others = measurements.filter((each) => each.kind === 'outage' && each.name !== name);
    const isAwaited = others.some(({ value, atLeast }) => (value ?? atLeast ?? 0) >= AWAITED_SHARE * idleUs);
    if (!requestedFigures(scenario).includes(name) && (scenario.shown.length > 0 || isAwaited)) return [];

    const text = `"${name}" leaves out a longer period in which no process began a request. To count it, call measure() in a client that waits for the work`;
    return [{ kind: 'no-samples', text, place: NO_PLACE }];
  });
}

function requestedFigures({ document, shown }: Scenario): string[] {
  const limited = (document.expect ?? []).map((each) =>
    'before' in each ? null : parseThreshold(expectedCondition(each) ?? '')?.name,
  );
  return [...shown, ...limited.flatMap((name) => name ?? [])];
}

/** A possible loss always gets a warning, and another count only if the scenario asks about it. */
function pendingCounts(scenario: Scenario, measurements: readonly Measurement[]): RunWarning[] {
  const requested = requestedFigures(scenario);
  return measurements
    .filter(({ name, kind, isPending }) => isPending === true && (kind === 'lost' || requested.includes(name)))
    .map((each) => ({
      kind: 'unfinished',
      text: `"${each.name}" isn't final, because ${describePending(each)}`,
      place: NO_PLACE,
    }));
}

function describePending({ name, kind }: Measurement): string {
  if (kind === 'lost') {
    return 'a disk may have lost writes, and only the next leader will show that. End with "recover: all"';
  }
  const cause =
    name === ELECTIONS ? 'before the servers had replaced their leader' : 'while a session was without heartbeats';
  return `the run ended ${cause}. End with a longer "wait"`;
}

function emptyWaits({ lines }: Scenario, measurements: readonly Measurement[]): RunWarning[] {
  return measurements
    .filter(({ kind, value }) => kind === 'wait' && value === 0)
    .flatMap(({ name }): RunWarning[] => {
      const line = lines.find(({ measure }) => measure === name);
      if (line?.verb !== 'until') return [];
      const advice = `To see for how long it's false, end with a "wait" and add "show: ${formatFlowYaml([line.value])}"`;
      return [
        {
          kind: 'no-effect',
          text: `"${name}" measured no wait, because its condition already held when the line began. ${advice}`,
          place: line.place,
        },
      ];
    });
}

function figuresWithoutSamples(
  { lines, document, keyPlaceOf }: Scenario,
  measurements: readonly Measurement[],
): RunWarning[] {
  const subjects = [
    ...lines.flatMap((line) =>
      line.verb === 'workload' && line.value.rate !== 0
        ? workloadNames(line).map((name) => ({ name, place: line.place }))
        : [],
    ),
    ...listMeasuredNames(document).map((name) => ({ name, place: keyPlaceOf(['program']) })),
  ];
  return measurements.flatMap(({ name, value, requests }): RunWarning[] => {
    const [subject = '', measure] = name.split(' ');
    if (measure !== 'p50' || value !== null || requests === undefined) return [];
    const place = subjects.find((each) => each.name === subject.split('.')[0])?.place;
    return place === undefined
      ? []
      : [{ kind: 'no-samples', text: `${subject} has no latency, because ${describeMissingSamples(requests)}`, place }];
  });
}

function describeMissingSamples({ succeeded, errors }: RequestBasis): string {
  if (succeeded > 0) return 'none of its requests succeeded after its warmup';
  const [error] = Object.keys(errors);
  return `none of its requests succeeded${error === undefined ? '' : ` (${error})`}`;
}
