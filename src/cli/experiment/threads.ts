/** Starts the threads that do an experiment's runs. */

import { Worker } from 'node:worker_threads';
import { customMutationFiles } from '../workers/custom-mutations.ts';
import type { ExperimentReport, ExperimentTask, ExperimentWorkerData } from '../workers/experiment-worker.ts';
import { openThreadPool, type WorkerPool } from '../workers/pool.ts';

type ExperimentPool = WorkerPool<ExperimentTask, ExperimentReport>;

/**
 * Threads for one experiment after another. A new thread has to compile the simulator, which takes longer than most
 * runs.
 */
export interface SharedThreads {
  /** Returns a pool of at least that many threads. Closing it leaves them open. */
  readonly borrow: (jobs: number) => Promise<ExperimentPool>;
  readonly close: () => Promise<void>;
}

/** No thread starts until an experiment needs it. */
export function makeSharedThreads(): SharedThreads {
  let open: { readonly jobs: number; readonly pool: ExperimentPool } | null = null;
  const close = async (): Promise<void> => open?.pool.close();

  const borrow = async (jobs: number): Promise<ExperimentPool> => {
    if (open === null || open.jobs < jobs) {
      await close();
      open = { jobs, pool: openExperimentThreads(jobs, { readsFiles: true }) };
    }
    return { run: open.pool.run, close: () => Promise.resolve() };
  };
  return { borrow, close };
}

/** Even a single job gets a thread, so that Ctrl-C doesn't have to wait for a long run. */
export function openExperimentThreads(jobs: number, { readsFiles }: { readsFiles: boolean }): ExperimentPool {
  const workerData: ExperimentWorkerData = { mutationFiles: customMutationFiles(), readsFiles };
  return openThreadPool(jobs, () => new Worker(new URL('./experiment-worker.js', import.meta.url), { workerData }));
}
