/**
 * Minimizes a counterexample. Some stay long because they depend on exact timing. Other runs may show the same bug in
 * fewer steps, so the search also minimizes a few of those and keeps the smallest. A run that loses an ordinary write
 * beats one that doesn't.
 */

import { countSteps } from '../shrink/document.ts';
import { activeMutationIds } from '../shrink/mutations.ts';
import { prepareShrinkJob, type ShrinkJob } from '../shrink/shrink.ts';
import { findStrategy, makeHuntPlan, type PlannedStrategy, type StrategyName } from '../strategies/strategy.ts';
import { makeSeedRunner, type Counterexample, type HuntSettings } from './campaign.ts';
import { runCatchingCrash } from './chunk.ts';
import { runHuntPlan } from './hunt-run.ts';
import { decisionsForBugs } from './required-mutations.ts';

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
 * Length thresholds, in lines. A counterexample up to SHORT_LINES_MAX is short enough. Above MEDIUM_LINES_MAX, the
 * search tries more runs.
 */
const SHORT_LINES_MAX = 12;
const MEDIUM_LINES_MAX = 20;

/**
 * Returns null if there is no file to shrink, or if the file does not violate the property. The search ends early at a
 * counterexample of at most `few` lines.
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

/** Toward those limits, a batch of walks counts as this many runs. */
const WALKS_PER_SEED = 50;

/** Number of seeds to try while a script is long, and how many times shorter one has to be to replace it. */
const SEEDS_FOR_A_SHORT_START = 100;
const SHORT_START_FACTOR = 3;

function* allPasses(smallest: SmallestCounterexample, settings: HuntSettings, few: number): Generator<void> {
  const { mutations, property, seed, strategy: foundBy } = smallest.find;
  // If no injected bug caused the violation, don't try other seeds, because they might find a different bug.
  if (mutations.length === 0) {
    yield* smallest.open.passes;
    return;
  }

  // The strategy that found the bug is the only one known to reach it. Its part of `full` has no acceptance phase.
  const part =
    (property === 'I-WORK' && foundBy !== 'lasting' && foundBy !== 'walks' ? null : findStrategy(foundBy)) ?? 'full';
  const first = smallest.open;
  const isPlanned = part !== 'walks' && settings.script === undefined;
  const isVaried = isPlanned && settings.strategy === 'varied';

  // `full` gives the same seed the same faults, without `varied`'s load and settings. It chooses their targets again,
  // which removing lines can't do.
  if (isVaried) switchToRun(smallest, settings, 'full', seed);
  if (isPlanned) yield* seekShortStart(smallest, settings, part);
  yield* smallest.open.passes;

  const needsVaried = isVaried && smallest.open === first;
  const runOther = makeFinder(smallest.find, settings, needsVaried ? 'varied' : part);
  const runForWrite = makeFinder(smallest.find, settings, settings.strategy);
  const lacksWrite = (): boolean =>
    property === 'I-LOSS' && smallest.find.kind !== 'stray' && !losesWrite(smallest.open);
  const isWorthMore = (runs: number): boolean =>
    runs < OTHER_RUNS.many && sizeOf(smallest.open) > (runs < OTHER_RUNS.few ? few : MEDIUM_LINES_MAX);
  for (let runs = 0; runs * runsPerSeed(settings.strategy) < RUNS_FOR_A_WRITE && lacksWrite(); runs++) {
    const other = runForWrite(seed + 1 + runs);
    yield;
    if (other !== null && losesWrite(other.open)) yield* keepIfBetter(smallest, other);
  }

  for (
    let counterexamples = 0, runs = 0;
    counterexamples < OTHER_COUNTEREXAMPLES && isWorthMore(runs * runsPerSeed(part));
    runs++
  ) {
    const other = runOther(seed + 1 + runs);
    yield;
    if (other === null) continue;

    counterexamples += 1;
    yield* keepIfBetter(smallest, other);
  }
}

function runsPerSeed(strategy: StrategyName): number {
  return strategy === 'walks' ? WALKS_PER_SEED : 1;
}

/** Returns a function that runs a seed, and returns its counterexample if the same bugs violate the same invariant. */
function makeFinder(
  { mutations, property }: Counterexample,
  settings: HuntSettings,
  strategy: StrategyName,
): (seed: number) => ShrinkableFind | null {
  const runSeed = makeSeedRunner({
    ...settings,
    preset: 'fixed',
    mutations,
    without: [],
    strategy,
    properties: [property],
    situations: false,
  });
  return (seed) => {
    const ran = runCatchingCrash(seed, runSeed);
    const find = 'find' in ran ? ran.find : null;
    const open = find === null || find.mutations.length < mutations.length ? null : prepareOne(find);
    return find === null || open === null ? null : { find, open };
  };
}

/** Makes that run the one to minimize, if it shows the same harm. */
function switchToRun(
  smallest: SmallestCounterexample,
  settings: HuntSettings,
  strategy: StrategyName,
  seed: number,
): void {
  const other = makeFinder(smallest.find, settings, strategy)(seed);
  const isAsGood = other?.find.kind === smallest.find.kind && (losesWrite(other.open) || !losesWrite(smallest.open));
  if (isAsGood) Object.assign(smallest, other);
}

/**
 * While the script is long, takes turns between minimizing it and trying other seeds for a much shorter one. Some long
 * scripts collapse in a few runs and others resist a thousand, and only trying tells them apart.
 */
function* seekShortStart(
  smallest: SmallestCounterexample,
  settings: HuntSettings,
  part: PlannedStrategy,
): Generator<void> {
  const { find } = smallest;
  const decisions = decisionsForBugs({ preset: 'fixed', mutations: find.mutations, without: [] });

  for (
    let seed = find.seed;
    seed < find.seed + SEEDS_FOR_A_SHORT_START && sizeOf(smallest.open) > MEDIUM_LINES_MAX;
    seed++
  ) {
    const actsMax = sizeOf(smallest.open) / SHORT_START_FACTOR;
    const plan = makeHuntPlan(part, String(seed), settings.ensemble);
    const ran = runCatchingCrash(seed, () =>
      runHuntPlan(plan, decisions, { stops: true, actsMax, properties: [find.property] }),
    );
    const isShortStart =
      'acts' in ran && ran.acts.length <= actsMax && ran.violations[0]?.violation?.kind === find.kind;
    if (isShortStart) switchToRun(smallest, settings, part, seed);
    yield;

    smallest.open.passes.next();
    yield;
  }
}

function* keepIfBetter(smallest: SmallestCounterexample, { find, open }: ShrinkableFind): Generator<void> {
  yield* open.passes;
  // The hunt has turned off a bug on the evidence of the first counterexample, so a replacement must need the same
  // ones.
  const needsSameBugs =
    activeMutationIds(open.shrinking.best).join() === activeMutationIds(smallest.open.shrinking.best).join();
  const isBetter =
    losesWrite(open) === losesWrite(smallest.open) ? sizeOf(open) < sizeOf(smallest.open) : losesWrite(open);
  if (needsSameBugs && isBetter) Object.assign(smallest, { find, open });
}

function losesWrite({ shrinking }: ShrinkJob): boolean {
  return shrinking.checked.losesWrite;
}

function sizeOf({ shrinking }: ShrinkJob): number {
  return countSteps(shrinking.best);
}
