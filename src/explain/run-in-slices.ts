/**
 * Runs a simulation in slices, so that the workbench stays responsive and Ctrl-C works while a long run is being
 * explained.
 */

import type { Violation } from '../properties/catalog.ts';
import { leadingViolation } from '../properties/violation-order.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { reportedInvariant } from '../simulation/outcome.ts';
import type { RunResult } from '../simulation/result.ts';
import type { ScenarioSimulation } from '../simulation/scenario-checker.ts';
import { advanceSimulation, type AdvanceLimits, type RunMonitor, type Simulation } from '../simulation/simulation.ts';

const SLICE_EVENTS = 5000;

/** Runs up to event `last` unless `bounds` end the run earlier, and yields after each slice. */
export function* runInSlices<C extends RunMonitor>(
  simulation: Simulation<C>,
  last: number,
  bounds: Omit<AdvanceLimits, 'events'>,
): Generator<void> {
  const { world } = simulation.ensemble;
  while (
    world.events < last &&
    advanceSimulation(simulation, { ...bounds, events: Math.min(SLICE_EVENTS, last - world.events) }) === 'events'
  ) {
    yield;
  }
}

/** Repeats a known run up to event `last`, even if that's after the end of its scenario. */
export function replayToEvent(simulation: ScenarioSimulation, last: number): Generator<void> {
  return runInSlices(simulation, last, { until: Infinity });
}

/** Runs a generator to its end without pausing, and returns its result. */
export function runToCompletion<T>(work: Generator<void, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

export function earliestViolation({ properties }: Pick<RunResult, 'properties'>): Violation | null {
  return leadingViolation(properties.flatMap(({ violation }) => violation ?? []));
}

export function violationToExplain(scenario: Scenario, result: Pick<RunResult, 'properties'>): Violation | null {
  return leadingViolation(
    result.properties.flatMap(({ violation }) => violation ?? []),
    reportedInvariant(scenario),
  );
}
