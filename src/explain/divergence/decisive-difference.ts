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

/** Returns how the buggy and fixed runs differ at the event whose decision causes the violation, or null. */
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
  const { switchable } = runToCompletion(listDifferingDecisions(scenario, options, fix, violation));
  const event = runToCompletion(searchDecisiveEvent(scenario, options, violation, fix, switchable));
  return event === null ? null : { event, fix };
}

/**
 * Returns the event whose decision an explanation shows. That's the decisive one, unless the violating server decided
 * while another was partway through the decisive plan, and fixing that server alone prevents its violation.
 */
export function* searchBlamedEvent(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
  fix: Fix,
): Generator<void, number | null> {
  const { switchable, overlapping, violator } = yield* listDifferingDecisions(scenario, options, fix, violation);
  const decisive = yield* searchDecisiveEvent(scenario, options, violation, fix, switchable);
  if (decisive === null) return null;

  const tooLate = switchable.find((event) => event > decisive) ?? Infinity;
  const own = overlapping.findLast(({ event, node }) => node === violator && event > decisive && event < tooLate);
  if (own === undefined) return decisive;

  let isFixed = (): boolean => false;
  const simulation = openSwitchableRun(scenario, options, fix, () => isFixed());
  yield* replayToEvent(simulation, own.event - 1);
  isFixed = () => simulation.ensemble.world.record.node === violator;
  if (yield* avoidsViolation(simulation, violation, fix)) return own.event;

  // A server that still has the bug may violate the invariant instead.
  const { id, node } = simulation.ensemble.world.record;
  const isAnothers = node !== violator && simulation.monitor.checker.violations.some(({ event }) => event === id);
  return isAnothers ? own.event : decisive;
}

/** Returns a run that has the fix whenever `isFixed` says so. All its forks share one table of rules. */
function openSwitchableRun(
  scenario: Scenario,
  options: RunOptions,
  fix: Fix,
  isFixed: () => boolean,
): ScenarioSimulation {
  const wrapDecisions: DecisionTableWrapper = (table) =>
    switchDecisionsAtEvent(1, fix.decisions)(table, () => (isFixed() ? 1 : 0));
  return openSimulation(openRun(scenario, { ...options, wrapDecisions }));
}

/**
 * Returns the last of the `requested` events at which the fix still prevents the violation. Each attempt forks the run
 * at its decision, so the search costs a few runs if the cause is close to the violation.
 */
function* searchDecisiveEvent(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
  fix: Fix,
  requested: readonly number[],
): Generator<void, number | null> {
  if (requested.length === 0) return null;

  let isFixed = false;
  let base = openSwitchableRun(scenario, options, fix, () => isFixed);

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

/** The events, up to a violation, that evaluated a rule that the fix changes. */
interface DifferingDecisions {
  /** Those at which every server can switch to the fix. */
  readonly switchable: readonly number[];
  /** Those at which the deciding server can, while another is partway through a plan. */
  readonly overlapping: readonly { readonly event: number; readonly node: number }[];
  /** The node whose event violates the invariant. */
  readonly violator: number;
}

function* listDifferingDecisions(
  scenario: Scenario,
  options: RunOptions,
  fix: Fix,
  violation: Violation,
): Generator<void, DifferingDecisions> {
  const none = { switchable: [], overlapping: [], violator: -1 };
  if (fix.bugs.length === 0) return none;

  const switchable: number[] = [];
  const overlapping: { event: number; node: number }[] = [];
  const differing = new Set<string>();
  let nodesInPlan: readonly number[] = [];
  let lastDecision = 0;
  const wrapDecisions: DecisionTableWrapper = (table, eventNow) => {
    for (const { layer, name } of decisionDifferences(table, fix.decisions)) differing.add(`${layer}.${name}`);
    return observeDecisionReads(table, ({ layer, name }) => {
      if (!differing.has(`${layer}.${name}`)) return;

      lastDecision = eventNow();
      if (nodesInPlan.length === 0 && switchable.at(-1) !== lastDecision) switchable.push(lastDecision);
    });
  };

  const run = openRun(scenario, { ...options, wrapDecisions });
  if (differing.size === 0) return none;

  const simulation = openSimulation(run, (ensemble) => {
    const { id, node } = ensemble.world.record;
    const isOtherInPlan = nodesInPlan.length > 0 && !nodesInPlan.includes(node);
    if (lastDecision === id && isOtherInPlan) overlapping.push({ event: id, node });
    nodesInPlan = listNodesInDifferingPlan(ensemble, differing);
  });
  yield* replayToEvent(simulation, violation.event);

  return { switchable: switchable.filter((event) => event > 0), overlapping, violator: run.ensemble.world.record.node };
}

/**
 * Returns the servers that are partway through a plan (a list of steps) that the fix changes. Applying the fix there
 * would skip some steps and repeat others.
 */
function listNodesInDifferingPlan({ world, servers }: Ensemble, differing: ReadonlySet<string>): number[] {
  return servers.flatMap(({ node, refs }) => {
    const { plan } = peek(world.parts, refs.peer);
    return plan !== null && differing.has(`zab.${plan.name}`) ? node : [];
  });
}
