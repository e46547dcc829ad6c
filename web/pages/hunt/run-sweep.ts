/**
 * Runs a sweep of the open scenario in a worker. Each progress message has the results so far, so Stop can simply end
 * the worker.
 */
import { jobFailureMessage, startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';
import type { RunJobInput, SweepProgress } from '../../worker/jobs/jobs.ts';
import { huntStore } from './hunt-store.ts';

let sweeper: JobClient | null = null;

export function startSweep(name: string, input: RunJobInput): void {
  const show = (progress: SweepProgress | null): void => huntStore.set({ sweep: { name, progress } });
  show(null);
  sweeper = startJobClient();
  void sweeper
    .run('sweep', input, show)
    .then(show, (error: unknown) => huntStore.set({ problem: jobFailureMessage(error) }))
    .then(stopSweep);
}

export function stopSweep(): void {
  if (sweeper === null) return;
  sweeper.end();
  sweeper = null;
  huntStore.set({ phase: 'over' });
}
