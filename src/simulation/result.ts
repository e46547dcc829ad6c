/** Runs a scenario to its end, and builds its result. */

import { formatCount } from '../base/english.ts';
import { hashText } from '../base/hash.ts';
import { zxidHex } from '../base/zxid.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { isRemoved, serverView } from '../ensemble/views.ts';
import { REQUESTS_MAX, type Measurement } from '../measurements/measure.ts';
import type { MeasurementState } from '../measurements/state.ts';
import { finalPropertyReports, type PropertyReport } from '../properties/checker.ts';
import { DURATION_DEFAULTS } from '../scenario/defaults.ts';
import type { Scenario, ScriptLine } from '../scenario/parse-scenario.ts';
import { unfiredFaultResults } from './lapses.ts';
import { failsRun, measurementsAt, unperformedLineResult, type ExpectationResult } from './outcome.ts';
import { measureReadings } from './readings.ts';
import type { Run } from './run-scenario.ts';
import type { ScenarioSimulation } from './scenario-checker.ts';
import { hasPendingWork, nextEventTime, hasEnded, advanceSimulation, openSimulation } from './simulation.ts';
import { finalExpectationResults, unexpectedViolations, hasOwnMutations } from './verdict.ts';
import { listWarnings } from './warnings/list-warnings.ts';
import type { RunWarning } from './warnings/warning.ts';

export interface RunResult {
  readonly scenario: string;
  readonly seed: string;
  readonly preset: string;
  readonly mutations: readonly string[];
  readonly mode: 'fine' | 'coarse';
  readonly ok: boolean;
  readonly events: number;
  readonly virtualUs: number;
  readonly traceHash: string;
  readonly properties: readonly PropertyReport[];
  readonly expectations: readonly ExpectationResult[];
  readonly measurements: readonly Measurement[];
  readonly warnings: readonly RunWarning[];
  /** First unexpected violation, or else the first violation in catalog order; null for none. */
  readonly violation: PropertyReport | null;
  /** Violations that the scenario does not expect. */
  readonly unexpected: readonly PropertyReport[];
  readonly servers: readonly {
    readonly name: string;
    readonly sid: number;
    readonly state: string;
    readonly epoch: number;
    readonly zxid: string;
    /** Preset of the server's release. */
    readonly preset: string;
  }[];
}

/** A run's last event can be long before its end, and clients wait for all that time. */
export function timeReached(simulation: ScenarioSimulation): number {
  const end = simulation.monitor.endsAt(hasPendingWork(simulation));
  return Math.max(simulation.ensemble.world.now, nextEventTime(simulation) > end ? end : 0);
}

function requestLimitResults({ scenario }: Run, { submitted }: MeasurementState): ExpectationResult[] {
  if (submitted <= REQUESTS_MAX) return [];
  const place = scenario.lines.findLast(({ verb }) => verb === 'workload')?.place ?? scenario.placeOf(['script']);
  const found = 'the run stopped early at that limit. Give the workloads a shorter "for", or a "rate"';
  return [{ text: `the workloads send at most ${formatCount(REQUESTS_MAX)} requests`, place, ok: false, found }];
}

/** A script that doesn't finish in time has its own failure. */
function timeLimitResults({ scenario, untilUs, recorded }: Run, { monitor }: ScenarioSimulation): ExpectationResult[] {
  const { scriptDone, faultsEndAt, workloadsEndAt } = monitor.outcome;
  const isCutShort = Math.max(faultsEndAt, workloadsEndAt) > DURATION_DEFAULTS.runUs;
  if (untilUs !== null || recorded !== null || !scriptDone || !isCutShort) return [];

  const timed = [...scenario.lines, ...scenario.clicks.map(({ line }) => line)];
  const [longest] = timed.toSorted((a, b) => durationOf(b) - durationOf(a));
  const found = 'the run reached its limit of one hour first. To run for longer, add a key such as "until: 3h"';
  return [
    {
      text: longest?.text ?? 'the faults end',
      place: longest?.place ?? scenario.placeOf(['script']),
      ok: false,
      found,
    },
  ];
}

function durationOf(line: ScriptLine): number {
  return (line.verb === 'workload' ? line.value.for : line.for) ?? 0;
}

/** The result of each entry under `expect`, in their order. */
export function listFinalExpectations(
  { document, placeOf }: Scenario,
  { expectations }: RunResult,
): (ExpectationResult | undefined)[] {
  return (document.expect ?? []).map((_, i) => {
    const { line, column } = placeOf(['expect', i]);
    return expectations.find(({ place }) => place.line === line && place.column === column);
  });
}

/**
 * Runs the scenario to its end and returns the result. `onEvent` is called after the invariants have been checked for
 * each event.
 */
export function runToEnd(run: Run, onEvent?: (ensemble: Ensemble) => void): RunResult {
  const simulation = openSimulation(run, onEvent);
  advanceSimulation(simulation);
  return buildRunResult(run, simulation);
}

/**
 * Plays a run to its end, but for no more than `events` events, and yields after every `slice` of them. Returns its
 * result, and the event at which a line first failed on the way.
 */
export function* playToResult(
  run: Run,
  simulation: ScenarioSimulation,
  { events, slice }: { readonly events: number; readonly slice: number },
): Generator<void, { readonly result: RunResult; readonly failedAt: number | null }> {
  const { world } = simulation.ensemble;
  const { decided } = simulation.monitor.outcome;
  let failedAt: number | null = null;
  let seen = 0;

  const stops = (): boolean => {
    if (failedAt === null && decided.length > seen && decided.slice(seen).some(failsRun)) failedAt = world.events;
    seen = decided.length;
    return world.events >= events;
  };

  while (advanceSimulation(simulation, { events: slice, stops }) === 'events') yield;

  return { result: buildRunResult(run, simulation), failedAt };
}

/** Returns the result at the end of the run or at any earlier moment. */
export function buildRunResult(run: Run, simulation: ScenarioSimulation): RunResult {
  const { ensemble, monitor, coming, next } = simulation;
  const { world } = ensemble;
  const isOver = hasEnded(simulation);
  const properties = finalPropertyReports(monitor.checker, ensemble);
  const violated = properties.filter(({ status }) => status === 'violated');
  const measurements = [
    ...measurementsAt(monitor, ensemble, timeReached(simulation)),
    ...(monitor.outcome.settling?.figures?.readings ??
      measureReadings(monitor.outcome.readings, ensemble, timeReached(simulation))),
  ];

  const expectations = [
    ...finalExpectationResults(monitor.outcome, run.scenario, ensemble, properties, hasOwnMutations(run), measurements),
    ...requestLimitResults(run, monitor.measurements),
    ...(isOver
      ? [...unfiredFaultResults(monitor.outcome, run.scenario, ensemble), ...timeLimitResults(run, simulation)]
      : []),
    ...coming
      .slice(next)
      .flatMap(({ what }) =>
        what !== null && 'verb' in what ? [unperformedLineResult(what, 'the run ended before this step')] : [],
      ),
  ];

  const unexpected = unexpectedViolations(run.scenario, properties, hasOwnMutations(run), run.mutations);
  return {
    scenario: run.scenario.document.name,
    seed: run.seed,
    preset: run.preset,
    mutations: run.mutations.map(({ id }) => id),
    mode: run.mode,
    ok: !expectations.some(failsRun) && unexpected.length === 0,
    events: world.events,
    virtualUs: world.now,
    traceHash: hashText(world.hash),
    properties,
    expectations,
    measurements,
    warnings: listWarnings(run, simulation, isOver),
    violation: unexpected[0] ?? violated[0] ?? null,
    unexpected,
    servers: ensemble.servers.map(({ node, preset }) => {
      const { name, sid, power, state, currentEpoch, lastProcessedZxid } = serverView(ensemble, node);
      // A removed server has no state.
      const shown = isRemoved(ensemble, node) ? 'removed' : power === 'up' ? state : power;
      return { name, sid, state: shown, epoch: currentEpoch, zxid: zxidHex(lastProcessedZxid), preset };
    }),
  };
}
