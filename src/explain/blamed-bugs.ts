/** Finds the bugs that a violation is blamed on, by repeating its run with fewer of them. */

import type { Violation } from '../properties/catalog.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { findResponsibleBugs, repeatsViolation } from '../search/hunt/responsible-bugs.ts';
import { openRun, type RunOptions } from '../simulation/run-scenario.ts';
import { weighBugs } from './blame.ts';
import { findOtherSeed } from './replay/other-seeds.ts';

/** Leaves out bugs that the run may need only for their timing. Empty if it needs none, or is too long to tell. */
export function* findBlamedBugs(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, readonly string[]> {
  return weighBugs(yield* findCausingBugs(scenario, options, violation), violation.property).blamed;
}

/**
 * Returns the bugs that this seed needs for the violation. Empty if another seed needs none, or if the run is too long
 * to tell.
 */
export function* findCausingBugs(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, readonly string[]> {
  const ids = (yield* findResponsibleBugs(scenario, options, violation)) ?? [];
  if (ids.length === 0) return [];

  // A run that's about the user's own code, or about just these bugs and their known harm, asks what they did with its
  // seed.
  const run = openRun(scenario, options);
  const bugs = run.mutations.filter(({ id }) => ids.includes(id));
  const isOwnCode = bugs.some(({ harm }) => harm === null);
  const isDemonstration =
    bugs.length === run.mutations.length && bugs.some(({ properties }) => properties.includes(violation.property));
  if (isOwnCode || isDemonstration) return ids;

  const seed = yield* findOtherSeed(run, [], violation.event, (changes) =>
    repeatsViolation(scenario, { ...options, ...changes }, violation),
  );
  return seed === undefined ? ids : [];
}
