/**
 * The moment of a scenario's run from which a hunt continues at random. Each seed forks it, so the script is played
 * only once.
 */

import { snapshotPrograms } from '../../ensemble/with-program.ts';
import { FAULT_SEARCH_PROPERTIES, type PropertyId } from '../../properties/catalog.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { isApplication } from '../../simulation/application-rules.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { advanceSimulation, hasPendingWork, openSimulation } from '../../simulation/simulation.ts';

export interface StartingPoint {
  readonly scenario: Scenario;
  readonly simulation: ScenarioSimulation;
}

/** Plays the script and the clicks to their end. */
export function playScript(
  scenario: Scenario,
  options: RunOptions,
  onEvent: ScenarioSimulation['onEvent'] = null,
): StartingPoint {
  const simulation = openSimulation(openRun(scenario, { ...options, settles: false }), onEvent);
  advanceSimulation(simulation, {
    stops: () => simulation.monitor.outcome.quietSince !== null && !hasPendingWork(simulation),
  });
  return { scenario, simulation };
}

/**
 * Plays the run through an event, which may come after the scenario's end. The rest of the script then runs beside the
 * random faults.
 */
export function playToEvent(
  scenario: Scenario,
  options: RunOptions,
  event: number,
  onEvent: ScenarioSimulation['onEvent'] = null,
): StartingPoint {
  const simulation = openSimulation(openRun(scenario, { ...options, settles: false }), onEvent);
  advanceSimulation(simulation, { until: Infinity, events: event });
  return { scenario, simulation };
}

/** A run remembers what its programs did in every fork, so a starting point is replaced after this many. */
const FORKS_MAX = 64;

/**
 * Returns a function that lends out the starting point. It's played again after a use that didn't return, as when a
 * watchdog interrupts it.
 */
export function shareStartingPoint(): <T>(play: () => StartingPoint, use: (start: StartingPoint) => T) => T {
  let kept: { readonly start: StartingPoint; readonly restorePrograms: () => void } | null = null;
  let uses = 0;
  return (play, use) => {
    const start = kept?.start ?? play();
    const restorePrograms = kept?.restorePrograms ?? snapshotPrograms(start.simulation.ensemble.world);
    kept = null;

    restorePrograms();
    const result = use(start);
    if (++uses % FORKS_MAX > 0) kept = { start, restorePrograms };
    return result;
  };
}

/** Invariants that excuse a delay only after a fault. An overloaded machine needs none. */
const DEADLINE_PROPERTIES: readonly PropertyId[] = ['I-CAUSE', 'I-RULE'];

interface SkippedChecks {
  readonly skipsLeases?: boolean;
  readonly skipsPremises?: boolean;
}

/**
 * Returns the invariants that a hunt from this scenario checks by default. I-WORK would need an acceptance phase, and
 * I-TIME and I-STUCK are newer.
 */
export function scriptHuntProperties({ document }: Scenario, skips: SkippedChecks = {}): readonly string[] {
  // An application's author needs to know when ZooKeeper breaks a guarantee, not when it breaks an internal rule.
  if (isApplication(document)) return document.check ?? [];
  const skipped = ['I-WORK', 'I-TIME', 'I-STUCK', ...(document.hardware === undefined ? [] : DEADLINE_PROPERTIES)];
  if (skips.skipsLeases === true) skipped.push('I-LEASE');
  if (skips.skipsPremises === true) skipped.push('I-PREM');
  return [...FAULT_SEARCH_PROPERTIES.filter((id) => !skipped.includes(id)), ...(document.check ?? [])];
}
