/**
 * Any bug shifts a run's timing, which can tip a race that has nothing to do with it. Other seeds tip such a race
 * without the bug.
 */

import type { Run, RunOptions } from '../../simulation/run-scenario.ts';

const SEEDS_MIN = 3;
const SEEDS_MAX = 30;
/** Limits the seeds beyond the first few. */
const EVENTS_MAX = 30_000;

/**
 * Returns another seed whose run with only these bugs is a wanted one, or undefined if none was found. Each run takes
 * about `events`. `isWanted` repeats the run with these options, and returns null to give up, as this then does.
 */
export function* findOtherSeed(
  run: Run,
  bugs: readonly string[],
  events: number,
  isWanted: (changes: RunOptions) => Generator<void, boolean | null>,
): Generator<void, string | undefined | null> {
  // Clicks and schedules are tied to the events of their own seed.
  if (run.entries.length > 0 || run.scenario.document.schedule !== undefined) return undefined;

  const count = Math.max(SEEDS_MIN, Math.min(SEEDS_MAX, Math.floor(EVENTS_MAX / events)));
  const seeds = Array.from({ length: count }, (_, i) => String(i + 1)).filter((seed) => seed !== run.seed);
  for (const seed of seeds) {
    const result = yield* isWanted({ preset: 'fixed', mutations: bugs, seed });
    if (result === null) return null;
    if (result) return seed;
  }

  return undefined;
}
