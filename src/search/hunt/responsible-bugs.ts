/** Finds out which of a run's bugs cause a violation, by repeating the run with fewer of them. */

import { isInReleases, NEWEST_RELEASE } from '../../mutations/releases.ts';
import type { Violation } from '../../properties/catalog.ts';
import { finalPropertyReports } from '../../properties/checker.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { openRun, type Run, type RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation, hasPendingWork, openSimulation } from '../../simulation/simulation.ts';
import { deltaDebug } from '../shrink/delta-debugging.ts';
import { isWantedViolation } from '../shrink/oracle.ts';
import { combineBugs } from './required-mutations.ts';

type Bug = Run['mutations'][number];

/** The search gives up after this many events in all, which take a few seconds. */
const EVENTS_MAX = 2_000_000;
/** With fewer bugs the timing changes, so a repeated run may take this much longer to reach the violation. */
const EXTRA_EVENTS = 20_000;
const EXTRA_US = 2_000_000;
const SLICE_EVENTS = 5000;

/**
 * Returns the IDs of bugs that are enough to cause the same kind of violation, with none to spare. The list is empty if
 * the violation occurs without any of them, and null if the run is too long to repeat that often.
 */
export function* findResponsibleBugs(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, readonly string[] | null> {
  let spent = 0;
  // One bug is usually enough, and it's usually known to violate this invariant.
  const isSuspect = ({ properties }: Bug): boolean => properties.includes(violation.property);
  return yield* findSufficientBugs(openRun(scenario, options).mutations, isSuspect, function* (only) {
    if (spent > EVENTS_MAX) return null;
    spent += violation.event;
    return yield* repeatsViolation(scenario, { ...options, ...only }, violation);
  });
}

/**
 * The search behind that, for any harm. `isHarmed` repeats the run with these options, and returns null to give up. The
 * bugs that `isSuspect` picks are first tried alone. Those that the newest release still has come before the others,
 * because blaming one that it has fixed would suggest an upgrade that doesn't help.
 */
export function* findSufficientBugs(
  all: readonly Bug[],
  isSuspect: (bug: Bug) => boolean,
  isHarmed: (only: RunOptions) => Generator<void, boolean | null>,
): Generator<void, readonly string[] | null> {
  let hasGivenUp = false;
  function* isEnough(bugs: readonly Bug[]): Generator<void, boolean> {
    if (hasGivenUp || combineBugs(bugs) === null) return false;
    const result = yield* isHarmed({ preset: 'fixed', mutations: bugs.map(({ id }) => id) });
    hasGivenUp = result === null;
    return result === true;
  }

  if (all.length === 0 || (yield* isEnough([]))) return [];

  const unfixed = all.filter(({ versions }) => isInReleases(versions, NEWEST_RELEASE));
  const isMixed = unfixed.length > 0 && unfixed.length < all.length;
  const candidates = isMixed && (yield* isEnough(unfixed)) ? unfixed : all;

  const suspects = candidates.length === 1 ? [] : [...new Set([...unfixed, ...candidates])].filter(isSuspect);
  for (const bug of suspects) if (yield* isEnough([bug])) return [bug.id];

  const needed = yield* deltaDebug(candidates, function* (bugs) {
    return bugs.length > 0 && (yield* isEnough(bugs));
  });
  return hasGivenUp ? null : needed.map(({ id }) => id);
}

export function* repeatsViolation(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, boolean> {
  const simulation = openSimulation(openRun(scenario, options));
  const { ensemble, monitor } = simulation;
  const stops = (): boolean => monitor.checker.violations.some(({ property }) => property === violation.property);
  while (ensemble.world.events < violation.event + EXTRA_EVENTS) {
    // In the workbench, a run can continue after its scenario has ended.
    const isPastEnd = (): boolean => monitor.endsAt(hasPendingWork(simulation)) < violation.at;
    const limit = isPastEnd() ? { until: violation.at + EXTRA_US } : {};
    const stop = advanceSimulation(simulation, { ...limit, events: SLICE_EVENTS, stops });
    yield;
    if (stops() || (stop !== 'events' && ('until' in limit || !isPastEnd()))) break;
  }

  return finalPropertyReports(monitor.checker, ensemble).some(
    (each) => each.violation !== null && isWantedViolation(each.violation, violation),
  );
}
