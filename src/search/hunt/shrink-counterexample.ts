/**
 * Minimizes a counterexample. Some stay long because they depend on exact timing. Other runs may show the same bug in fewer steps, so the
 * search also minimizes a few of those and keeps the smallest. A run that loses an ordinary write beats one that doesn't.
 */
import { makeSeedRunner, type Counterexample, type HuntSettings } from './campaign.ts';
import { runCatchingCrash } from './chunk.ts';
import { findStrategy, type StrategyName } from '../strategies/strategy.ts';
import { countSteps } from '../shrink/document.ts';
import { activeMutationIds } from '../shrink/mutations.ts';
import { prepareShrinkJob, type ShrinkJob } from '../shrink/shrink.ts';

interface ShrinkableFind {
  find: Counterexample;
  open: ShrinkJob;
}

/** Current state of the search. */
export interface SmallestCounterexample extends ShrinkableFind {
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
export function startCounterexampleShrinker(
  find: Counterexample,
  settings: HuntSettings,
  few = SHORT_LINES_MAX,
): CounterexampleShrinker | null {
  const open = prepareOne(find);
  if (open === null) return null;
  const smallest: SmallestCounterexample = { find, open, runs: 0 };
  return { smallest, passes: runCountedPasses(smallest, settings, few) };
}

function prepareOne({ repro, property }: Counterexample): ShrinkJob | null {
  return repro === null ? null : prepareShrinkJob(repro, `${property}.yaml`);
}

function* runCountedPasses(smallest: SmallestCounterexample, settings: HuntSettings, few: number): Generator<void> {
  for (const _ of allPasses(smallest, settings, few)) {
    smallest.runs += 1;
    yield;
  }
}

/** Number of other runs to try: `many` for a counterexample longer than MEDIUM_LINES_MAX, `few` for a shorter one. */
const OTHER_RUNS = { many: 2000, few: 500 };
const OTHER_COUNTEREXAMPLES = 4;

/** Number of other runs to try for a lost write, if the counterexample loses only a session or a reconfiguration. */
const RUNS_FOR_A_WRITE = 150;

function* allPasses(smallest: SmallestCounterexample, settings: HuntSettings, few: number): Generator<void> {
  const { mutations, property, seed, strategy: foundBy } = smallest.find;
  const runnerFor = (strategy: StrategyName): ((seed: number) => ShrinkableFind | null) => {
    const runSeed = makeSeedRunner({
      ...settings,
      preset: 'fixed',
      mutations,
      without: [],
      strategy,
      properties: [property],
      situations: false,
    });
    return (each) => {
      const ran = runCatchingCrash(each, runSeed);
      const find = 'find' in ran ? ran.find : null;
      const open = find === null || find.mutations.length < mutations.length ? null : prepareOne(find);
      return find === null || open === null ? null : { find, open };
    };
  };
  // `full` has the same faults without the load and the settings. It chooses their targets again, which removing script lines can't do.
  const plain = settings.strategy === 'varied' && mutations.length > 0 ? runnerFor('full')(seed) : null;
  const isPlainEnough = plain?.find.kind === smallest.find.kind && (losesWrite(plain.open) || !losesWrite(smallest.open));
  if (isPlainEnough) Object.assign(smallest, plain);
  yield* smallest.open.passes;
  // If no injected bug caused the violation, don't try other seeds, because they might find a different bug.
  if (mutations.length === 0) return;
  // The strategy that found the bug is the only one known to reach it. Its part of `full` has no acceptance phase.
  const part = (property === 'I-WORK' ? null : findStrategy(foundBy)) ?? 'full';
  const runOther = runnerFor(settings.strategy === 'varied' && !isPlainEnough ? 'varied' : part);
  const runForWrite = runnerFor(settings.strategy);
  const lacksWrite = (): boolean => property === 'I-LOSS' && smallest.find.kind !== 'stray' && !losesWrite(smallest.open);
  const isWorthMore = (runs: number): boolean =>
    runs < OTHER_RUNS.many && sizeOf(smallest.open) > (runs < OTHER_RUNS.few ? few : MEDIUM_LINES_MAX);
  for (let runs = 0; runs < RUNS_FOR_A_WRITE && lacksWrite(); runs++) {
    const other = runForWrite(seed + 1 + runs);
    yield;
    if (other !== null && losesWrite(other.open)) yield* keepIfBetter(smallest, other);
  }
  for (let counterexamples = 0, runs = 0; counterexamples < OTHER_COUNTEREXAMPLES && isWorthMore(runs); runs++) {
    const other = runOther(seed + 1 + runs);
    yield;
    if (other === null) continue;
    counterexamples += 1;
    yield* keepIfBetter(smallest, other);
  }
}

function* keepIfBetter(smallest: SmallestCounterexample, { find, open }: ShrinkableFind): Generator<void> {
  yield* open.passes;
  // The hunt has turned off a bug on the evidence of the first counterexample, so a replacement must need the same ones.
  const needsSameBugs = activeMutationIds(open.shrinking.best).join() === activeMutationIds(smallest.open.shrinking.best).join();
  const isBetter = losesWrite(open) === losesWrite(smallest.open) ? sizeOf(open) < sizeOf(smallest.open) : losesWrite(open);
  if (needsSameBugs && isBetter) Object.assign(smallest, { find, open });
}

function losesWrite({ shrinking }: ShrinkJob): boolean {
  return shrinking.checked.losesWrite;
}

function sizeOf({ shrinking }: ShrinkJob): number {
  return countSteps(shrinking.best);
}
