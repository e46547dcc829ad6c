/** Starts the threads that run hunt-worker.ts. */

import { Worker } from 'node:worker_threads';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import type { HuntCounterexample } from '../../search/hunt/hunt-state.ts';
import { customMutationFiles } from './custom-mutations.ts';
import type { HuntTask } from './hunt-chunk.ts';
import { openThreadPool, type WorkerPool } from './pool.ts';
import type { RefineTask } from './refine-task.ts';

export interface HuntThreads extends WorkerPool<HuntTask, ChunkReport> {
  readonly refine: (task: RefineTask) => Promise<HuntCounterexample>;
}

/** Only the bundle has the threads' script. */
export const HAS_WORKER_SCRIPT = import.meta.url.endsWith('.js');

export function openHuntThreads(jobs: number): HuntThreads {
  const { run, close } = openThreadPool<HuntTask | RefineTask, ChunkReport | HuntCounterexample>(jobs, startHuntWorker);
  return {
    run: (task) => run(task) as Promise<ChunkReport>,
    refine: (task) => run(task) as Promise<HuntCounterexample>,
    close,
  };
}

export function startHuntWorker(script: string | URL = new URL('./hunt-worker.js', import.meta.url)): Worker {
  return new Worker(script, { workerData: customMutationFiles() });
}
