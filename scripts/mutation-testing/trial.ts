/**
 * Decides whether a mutant is killed or survives. A run that never reaches the mutant's line can't differ from the
 * original, so only the seeds that reach it are repeated.
 */

export interface MutantTask {
  readonly seed: number;
  /** Number of the mutant to switch on, or null for the original code. */
  readonly mutant: number | null;
}

export interface MutantRunResult {
  /** The violated invariant, crash, or hang. Null if the run passed. */
  readonly failure: string | null;
  /**
   * Fingerprint of the run: its event count, its virtual duration, and what its clients got. Runs with different
   * fingerprints behaved differently.
   */
  readonly course: string;
  /** Mutants whose location was executed. Only recorded while no mutant is switched on. */
  readonly reached: readonly number[];
}

export interface MutantRunner {
  readonly run: (task: MutantTask) => Promise<MutantRunResult>;
  /** Discards all state that earlier runs left behind. */
  readonly reset: () => Promise<void>;
}

/** Runs of the original code, by seed. */
export type BaselineRuns = ReadonlyMap<number, MutantRunResult>;

export type MutantOutcome =
  | { readonly fate: 'killed'; readonly seed: number; readonly failure: string }
  | { readonly fate: 'survived'; readonly runs: number; readonly changed: number }
  | { readonly fate: 'never ran' };

/** With this many failures, the original code is too broken to compare anything with. */
const FAILURES_MAX = 20;

export async function runBaseline(runner: MutantRunner, seeds: number, firstSeed = 1): Promise<BaselineRuns> {
  const runs = new Map<number, MutantRunResult>();
  let failures = 0;
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const run = await runner.run({ seed, mutant: null });
    if (run.failure !== null && ++failures === FAILURES_MAX) {
      throw new Error(`${failures} seeds fail without a mutant. Seed ${seed}: ${run.failure}`);
    }
    runs.set(seed, run);
  }
  return runs;
}

/** Tries the mutant on at most `runsMax` seeds. Seeds that fail on the original code prove nothing, so they're skipped. */
export async function testMutant(
  runner: MutantRunner,
  originals: BaselineRuns,
  mutant: number,
  runsMax: number,
): Promise<MutantOutcome> {
  const reaching = [...originals]
    .filter(([, { failure, reached }]) => failure === null && reached.includes(mutant))
    .slice(0, runsMax);
  let changed = 0;
  for (const [seed, original] of reaching) {
    const { failure, course } = await runner.run({ seed, mutant });
    if (course !== original.course) changed += 1;
    if (failure === null) continue;

    // The mutant may have left wrong values in a cache, which would kill the next one.
    const control = await runner.run({ seed, mutant: null });
    if (control.failure !== null || control.course !== original.course) await runner.reset();
    return { fate: 'killed', seed, failure };
  }
  return reaching.length === 0 ? { fate: 'never ran' } : { fate: 'survived', runs: reaching.length, changed };
}
