/**
 * Works out from the model what a real server of some release should do in a scenario. A release has all of its bugs,
 * not just the scenario's.
 */

import type { Mutation } from '../mutations/mutation.ts';
import { presetMutations } from '../mutations/presets.ts';
import { isInReleases, releasesSince } from '../mutations/releases.ts';
import type { Violation } from '../properties/catalog.ts';
import type { RunResult } from '../simulation/result.ts';
import { runWithBugs, type SimulatedRun } from './simulated-run.ts';
import { firstViolationOf, isSameViolation, hasViolationLike } from './verdict.ts';

export interface ExpectedBehavior {
  /** IDs of the bugs that the real server is expected to show. */
  readonly bugs: readonly string[];
  /** The model's run with those bugs. */
  readonly result: RunResult;
  /** IDs of the bugs that the scenario's violation needs, but that the release doesn't have. */
  readonly lacking: readonly string[];
  /** Whether the release has fixed one of the `lacking` bugs, as opposed to never having had it. */
  readonly isFixed: boolean;
  /**
   * Whether the real server's first snapshot survives a power loss. Every release leaves it unsynced, and losing it
   * would hide the scenario's own bug behind a refusal to start.
   */
  readonly keepsFirstSnapshot: boolean;
}

const FIRST_SNAPSHOT_BUG = 'first-snapshot-not-fsynced';

export function predictReleaseBehavior({ run, result }: SimulatedRun, real: string, preset: string): ExpectedBehavior {
  const own = run.mutations.map(({ id }) => id);
  const expected = firstViolationOf(result);
  const ofRelease = (presetMutations(preset) ?? []).map(({ id }) => id);
  const showsIt = (bugs: readonly string[]): boolean =>
    isSameViolation(firstViolationOf(runWithBugs(run, real, bugs)), expected);
  const absent = own.filter((id) => !ofRelease.includes(id));
  const needed = absent.filter((id) => expected !== null && !showsIt(own.filter((other) => other !== id)));
  const isLacking = expected !== null && absent.length > 0 && !showsIt(own.filter((id) => ofRelease.includes(id)));
  const lacking = isLacking ? (needed.length > 0 ? needed : absent) : [];
  const keepsFirstSnapshot = expected !== null && !own.includes(FIRST_SNAPSHOT_BUG);
  const bugs = ofRelease.filter((id) => !keepsFirstSnapshot || id !== FIRST_SNAPSHOT_BUG);
  const isFixed = run.mutations.some((mutation) => lacking.includes(mutation.id) && wasReleasedBy(mutation, preset));
  return { bugs, result: runWithBugs(run, real, bugs), lacking, isFixed, keepsFirstSnapshot };
}

/** Whether this release or an earlier one has the bug. */
function wasReleasedBy({ versions }: Mutation, preset: string): boolean {
  const releases = ['master', ...releasesSince('3.0.0')];
  return releases.slice(releases.indexOf(preset)).some((release) => isInReleases(versions, release));
}

/**
 * Returns the release's bugs, apart from the scenario's own, that cause the real server's first violation in the model
 * too.
 */
export function findOtherExplainingBugs(
  { run, result }: SimulatedRun,
  real: string,
  forecast: ExpectedBehavior,
  found: Violation | null,
): string[] {
  const showsIt = (ids: readonly string[]): boolean => hasViolationLike(runWithBugs(run, real, ids), found);
  const isOther = (id: string): boolean => !run.mutations.some((own) => own.id === id);
  let bugs = isSameViolation(found, firstViolationOf(result)) ? forecast.bugs.filter(isOther) : forecast.bugs;
  if (!hasViolationLike(forecast.result, found) || !showsIt(bugs)) return [];

  for (const id of bugs.filter(isOther)) {
    const fewer = bugs.filter((other) => other !== id);
    if (showsIt(fewer)) bugs = fewer;
  }

  return bugs.filter(isOther);
}

/**
 * Chooses the bugs to enable in the simulated run that the real server follows in lockstep. It uses the release's bugs,
 * which make the closest model, except those that hide the scenario's violation or shift its timing.
 */
export function selectLockstepBugs(
  { run, result }: SimulatedRun,
  real: string,
  forecast: ExpectedBehavior,
): readonly string[] {
  const expected = firstViolationOf(result);
  if (expected === null || forecast.lacking.length > 0 || hasViolationLike(forecast.result, expected)) {
    return forecast.bugs;
  }

  const bugs = run.mutations.map(({ id }) => id).filter((id) => forecast.bugs.includes(id));
  for (const id of forecast.bugs) {
    if (!bugs.includes(id) && hasViolationLike(runWithBugs(run, real, [...bugs, id]), expected)) bugs.push(id);
  }

  return bugs;
}
