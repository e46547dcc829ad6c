/** Refines one counterexample under a watchdog, in the command's thread or in a worker. */
import type { HuntSettings } from '../../search/hunt/campaign.ts';
import { runCatchingCrash } from '../../search/hunt/chunk.ts';
import type { HuntCounterexample } from '../../search/hunt/hunt-state.ts';
import { startRefinement, type RefinementProgress } from '../../search/hunt/refine.ts';
import { HeapFullError } from '../../simulation/run-guard.ts';
import { runWithTimeout } from './watchdog.ts';

export interface RefineOrder {
  readonly found: HuntCounterexample;
  readonly settings: HuntSettings;
  readonly minimizes: boolean;
  /** When an explicit `--budget` ends, as in `Date.now()`, which all threads share. */
  readonly deadlineMs: number;
}

export interface RefineTask extends RefineOrder {
  readonly code: string | null;
  /** Shared memory, because a busy worker reads no messages. Each array has one number. */
  readonly shared: { readonly isStopped: Int32Array; readonly runs: Int32Array };
}

/** Time limit for one run, in milliseconds. */
const CANDIDATE_TIMEOUT_MS = 30_000;

const SEARCH_ENDED = 'a run hung or ran out of memory, which ended the search. If you changed a rule, check it for an infinite loop.';

/** Calls `shouldStop` after each run, and returns the best counterexample so far. */
export async function refineUntil(
  { found, settings, minimizes, deadlineMs }: RefineOrder,
  shouldStop: (progress: RefinementProgress) => boolean | Promise<boolean>,
): Promise<HuntCounterexample> {
  const { refinement, steps } = startRefinement(found, settings, { minimizes, isLate: () => Date.now() > deadlineMs });
  let step = attempt(() => steps.next());
  while (step?.done === false && !(await shouldStop(refinement.progress))) step = attempt(() => steps.next());
  const best = attempt(refinement.result) ?? refinement.extended;
  if (step !== null || refinement.progress.stage !== 'extending') return best;
  if (best.crashes === undefined) return { ...best, crashes: { runs: 1, message: SEARCH_ENDED } };
  const { runs, message } = best.crashes;
  return { ...best, crashes: { ...best.crashes, runs: runs + 1, message: `${message.replace(/\.$/, '')}. Then ${SEARCH_ENDED}` } };
}

export async function runRefineTask({ shared, ...order }: RefineTask): Promise<HuntCounterexample> {
  const isStopped = (): boolean => Atomics.load(shared.isStopped, 0) === 1;
  if (isStopped()) return order.found;
  return refineUntil(order, () => {
    Atomics.add(shared.runs, 0, 1);
    return isStopped();
  });
}

/** Returns null if the work crashes, hangs, or fills the heap, as a changed script can. */
export function attempt<T>(work: () => T): T | null {
  try {
    const done = runCatchingCrash(0, () => runWithTimeout(CANDIDATE_TIMEOUT_MS, () => ({ value: work() })));
    return done !== null && 'value' in done ? done.value : null;
  } catch (error) {
    if (error instanceof HeapFullError) return null;
    throw error;
  }
}
