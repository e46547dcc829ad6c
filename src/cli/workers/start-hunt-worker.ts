/** Starts the threads that run hunt-worker.ts. */

import { Worker } from 'node:worker_threads';
import type { ChunkReport } from '../../search/hunt/chunk.ts';
import type { HuntCounterexample } from '../../search/hunt/hunt-state.ts';
import { customMutationFiles } from './custom-mutations.ts';
import type { HuntTask } from './hunt-chunk.ts';
import { makeSharedCell, openThreadPool, type WorkerPool } from './pool.ts';
import type { RefineTask } from './refine-task.ts';

export interface HuntThreads extends WorkerPool<HuntTask, ChunkReport> {
  readonly refine: (task: RefineTask) => Promise<HuntCounterexample>;
  /** Makes the chunks report the seeds that they have finished. Any later chunk runs only one seed. */
  readonly stopChunks: () => void;
}

/** Only the bundle has the threads' script. */
export const HAS_WORKER_SCRIPT = import.meta.url.endsWith('.js');

export function openHuntThreads(jobs: number): HuntThreads {
  const { run, close } = openThreadPool<HuntTask | RefineTask, ChunkReport | HuntCounterexample>(jobs, startHuntWorker);
  const isStopped = makeSharedCell();
  return {
    run: (task) => run({ ...task, isStopped }) as Promise<ChunkReport>,
    refine: (task) => run(task) as Promise<HuntCounterexample>,
    stopChunks: () => void Atomics.store(isStopped, 0, 1),
    close,
  };
}

export function startHuntWorker(script: string | URL = new URL('./hunt-worker.js', import.meta.url)): Worker {
  return new Worker(script, { workerData: customMutationFiles() });
}
