/**
 * Runs a worker that finds the onset: the point in the open run at which its violation becomes likely
 * (src/explain/onset.ts).
 */
import { createStore } from '../../browser/create-store.ts';
import { jobFailureMessage, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { Jobs, OnsetAnalysisProgress } from '../../worker/jobs/jobs.ts';
import { runJobInput, runKey } from '../../run/job-input.ts';
import { getState } from '../../store/store.ts';

interface OnsetSearchState {
  /** Key of the run to which the answer belongs; another run needs a new search. */
  readonly run: string;
  readonly isRunning: boolean;
  readonly soFar: OnsetAnalysisProgress | null;
  readonly narration: Jobs['onset']['result'];
  readonly problem: string;
}

const INITIAL_STATE: OnsetSearchState = { run: '', isRunning: false, soFar: null, narration: null, problem: '' };

const onsetStore = createStore(INITIAL_STATE);
export const useOnsetSearch = onsetStore.use;

let worker: JobClient | null = null;

export async function startOnsetSearch(holds: string): Promise<void> {
  const state = getState();
  worker?.end();
  const mine = startJobClient();
  worker = mine;
  onsetStore.set({ ...INITIAL_STATE, run: runKey(state), isRunning: true });
  try {
    const narration = await mine.run('onset', runJobInput(state), (soFar) => onsetStore.set({ soFar }));
    onsetStore.set({ narration, problem: narration === null ? holds : '' });
  } catch (error) {
    onsetStore.set({ problem: jobFailureMessage(error) });
  }

  onsetStore.set({ isRunning: false });
  mine.end();
}

/** Ends the search early, and keeps the points found so far. */
export function stopOnsetSearch(): void {
  worker?.finishEarly();
}
