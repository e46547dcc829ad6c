/**
 * Finds a bug's onset: the point in a failing run at which the bug takes effect. The run is forked at several points,
 * and each fork is continued many times with new random seeds. The share of forks that violate the same invariant rises
 * where the damage was done.
 *
 * The first points are evenly spaced. Later ones bisect the interval with the steepest rise, down to a single event.
 */

import { assert } from '../base/assert.ts';
import type { PropertyId, Violation } from '../properties/catalog.ts';
import { finalPropertyReports } from '../properties/checker.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun, type Run, type RunOptions } from '../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../simulation/scenario-checker.ts';
import { advanceSimulation, forkSimulation, openSimulation, type StopReason } from '../simulation/simulation.ts';

export interface OnsetPoint {
  /** Number of the event after which the run is forked with new random seeds. */
  readonly event: number;
  /** Virtual time, in microseconds. */
  readonly at: number;
  /** Number of runs that violated the property. */
  readonly fails: number;
  readonly runs: number;
}

export interface OnsetOptions {
  /** Number of runs to fork at each measured point. */
  readonly runs?: number;
  /** Number of evenly spaced points to measure first. */
  readonly coarse?: number;
  /** Maximum number of additional points to measure where the failure rate rises. */
  readonly refined?: number;
}

/** Progress of a search. It can be read at any time. */
export interface OnsetAnalysisProgress {
  readonly violation: Violation;
  /** Results so far, in order of their events. */
  points: readonly OnsetPoint[];
  /** Number of finished runs. */
  runs: number;
  /** Maximum number of runs. */
  readonly runsMax: number;
  /** Number of events in all runs together. */
  events: number;
}

export interface OnsetSearch {
  readonly onset: OnsetAnalysisProgress;
  /** Performs one run per iteration. */
  readonly steps: Generator<void>;
}

export const RUNS_PER_ONSET_POINT = 12;
const COARSE_POINTS = 12;
const REFINED_POINTS_MAX = 12;

/**
 * Prepares a search for `property`, or for the first violated property if it is null. Returns null if there is no such
 * violation.
 */
export function startOnsetSearch(
  scenario: Scenario,
  property: PropertyId | null,
  { runs = RUNS_PER_ONSET_POINT, coarse = COARSE_POINTS, refined = REFINED_POINTS_MAX }: OnsetOptions = {},
  options: RunOptions = {},
): OnsetSearch | null {
  const whole = runToEnd(openRun(scenario, options)).properties.flatMap(({ violation }) => violation ?? []);
  const [violation] = whole
    .filter((each) => property === null || each.property === property)
    .sort((a, b) => a.event - b.event);
  if (violation === undefined) return null;

  const onset: OnsetAnalysisProgress = {
    violation,
    points: [],
    runs: 0,
    runsMax: (coarse + 1 + refined) * runs,
    events: 0,
  };

  const run = openRun(scenario, options);
  const moments = [openSimulation(run)];
  return { onset, steps: search({ run, onset, moments, runs }, coarse, refined) };
}

interface SearchState {
  readonly run: Run;
  readonly onset: OnsetAnalysisProgress;
  /**
   * Simulation states at the measured points, in order. The first is the start of the run; later ones are forked from
   * earlier ones.
   */
  readonly moments: ScenarioSimulation[];
  readonly runs: number;
}

function* search(of: SearchState, coarse: number, refined: number): Generator<void> {
  const { onset } = of;
  for (let i = 0; i <= coarse; i++) yield* measureFailureRate(of, Math.round((i * onset.violation.event) / coarse));
  for (let i = 0; i < refined; i++) {
    const rise = steepestRise(onset.points, 2);
    // A smaller rise in the failure rate may be just noise.
    if (rise === null || (rise.to.fails - rise.from.fails) * MIN_RISE_DIVISOR < of.runs) return;
    yield* measureFailureRate(of, Math.floor((rise.from.event + rise.to.event) / 2));
  }
}

/** The search bisects an interval only if failures rise across it by at least the number of runs divided by this. */
const MIN_RISE_DIVISOR = 10;

export interface FailureRateRise {
  readonly from: OnsetPoint;
  readonly to: OnsetPoint;
}

/**
 * Returns the steepest rise in failure rate between neighboring points (the first, if several tie). Null if the rate
 * never rises.
 */
export function steepestRise(points: readonly OnsetPoint[], eventsMin = 1): FailureRateRise | null {
  let steepest: FailureRateRise | null = null;
  points.forEach((to, i) => {
    const from = points[i - 1];
    if (from === undefined || to.event - from.event < eventsMin || to.fails <= from.fails) return;
    if (steepest === null || to.fails - from.fails > steepest.to.fails - steepest.from.fails) steepest = { from, to };
  });
  return steepest;
}

/**
 * Measures the failure rate of runs forked after `event`. Every point uses the same seeds, so only the fork point
 * affects the result.
 */
function* measureFailureRate(of: SearchState, event: number): Generator<void> {
  const { onset, run, runs } = of;
  if (onset.points.some((point) => point.event === event)) return;

  const moment = forkAfterEvent(of, event);
  let fails = 0;
  for (let i = 1; i <= runs; i++) {
    if (failsAgain(of, moment, `${run.seed} again ${i}`)) fails += 1;
    onset.runs += 1;
    yield;
  }

  const point = { event, at: moment.ensemble.world.now, fails, runs };
  onset.points = [...onset.points, point].sort((a, b) => a.event - b.event);
}

function forkAfterEvent({ moments }: SearchState, event: number): ScenarioSimulation {
  const index = moments.findLastIndex(({ ensemble }) => ensemble.world.events <= event);
  const from = moments[index];
  assert(from !== undefined, 'the first moment is before every event');
  const missing = event - from.ensemble.world.events;
  if (missing === 0) return from;

  const made = forkSimulation(from);
  advanceSimulation(made, { until: Infinity, events: missing });
  assert(made.ensemble.world.events === event, 'the run has that event');
  moments.splice(index + 1, 0, made);
  return made;
}

/**
 * Whether a fork with this seed violates the property again. It gets more time than the original run, because elections
 * may take longer. An event limit ends runs that never settle.
 */
function failsAgain({ onset }: SearchState, moment: ScenarioSimulation, seed: string): boolean {
  const again = forkSimulation(moment, seed);
  const { checker } = again.monitor;
  const { world } = again.ensemble;
  const { property, at, event } = onset.violation;
  const before = world.events;
  const last = EVENT_LIMIT_FACTOR * event + EVENT_LIMIT_MARGIN;
  const stops = (): boolean => checker.violations.some((each) => each.property === property);
  const goOn = (until?: number): StopReason =>
    advanceSimulation(again, { ...(until === undefined ? {} : { until }), events: last - world.events, stops });
  if (!stops() && goOn() === 'time') goOn(at + Math.floor(at / 4) + SLACK_US);
  onset.events += world.events - before;
  return (
    stops() ||
    finalPropertyReports(checker, again.ensemble).some(({ id, status }) => id === property && status === 'violated')
  );
}

const SLACK_US = 2_000_000;
const EVENT_LIMIT_FACTOR = 3;
const EVENT_LIMIT_MARGIN = 3000;
