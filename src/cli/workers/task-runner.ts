/**
 * Interface to the workers that run a command's tasks: threads of this process, or processes on any host that take
 * tasks from a queue.
 */

import type { WorkerPool } from './pool.ts';

export interface TaskRunner<Task, Report> {
  /** Runs a task. Resolves with null if the task was dropped. Rejects if it cannot be run. */
  readonly run: (task: Task) => Promise<Report | null>;
  /** Number of tasks that keeps all workers busy. */
  readonly places: () => number;
  /** Cancels a task whose report is no longer needed. */
  readonly drop: (task: Task) => void;
  /** Discards the reports received so far. Called once they are saved, since a resumed command no longer needs them. */
  readonly forget: () => void;
  /**
   * Whether workers continue after the command ends and keep their reports. If true, the command need not wait for
   * running tasks.
   */
  readonly stay: boolean;
  readonly close: () => Promise<void>;
}

export function makeLocalTaskRunner<Task, Report>(
  places: number,
  { run, close }: WorkerPool<Task, Report>,
): TaskRunner<Task, Report> {
  return { run, places: () => places, drop: () => {}, forget: () => {}, stay: false, close };
}
