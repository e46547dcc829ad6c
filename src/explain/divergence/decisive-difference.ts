/**
 * Finds the decision that causes a violation. The first event that a mutation changes is often harmless: every joining
 * server may write its files in the wrong order, and only one of them fails, much later.
 *
 * The run is therefore repeated with the mutation up to some event and with the correct rules afterwards. A binary
 * search finds the last decision at which the correction still prevents the violation. Up to that decision both runs
 * have the same history.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { DecisionTable } from '../../mutations/mutation.ts';
import {
  decisionDifferences,
  switchDecisionsAtEvent,
  observeDecisionReads,
  type DecisionTableWrapper,
} from '../../mutations/observe-decisions.ts';
import type { Violation } from '../../properties/catalog.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { forkSimulation, openSimulation } from '../../simulation/simulation.ts';
import { violationToExplain, runToCompletion, replayToEvent, runInSlices } from '../run-in-slices.ts';
import { compareRuns, type FirstDifference } from './first-difference.ts';
import { findCauses, fixBugs, type Fix } from './fix.ts';

/** Compares the buggy and fixed runs at the event whose decision causes the violation. Null if there's no such event. */
export function differenceAtDecisiveEvent(
  scenario: Scenario,
  options: RunOptions = {},
  known?: Fix,
): FirstDifference | null {
  const found = findDecision(scenario, options, known);
  if (found === null) return null;
  const { event, fix } = found;
  return compareRuns(
    scenario,
    options,
    { ...options, wrapDecisions: switchDecisionsAtEvent(event, fix.decisions) },
    event - 1,
  );
}

/**
 * Returns the number of the event whose buggy decision causes the violation. Null if nothing is violated, if the fixed
 * run violates an invariant too, or if the invariant is I-LIVE, because fixing a bug restores liveness at any time.
 */
export function findDecisiveEvent(scenario: Scenario, options: RunOptions = {}): number | null {
  return findDecision(scenario, options)?.event ?? null;
}

function findDecision(
  scenario: Scenario,
  options: RunOptions,
  known?: Fix,
): { readonly event: number; readonly fix: Fix } | null {
  const violation = violationToExplain(scenario, runToEnd(openRun(scenario, options)));
  if (violation === null || violation.property === 'I-LIVE') return null;

  const fix = known ?? fixBugs(scenario, options, runToCompletion(findCauses(scenario, options, violation)).flat());
  const event = runToCompletion(searchDecisiveEvent(scenario, options, violation, fix));
  return event === null ? null : { event, fix };
}

/**
 * Finds the last decision at which the fix still prevents the violation. Each attempt forks the run at its decision, so
 * the search costs a few runs if the cause is close to the violation.
 */
export function* searchDecisiveEvent(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
  fix: Fix,
): Generator<void, number | null> {
  if (fix.bugs.length === 0) return null;
  const right = fix.decisions;
  const requested = yield* differingDecisionEvents(scenario, options, right, violation);

  // Switches the running fork from the buggy rules to the fixed ones. All forks share one table of rules.
  let isFixed = false;
  const wrapDecisions: DecisionTableWrapper = (table) =>
    switchDecisionsAtEvent(1, right)(table, () => (isFixed ? 1 : 0));
  let base = openSimulation(openRun(scenario, { ...options, wrapDecisions }));

  // Binary search invariant: applying the fix at `requested[inTime]` prevents the violation, and applying it at
  // `requested[late]` doesn't.
  let inTime = -1;
  let late = requested.length;
  while (late - inTime > 1) {
    const middle = inTime === -1 ? 0 : (inTime + late) >> 1;
    const before = forkSimulation(base);
    isFixed = false;
    yield* replayToEvent(before, (requested[middle] ?? 0) - 1);
    isFixed = true;
    if (yield* avoidsViolation(forkSimulation(before), violation, fix)) [inTime, base] = [middle, before];
    else late = middle;
  }

  return requested[inTime] ?? null;
}

/** Events that a corrected run may take beyond the original violation before it counts as correct. */
const EXTRA_EVENTS_MAX = 50_000;

function* avoidsViolation(
  simulation: ScenarioSimulation,
  { event, at, property }: Violation,
  fix: Fix,
): Generator<void, boolean> {
  const { checker } = simulation.monitor;
  const counts = (violation: Violation): boolean => !fix.hasOtherBugs || violation.property === property;
  const stops = (): boolean => checker.violations.some(counts);
  yield* runInSlices(simulation, event + EXTRA_EVENTS_MAX, { stops });

  // In the browser workbench, a run can continue after its scenario has ended.
  if (!stops() && simulation.monitor.endsAt(false) < at) {
    yield* runInSlices(simulation, event + EXTRA_EVENTS_MAX, { stops, until: 2 * at });
  }

  return finalPropertyReports(checker, simulation.ensemble).every(
    ({ violation }) => violation === null || !counts(violation),
  );
}

/**
 * Returns the numbers of the events, up to the violation, that evaluated a rule that differs from the correct table
 * (`right`).
 */
function* differingDecisionEvents(
  scenario: Scenario,
  options: RunOptions,
  right: DecisionTable,
  violation: Violation,
): Generator<void, number[]> {
  const requested: number[] = [];
  const differing = new Set<string>();
  let isInPlan = false;
  const wrapDecisions: DecisionTableWrapper = (table, eventNow) => {
    for (const { layer, name } of decisionDifferences(table, right)) differing.add(`${layer}.${name}`);
    return observeDecisionReads(table, ({ layer, name }) => {
      if (!isInPlan && differing.has(`${layer}.${name}`) && requested.at(-1) !== eventNow()) requested.push(eventNow());
    });
  };

  const run = openRun(scenario, { ...options, wrapDecisions });
  if (differing.size === 0) return [];

  yield* replayToEvent(
    openSimulation(run, (ensemble) => void (isInPlan = isExecutingDifferingPlan(ensemble, differing))),
    violation.event,
  );

  return requested.filter((event) => event > 0);
}

/**
 * Whether a thread is partway through a plan (a list of steps) that the fix changes. Applying the fix then would skip
 * some steps and repeat others.
 */
function isExecutingDifferingPlan({ world, servers }: Ensemble, differing: ReadonlySet<string>): boolean {
  return servers.some(({ refs }) => {
    const { plan } = peek(world.parts, refs.peer);
    return plan !== null && differing.has(`zab.${plan.name}`);
  });
}
