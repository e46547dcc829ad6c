/** Refines one counterexample under a watchdog, in the command's thread or in a worker. */

import { InputError } from '../../scenario/input-error.ts';
import type { HuntSettings } from '../../search/hunt/campaign.ts';
import { HangError } from '../../search/hunt/chunk.ts';
import type { HuntCounterexample } from '../../search/hunt/hunt-state.ts';
import {
  startRefinement,
  withRefinementFailure,
  type Refinement,
  type RefinementProgress,
} from '../../search/hunt/refine.ts';
import { HeapFullError } from '../../simulation/run-guard.ts';
import { makeSharedCell } from './pool.ts';
import { makeWatchdog, runWithWatchdog } from './watchdog.ts';

export interface RefineOrder {
  readonly found: HuntCounterexample;
  readonly settings: HuntSettings;
  readonly minimizes: boolean;
  /** When an explicit `--budget` ends, as in `Date.now()`, which all threads share. */
  readonly deadlineMs: number;
}

/** Shared memory, because a busy worker reads no messages. Each array has one number. */
type SharedRefinement = Readonly<Record<'isStopped' | 'allRuns' | 'isExtending' | 'runs' | 'deviations', Int32Array>>;

export function makeSharedRefinement(): SharedRefinement {
  return {
    isStopped: makeSharedCell(),
    allRuns: makeSharedCell(),
    isExtending: makeSharedCell(),
    runs: makeSharedCell(),
    deviations: makeSharedCell(),
  };
}

/** Returns the progress of the task that reported last. */
export function readSharedProgress({ isExtending, runs, deviations }: SharedRefinement): RefinementProgress {
  const stage = Atomics.load(isExtending, 0) === 1 ? 'extending' : 'minimizing';
  return { stage, runs: Atomics.load(runs, 0), deviations: Atomics.load(deviations, 0) };
}

export interface RefineTask extends RefineOrder {
  readonly code: string | null;
  readonly shared: SharedRefinement;
}

/** When the watchdog first looks at a step, which can consist of several runs. */
const STEP_LIMIT_MS = 15_000;

/** Calls `shouldStop` after each run, and returns the best counterexample so far. */
export async function refineUntil(
  { found, settings, minimizes, deadlineMs }: RefineOrder,
  shouldStop: (progress: RefinementProgress) => boolean | Promise<boolean>,
  stepLimitMs = STEP_LIMIT_MS,
): Promise<HuntCounterexample> {
  // A search that starts over has to reach the harm that it had found in time.
  const isLate = (): boolean => furthest.refinement.extended.brokenRule === null && Date.now() > deadlineMs;
  const start = () => ({ ...startRefinement(found, settings, { minimizes, isLate }), stepsDone: 0 });
  const watch = makeWatchdog(stepLimitMs);
  let current = start();
  let furthest = current;

  do {
    const { steps, stepsDone, refinement } = current;
    const step = catchFailure(() => watch(() => steps.next(), stepsDone));
    if (step === null) {
      // An interrupted search can't continue, but a new one takes the same steps.
      current = start();
      continue;
    }

    if ('failure' in step) {
      return withRefinementFailure(bestResult(refinement), refinement.progress.stage, step.failure);
    }

    current.stepsDone += 1;
    if (current.stepsDone >= furthest.stepsDone) furthest = current;
    if (step.value.done === true) return bestResult(refinement);
  } while (!(await shouldStop(furthest.refinement.progress)));

  return bestResult(furthest.refinement);
}

function bestResult({ result, extended }: Refinement): HuntCounterexample {
  const best = catchFailure(() => runWithWatchdog(result, STEP_LIMIT_MS));
  return 'failure' in best ? withRefinementFailure(extended, 'minimizing', best.failure) : best;
}

export async function runRefineTask({ shared, ...order }: RefineTask): Promise<HuntCounterexample> {
  const isStopped = (): boolean => Atomics.load(shared.isStopped, 0) === 1;
  if (isStopped()) return order.found;
  return refineUntil(order, ({ stage, runs, deviations }) => {
    Atomics.store(shared.isExtending, 0, Number(stage === 'extending'));
    Atomics.store(shared.runs, 0, runs);
    Atomics.store(shared.deviations, 0, deviations);
    Atomics.add(shared.allRuns, 0, 1);
    return isStopped();
  });
}

/** Returns null if the work crashes, hangs, or fills the heap, as a changed script can. */
export function attempt<T>(work: () => T): T | null {
  const done = catchFailure(() => ({ value: runWithWatchdog(work, STEP_LIMIT_MS) }));
  return 'failure' in done ? null : done.value;
}

function catchFailure<T>(work: () => T): T | { readonly failure: string } {
  try {
    return work();
  } catch (error) {
    if (error instanceof HeapFullError) return { failure: 'a run ran out of memory.' };
    if (error instanceof HangError) return { failure: `a run hung. ${error.message}`.trimEnd() };
    return { failure: `a run crashed. ${error instanceof InputError ? error.message : String(error)}` };
  }
}
