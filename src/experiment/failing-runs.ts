/** Counts an experiment's failures, and picks the runs that show them. */

import { formatCount, joinWithAnd, pluralize } from '../base/english.ts';
import { escapeControlChars } from '../base/text.ts';
import { describeSetting, describeSettings } from './describe-runs.ts';
import { describeRun } from './experiment.ts';
import { hasPassed, type RunOutcome } from './outcome.ts';
import type { Summary } from './summary.ts';

const SETTINGS_MAX = 3;

interface DistinctFailure {
  /** An invariant's ID, an expectation's text, or an error. */
  readonly name: string;
  /** How many runs have it. */
  readonly count: number;
  /** The first of the runs in which the fewest other failures come before it. */
  readonly example: RunOutcome;
  /** How many come before it there. A run explains only its first. */
  readonly position: number;
}

/** A violation matters more than a failed line. A run that ended with an error has nothing to explain. */
export function pickFailingRun({ runs }: Summary): RunOutcome | undefined {
  const failing = runs.filter((run) => !hasPassed(run) && run.crash === null);
  return failing.find(({ violated }) => violated.length > 0) ?? failing[0];
}

/** Says how many runs fail, and with which settings. */
export function countFailingRuns({ experiment, rows, runs }: Summary): string {
  const countIn = (some: readonly RunOutcome[]): number => some.filter((run) => !hasPassed(run)).length;
  const total = `Fails in ${formatCount(countIn(runs))} of ${pluralize(runs.length, 'run')}`;
  if (rows.length === 1) return `${total}.`;

  const failing = rows.map((own, setting) => ({ setting, count: countIn(own) })).filter(({ count }) => count > 0);
  const shares = failing
    .slice(0, SETTINGS_MAX)
    .map(({ setting, count }) => `${formatCount(count)} with ${describeSetting(experiment, setting)}`);
  const rest = failing.slice(SETTINGS_MAX).reduce((sum, { count }) => sum + count, 0);
  if (rest > 0) shares.push(`${formatCount(rest)} with other settings`);

  const passing = rows.flatMap((own, i) => (countIn(own) === 0 ? i : []));
  const passes = passing.length === 0 ? '' : ` Passes with ${describeSettings(experiment, passing)}.`;
  return escapeControlChars(`${total}: ${joinWithAnd(shares)}.${passes}`);
}

export function introduceRun({ experiment }: Summary, run: RunOutcome): string {
  return escapeControlChars(`With ${describeRun(experiment, run)}:`);
}

/** Returns each failure that the explained run doesn't have, starting with those that come first in a run. */
export function listOtherFailures({ runs }: Summary, explained: RunOutcome): DistinctFailure[] {
  const shown = nameFailures(explained);
  const failures = new Map<string, DistinctFailure>();

  for (const run of runs) {
    for (const [position, name] of nameFailures(run).entries()) {
      const known = failures.get(name);
      const best = known !== undefined && known.position <= position ? known : { name, example: run, position };
      failures.set(name, { ...best, count: (known?.count ?? 0) + 1 });
    }
  }

  return [...failures.values()].filter(({ name }) => !shown.includes(name)).sort((a, b) => a.position - b.position);
}

export function introduceOtherFailure(summary: Summary, { count, example }: DistinctFailure): string {
  return `Another failure occurs in ${pluralize(count, 'run')}. ${introduceRun(summary, example)}`;
}

export function nameFailures({ crash, violated, unmet, excused }: RunOutcome): string[] {
  if (crash !== null) return [escapeControlChars(`Ended with an error: ${crash}`)];
  return [...violated, ...unmet.filter((text) => !excused.includes(text))];
}
