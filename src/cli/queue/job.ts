/** Kinds of jobs in a queue, and the requirements that a worker must meet for them. */

import { createHash } from 'node:crypto';
import { isProgramLab } from '../../lab/lab.ts';
import { findLab } from '../../lab/labs.ts';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { customMutations } from '../../mutations/custom-mutations.ts';
import type { ExperimentTask } from '../workers/experiment-worker.ts';
import type { HuntTask } from '../workers/hunt-chunk.ts';
import type { QueueParticipant } from './redis.ts';

export type QueueJob =
  | { readonly hunt: HuntTask }
  | { readonly experiment: ExperimentTask }
  | { readonly lab: LabTask; readonly limitMs: number | null };

/** Requirement for programs of lab 7. They run with the worker's permissions, so a worker must accept them explicitly. */
export const STUDENT_PROGRAMS_REQUIREMENT = 'programs';

export function labRequirement(id: string): string {
  const lab = findLab(id);
  return lab !== null && isProgramLab(lab) ? STUDENT_PROGRAMS_REQUIREMENT : '';
}

/**
 * Returns the ids of the user's own mutations in this hunt, as a requirement. Workers load the code from their own
 * files, never from the queue.
 */
export function customMutationRequirement(): string {
  return customMutations()
    .flatMap(({ id, file }) => (file === null || file === undefined ? [] : id))
    .toSorted()
    .join(' ');
}

/** Returns the option with which a worker meets the requirement, with a leading space; empty if there is none. */
export function flagForRequirement(needs: string): string {
  if (needs === '') return '';
  return needs === STUDENT_PROGRAMS_REQUIREMENT
    ? " --with 'docker run ...'"
    : ` --bug-file FILE (the code of ${needs})`;
}

/** Returns the queue for a build and its requirements. Workers that differ in either use another queue. */
export function queueName({ build, needs }: Pick<QueueParticipant, 'build' | 'needs'>): string {
  return needs === '' ? build : `${build}-${createHash('sha256').update(needs).digest('hex').slice(0, 8)}`;
}
