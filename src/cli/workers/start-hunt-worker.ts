/** Starts the threads that run hunt-worker.ts. */
import { Worker } from 'node:worker_threads';
import { customMutationFiles } from './custom-mutations.ts';

/** Only the bundle has the threads' script. */
export const HAS_WORKER_SCRIPT = import.meta.url.endsWith('.js');

export function startHuntWorker(script: string | URL = new URL('./hunt-worker.js', import.meta.url)): Worker {
  return new Worker(script, { workerData: customMutationFiles() });
}
