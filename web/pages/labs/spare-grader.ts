/** Keeps a worker ready while a lab is open, because loading the grader takes longer than finding the first failure. */
import type { LabTask } from '../../../src/lab/sandbox/grade-task.ts';
import { startJobClient, type JobClient } from '../../worker/jobs/job-client.ts';

interface Grader {
  readonly client: JobClient;
  readonly loaded: Promise<void>;
}

let openTask: LabTask | null = null;
let spare: Grader | null = null;

/** Returns a function to call when the lab closes. */
export function keepGraderReady(task: LabTask): () => void {
  openTask = task;
  prepareNextGrader();
  return () => {
    spare?.client.end();
    spare = null;
    openTask = null;
  };
}

export function prepareNextGrader(): void {
  if (openTask === null || spare !== null) return;
  const client = startJobClient();
  // After a failure, grading starts a new worker and reports its own error.
  spare = { client, loaded: client.run('prepareGrade', openTask).catch(client.end) };
}

/** Each grade gets a worker of its own, which the caller ends. */
export function takeGrader(): Grader {
  const grader = spare ?? { client: startJobClient(), loaded: Promise.resolve() };
  spare = null;
  return grader;
}
