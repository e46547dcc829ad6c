/** Keeps a worker thread for the runs, and replaces it when a mutant hangs it or exhausts its memory. */

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { MutantRunResult, MutantRunner } from './trial.ts';

const HEAP_MB = 1024;

export function openWorkerRunner(script: string | URL, timeoutMs: number): MutantRunner {
  let worker: Worker | null = null;
  const reset = async (): Promise<void> => {
    await worker?.terminate();
    worker = null;
  };
  return {
    reset,
    run: async (task) => {
      worker ??= new Worker(script, { resourceLimits: { maxOldGenerationSizeMb: HEAP_MB } });
      const signal = AbortSignal.timeout(timeoutMs);
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
      worker.postMessage(task);
      try {
        const [run] = (await once(worker, 'message', { signal })) as [MutantRunResult];
        return run;
      } catch (error) {
        await reset();
        return { failure: signal.aborted ? 'hang' : `crash: ${String(error)}`, course: '', reached: [] };
      }
    },
  };
}
