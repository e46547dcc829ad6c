// What the tests may cost together, in the CPU seconds of durations.json. To add a minute, save one.

import { costOf, sumCosts, type Durations } from './durations.ts';
import { tierOf } from './tiers.ts';

export interface Budget {
  /** All tiers. */
  readonly ci: number;
  readonly quick: number;
}

/**
 * 120 CPU seconds make a minute on the reference machine's two cores. Lower these when there's room, but don't raise
 * them.
 */
export const BUDGET: Budget = { ci: 5600, quick: 165 };

const LONGEST_NAMED = 5;
const SAVING = 'First run `ZABLAB_SAVE_DURATIONS=1 npx vitest run` with';

/** Returns a sentence for each budget that these files exceed. */
export function listOverruns(durations: Durations, paths: readonly string[], budget = BUDGET): string[] {
  const scopes = [
    { name: 'The tests', limit: budget.ci, files: paths },
    { name: 'The quick tests', limit: budget.quick, files: paths.filter((path) => tierOf(path) === 'quick') },
  ];

  return scopes.flatMap(({ name, limit, files }) => {
    const total = sumCosts(durations, files);
    if (total <= limit) return [];

    const longest = files.toSorted((a, b) => costOf(durations, b) - costOf(durations, a)).slice(0, LONGEST_NAMED);
    const unrecorded = files.filter((path) => !(path in durations));
    return [
      `${name} cost ${Math.ceil(total)} CPU s, but their budget is ${limit}.`,
      ...(unrecorded.length === 0 ? [] : [`${SAVING} these, which count at a default cost: ${unrecorded.join(', ')}.`]),
      'Shrink or sample some tests, and save their times (see "What a test may cost" in docs/contributing.md).',
      `The longest are ${longest.join(', ')}.`,
    ].join(' ');
  });
}
