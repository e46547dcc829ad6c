/** Turns a hunt's find into what its user sees: it extends a broken rule into harm, and minimizes the counterexample. */

import { countSteps } from '../shrink/document.ts';
import { currentShrinkResult } from '../shrink/shrink.ts';
import { strategyForSeed, type StrategyName } from '../strategies/strategy.ts';
import { unreproducedRun } from './aborted-runs.ts';
import type { HuntSettings } from './campaign.ts';
import { runCatchingCrash, type AbortedRun } from './chunk.ts';
import { needsHarmSearch } from './harm-level.ts';
import { searchForHarm, showsHarm, type HarmRunResult, type HarmSearch } from './harm.ts';
import type { HuntCounterexample } from './hunt-state.ts';
import { startCounterexampleShrinker } from './shrink-counterexample.ts';

export interface RefinementProgress {
  readonly stage: 'extending' | 'minimizing';
  /** Number of runs in this stage. */
  readonly runs: number;
  /** Number of faults and requests in the smallest counterexample so far. */
  readonly deviations: number;
}

export interface Refinement {
  progress: RefinementProgress;
  /** What the search for harm has found so far, before minimizing. */
  extended: HuntCounterexample;
  /** Returns the best counterexample so far, so the caller may stop at any step. */
  result: () => HuntCounterexample;
}

interface RefinementOptions {
  readonly minimizes: boolean;
  /** Ends a long search for harm early. */
  readonly isLate: () => boolean;
}

/** `steps` does the work, and yields after each run. */
export function startRefinement(
  saved: HuntCounterexample,
  settings: HuntSettings,
  { minimizes = true, isLate = () => false }: Partial<RefinementOptions> = {},
): { refinement: Refinement; steps: Generator<void> } {
  // A resumed hunt tries again.
  const { minimizingFailure: _, ...found } = saved;
  const refinement: Refinement = {
    progress: { stage: 'minimizing', runs: 0, deviations: found.deviations },
    extended: found,
    result: () => found,
  };
  const own: HuntSettings = { ...settings, strategy: strategyThatFound(found, settings) };
  return { refinement, steps: refine(refinement, found, own, { minimizes, isLate }) };
}

function strategyThatFound(found: HuntCounterexample, { strategy }: HuntSettings): StrategyName {
  if (found.strategy === 'lasting' || found.strategy === 'walks') return found.strategy;
  // A bug that a plain run has shown needs no load or settings, and its other runs are quicker without them.
  return strategy === 'walks' ? strategy : strategyForSeed(strategy, found.seed);
}

function* refine(
  refinement: Refinement,
  found: HuntCounterexample,
  settings: HuntSettings,
  { minimizes, isLate }: RefinementOptions,
): Generator<void> {
  const extended = needsHarmSearch(found, settings)
    ? yield* extend(refinement, found, searchForHarm(found, settings, isLate))
    : found;
  if (minimizes) yield* minimize(refinement, extended, settings);
  else refinement.result = () => extended;

  // Harm that needs other bugs says nothing about this rule.
  if (extended.property !== found.property && refinement.result().mutations.join() !== found.mutations.join()) {
    yield* minimize(refinement, found, settings);
  }

  const refined = { ...refinement.result(), strategy: found.strategy };
  refinement.result = () => refined;
}

function* extend(
  refinement: Refinement,
  found: HuntCounterexample,
  search: HarmSearch,
): Generator<void, HuntCounterexample> {
  // A resumed hunt repeats the same runs.
  const { crashes: _, ...fresh } = found;
  refinement.extended = { ...fresh, harmlessRuns: 0, isHarmSearchUnfinished: true };
  refinement.result = () => refinement.extended;
  for (let runs = 0; ; runs++) {
    refinement.progress = { stage: 'extending', runs, deviations: found.deviations };
    yield;
    const step = runCatchingCrash(found.seed, () => search.next());
    if ('message' in step) return withRunResult(refinement.extended, step);

    if (step.done === true) {
      const { isHarmSearchUnfinished: _unfinished, ...finished } = refinement.extended;
      if (step.value === 'finished') refinement.extended = finished;
      return refinement.extended;
    }

    refinement.extended = withRunResult(refinement.extended, step.value);
  }
}

function withRunResult(best: HuntCounterexample, result: HarmRunResult): HuntCounterexample {
  if (result === null) return best.brokenRule === null ? { ...best, harmlessRuns: best.harmlessRuns + 1 } : best;
  if (showsHarm(result)) {
    const { seed, ...harm } = result;
    return { ...best, ...harm, reproSeed: seed, brokenRule: best.brokenRule ?? best.property, harmlessRuns: 0 };
  }
  return withCrash(best, 'message' in result ? result : unreproducedRun(result));
}

function withCrash(
  found: HuntCounterexample,
  { message, line }: Pick<AbortedRun, 'message' | 'line'>,
): HuntCounterexample {
  return { ...found, crashes: { message, line, ...found.crashes, runs: (found.crashes?.runs ?? 0) + 1 } };
}

/** Records why a refinement gave up. `reason` is a clause, such as "a run hung." */
export function withRefinementFailure(
  best: HuntCounterexample,
  stage: RefinementProgress['stage'],
  reason: string,
): HuntCounterexample {
  if (stage === 'minimizing') return { ...best, minimizingFailure: reason };

  const { crashes } = best;
  const message = crashes === undefined ? reason : `${crashes.message.replace(/\.$/, '')}. Then ${reason}`;
  return { ...best, isHarmSearchUnfinished: true, crashes: { ...crashes, runs: (crashes?.runs ?? 0) + 1, message } };
}

function* minimize(refinement: Refinement, found: HuntCounterexample, settings: HuntSettings): Generator<void> {
  refinement.result = () => found;
  refinement.progress = { stage: 'minimizing', runs: 0, deviations: found.deviations };
  const shrinker = startCounterexampleShrinker({ ...found, seed: found.reproSeed }, settings);
  if (shrinker === null) return;

  const { smallest, passes } = shrinker;
  const smallestSoFar = (): HuntCounterexample => {
    const { text, deviations, result } = currentShrinkResult(smallest.open);
    const [mutation = null] = result.mutations;
    return { ...found, reproSeed: smallest.find.seed, mutations: result.mutations, mutation, repro: text, deviations };
  };

  // Until something is gone, the file mustn't call itself minimized.
  refinement.result = () => (countSteps(smallest.open.shrinking.best) < found.deviations ? smallestSoFar() : found);

  for (const _ of passes) {
    refinement.progress = {
      stage: 'minimizing',
      runs: smallest.runs,
      deviations: countSteps(smallest.open.shrinking.best),
    };
    yield;
  }

  const minimized = { ...smallestSoFar(), shrunk: true, deviationsBefore: smallest.open.from };
  refinement.result = () => minimized;
}
