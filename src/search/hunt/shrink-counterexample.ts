/**
 * Minimizes a counterexample. Some stay long because they depend on exact timing. Other runs may show the same bug in fewer steps, so the
 * search also minimizes a few of those and keeps the smallest.
 */
import { makeSeedRunner, type Counterexample, type HuntSetup } from './campaign.ts';
import { runCatchingCrash } from './chunk.ts';
import { DEFAULT_STRATEGY, findStrategy } from '../strategies/strategy.ts';
import { countSteps } from '../shrink/document.ts';
import { activeMutationIds } from '../shrink/mutations.ts';
import { prepareShrinkJob, type ShrinkJob } from '../shrink/shrink.ts';

/** Current state of the search. */
export interface SmallestCounterexample {
  find: Counterexample;
  open: ShrinkJob;
  /** Number of runs so far, both shrinking candidates and searches for other counterexamples. */
  runs: number;
}

export interface CounterexampleShrinker {
  readonly smallest: SmallestCounterexample;
  /** Performs the search. Yields after every run. */
  readonly passes: Generator<void>;
}

/**
 * Length thresholds, in lines. A counterexample up to SHORT_LINES_MAX is short enough. Above MEDIUM_LINES_MAX, the search tries more runs.
 */
const SHORT_LINES_MAX = 12;
const MEDIUM_LINES_MAX = 20;

/**
 * Returns null if there is no file to shrink, or if the file does not violate the property. The search ends early at a counterexample of at most
 * `few` lines.
 */
export function startCounterexampleShrinker(find: Counterexample, setup: HuntSetup, few = SHORT_LINES_MAX): CounterexampleShrinker | null {
  const open = prepareOne(find);
  if (open === null) return null;
  const smallest: SmallestCounterexample = { find, open, runs: 0 };
  return { smallest, passes: runCountedPasses(smallest, setup, few) };
}

function prepareOne({ repro, property }: Counterexample): ShrinkJob | null {
  return repro === null ? null : prepareShrinkJob(repro, `${property}.yaml`);
}

function* runCountedPasses(smallest: SmallestCounterexample, setup: HuntSetup, few: number): Generator<void> {
  for (const _ of allPasses(smallest, setup, few)) {
    smallest.runs += 1;
    yield;
  }
}

/** Number of other runs to try: `many` for a counterexample longer than MEDIUM_LINES_MAX, `few` for a shorter one. */
const OTHER_RUNS = { many: 2000, few: 500 };
const OTHER_COUNTEREXAMPLES = 4;

function* allPasses(smallest: SmallestCounterexample, setup: HuntSetup, few: number): Generator<void> {
  yield* smallest.open.passes;
  const { mutations, property, seed, strategy: foundBy } = smallest.find;
  // If no injected bug caused the violation, don't try other seeds, because they might find a different bug.
  if (mutations.length === 0) return;
  // The strategy that found the bug is the only one known to reach it. Only the default one adds the acceptance phase.
  const strategy = (property === 'I-WORK' ? null : findStrategy(foundBy)) ?? DEFAULT_STRATEGY;
  const runSeed = makeSeedRunner({
    ...setup,
    preset: 'fixed',
    mutations,
    without: [],
    strategy,
    properties: [property],
    situations: false,
  });
  const isWorthMore = (runs: number): boolean =>
    runs < OTHER_RUNS.many && sizeOf(smallest.open) > (runs < OTHER_RUNS.few ? few : MEDIUM_LINES_MAX);
  for (let counterexamples = 0, runs = 0; counterexamples < OTHER_COUNTEREXAMPLES && isWorthMore(runs); runs++) {
    const ran = runCatchingCrash(seed + 1 + runs, runSeed);
    yield;
    const find = 'find' in ran ? ran.find : null;
    const open = find === null || find.mutations.length < mutations.length ? null : prepareOne(find);
    if (find === null || open === null) continue;
    counterexamples += 1;
    yield* open.passes;
    // The hunt has turned off a bug on the evidence of the first counterexample, so a replacement must need the same ones.
    const needsSameBugs = activeMutationIds(open.shrinking.best).join() === activeMutationIds(smallest.open.shrinking.best).join();
    if (needsSameBugs && sizeOf(open) < sizeOf(smallest.open)) Object.assign(smallest, { find, open });
  }
}

function sizeOf({ shrinking }: ShrinkJob): number {
  return countSteps(shrinking.best);
}
