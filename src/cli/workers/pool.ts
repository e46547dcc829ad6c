/**
 * Pool of worker threads, each with one task at a time. If a thread dies, for example from lack of memory, a new thread
 * repeats its task. The report is the same, because runs are deterministic.
 */

import type { Worker } from 'node:worker_threads';

export interface WorkerPool<Task, Report> {
  readonly run: (task: Task) => Promise<Report>;
  /** Ends all threads. Calls for running tasks never resolve. */
  readonly close: () => Promise<void>;
}

interface Thread<Report> {
  readonly worker: Worker;
  /** Receives the report, or the error that ended the thread. */
  onAnswer: (answer: Report | Error) => void;
}

/** Number of threads that may die on the same task before the task fails. */
const ATTEMPTS = 3;

/** Opens the pool. `start` creates a thread that answers each message with a report. */
export function openThreadPool<Task, Report extends object>(
  jobs: number,
  start: () => Worker,
): WorkerPool<Task, Report> {
  const threads = new Set<Thread<Report>>();
  const idle: Thread<Report>[] = [];
  const waiting: ((thread: Thread<Report>) => void)[] = [];
  const free = (thread: Thread<Report>): void => {
    const next = waiting.shift();
    if (next === undefined) idle.push(thread);
    else next(thread);
  };

  const add = (): void => {
    const thread = openThread(start());
    threads.add(thread);
    free(thread);
  };

  const attempt = async (task: Task, left: number): Promise<Report> => {
    const thread = idle.pop() ?? (await new Promise<Thread<Report>>((resolve) => void waiting.push(resolve)));
    const answer = await runOnThread(thread, task);
    if (!threads.has(thread)) return new Promise(() => {}); // the pool was closed

    if (!(answer instanceof Error)) {
      free(thread);
      return answer;
    }

    threads.delete(thread);
    add();
    if (left === 1) throw answer;
    return attempt(task, left - 1);
  };

  const close = async (): Promise<void> => {
    const running = [...threads];
    threads.clear();
    await Promise.all(running.map(({ worker }) => worker.terminate()));
  };

  for (let n = 0; n < jobs; n++) add();
  return { run: (task) => attempt(task, ATTEMPTS), close };
}

/** Opens a pool like openThreadPool. With a single job, `work` runs the tasks in this thread. */
export function openWorkerPool<Task, Report extends object>(
  jobs: number,
  start: () => Worker,
  work: (task: Task) => Report | Promise<Report>,
): WorkerPool<Task, Report> {
  if (jobs === 1) return { run: async (task) => work(task), close: () => Promise.resolve() };
  return openThreadPool(jobs, start);
}

/** Returns one number that all threads see. */
export function makeSharedCell(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

function openThread<Report>(worker: Worker): Thread<Report> {
  const thread: Thread<Report> = { worker, onAnswer: () => {} };
  worker.on('message', (report: Report) => thread.onAnswer(report));
  worker.on('error', (error: Error) => thread.onAnswer(error));
  worker.on('exit', (code) => thread.onAnswer(new Error(`a worker thread exited with code ${code}`)));
  return thread;
}

function runOnThread<Report>(thread: Thread<Report>, task: unknown): Promise<Report | Error> {
  return new Promise((resolve) => {
    thread.onAnswer = resolve;
    // A thread that was killed while idle has id -1 and sends no more events.
    if (thread.worker.threadId === -1) resolve(new Error('a worker thread was terminated'));
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
    else thread.worker.postMessage(task);
  });
}
