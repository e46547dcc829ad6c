/**
 * Threads that grade submissions, one submission per thread at a time. This file ends a thread that exceeds its time
 * limit, regardless of what the student's program does. The submission is then not graded, and a new thread takes the
 * next one.
 */

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { Grade } from '../../lab/grade.ts';
import { LOG_LAB } from '../../lab/replicated-log/log-lab.ts';
import { gradeInSandbox, type LabTask } from '../../lab/sandbox/grade-task.ts';
import { startAwakeClock, startCpuClock } from './clocks.ts';
import { gradeLogLab } from './log-grader.ts';
import { clearWorkspace, makeWorkspace, killStudentPrograms, type StudentWorkspace } from './student-workspace.ts';

/** Grade of a submission, or the reason why it could not be graded. */
export type GradeResult = { readonly grade: Grade } | { readonly notJudged: string };

export type GraderMessage = { readonly runs: number } | GradeResult;

export interface GraderPool {
  /** Grades one submission. `onRuns` receives the number of hidden runs so far. */
  readonly grade: (task: LabTask, onRuns: (runs: number) => void) => Promise<GradeResult>;
  /** Ends all threads. Promises for submissions that are still being graded never resolve. */
  readonly close: () => Promise<void>;
}

/** State that a grading thread shares with the main thread. */
export interface GraderSharedState {
  readonly workspace: StudentWorkspace;
  /**
   * Shared counter, incremented at the start and at the end of each call into the student's program. An odd value means
   * that a call is running.
   */
  readonly calls: Int32Array;
}

interface Thread extends GraderSharedState {
  readonly worker: Worker;
}

/**
 * CPU time for one call into a program, in milliseconds. The sandbox itself ends a call after a million steps, but
 * cannot interrupt a built-in function.
 */
const CALL_TIMEOUT_MS = 10_000;
/** CPU time for one submission without `--budget`. The slowest take 90 seconds. */
const DEFAULT_CPU_LIMIT_MS = 600_000;
/**
 * Lab 7's programs use CPU time of their own, so waiting has a limit too. It leaves room for a machine that's ten times
 * slower.
 */
const DEFAULT_AWAKE_LIMIT_MS = 10 * DEFAULT_CPU_LIMIT_MS;
const WATCHDOG_POLL_MS = 200;

const WORKER = new URL('./lab-worker.js', import.meta.url);

/** Opens the graders. `limitMs` is the wall-clock limit for one submission, or null if the user set none. */
export function openGraderPool(limitMs: number | null): GraderPool {
  // Tests run the TypeScript sources, which Node cannot start as a thread. They grade in this thread instead.
  if (!existsSync(fileURLToPath(WORKER))) return { grade: gradeInThisThread, close: () => Promise.resolve() };
  const idle: Thread[] = [];
  const threads = new Set<Thread>();
  let isClosed = false;
  const start = (): Thread => {
    const shared: GraderSharedState = { calls: new Int32Array(new SharedArrayBuffer(4)), workspace: makeWorkspace() };
    const thread = { ...shared, worker: new Worker(WORKER, { workerData: shared }) };
    threads.add(thread);
    return thread;
  };

  const grade: GraderPool['grade'] = async (task, onRuns) => {
    const thread = idle.pop() ?? start();
    const gradeResult = await gradeInWorker(thread, task, onRuns, limitMs);
    if (isClosed) return new Promise(() => {});

    if ('grade' in gradeResult) {
      idle.push(thread);
    } else {
      await stop(thread);
      threads.delete(thread);
    }

    return gradeResult;
  };

  const close = async (): Promise<void> => {
    isClosed = true;
    await Promise.all([...threads].map(stop));
  };

  return { grade, close };
}

/**
 * Ends a thread and cleans up after it. A thread that is waiting for a student's program can't end until that program
 * does.
 */
async function stop({ worker, workspace }: Thread): Promise<void> {
  const timer = setInterval(() => killStudentPrograms(workspace), WATCHDOG_POLL_MS / 4);
  await worker.terminate();
  clearInterval(timer);
  clearWorkspace(workspace);
}

async function gradeInThisThread(task: LabTask, onRuns: (runs: number) => void): Promise<GradeResult> {
  if (task.lab === LOG_LAB.id) return gradeLogLab(task, onRuns);
  const grade = await gradeInSandbox(task, (runs) => {
    onRuns(runs);
    return true;
  });
  return { grade };
}

/** Returns a function to poll, which names the limit that a submission has exceeded. */
function watchBudget(limitMs: number | null): () => string | null {
  const began = performance.now();
  if (limitMs !== null) return () => (performance.now() - began > limitMs ? `${Math.floor(limitMs / 1000)} s` : null);

  const cpuMs = startCpuClock();
  const awakeMs = startAwakeClock(WATCHDOG_POLL_MS);
  return () => {
    if (cpuMs() > DEFAULT_CPU_LIMIT_MS) return `${DEFAULT_CPU_LIMIT_MS / 1000} s of CPU time`;
    return awakeMs() > DEFAULT_AWAKE_LIMIT_MS ? `${DEFAULT_AWAKE_LIMIT_MS / 1000} s` : null;
  };
}

function gradeInWorker(
  { worker, calls }: Thread,
  task: LabTask,
  onRuns: (runs: number) => void,
  limitMs: number | null,
): Promise<GradeResult> {
  return new Promise((resolve) => {
    const exceededLimit = watchBudget(limitMs);
    let last = { count: Atomics.load(calls, 0), cpuMs: startCpuClock() };
    const look = (): void => {
      const count = Atomics.load(calls, 0);
      if (count !== last.count) last = { count, cpuMs: startCpuClock() };

      const isCallStuck = count % 2 === 1 && last.cpuMs() > CALL_TIMEOUT_MS;
      const limit = exceededLimit();
      if (isCallStuck) end({ notJudged: `a single call into the program took more than ${CALL_TIMEOUT_MS / 1000} s` });
      else if (limit !== null) end({ notJudged: `grading took more than ${limit} (use \`--budget\` to allow more)` });
    };

    const timer = setInterval(look, WATCHDOG_POLL_MS);
    const onReport = (report: GraderMessage): void => ('runs' in report ? onRuns(report.runs) : end(report));
    const onError = (error: Error): void => end({ notJudged: `the grader failed: ${error.message}` });
    const onExit = (): void => end({ notJudged: 'the grader exited unexpectedly' });
    const end = (gradeResult: GradeResult): void => {
      clearInterval(timer);
      worker.off('message', onReport).off('error', onError).off('exit', onExit);
      resolve(gradeResult);
    };

    worker.on('message', onReport).on('error', onError).on('exit', onExit);
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- between threads there are no origins
    worker.postMessage(task);
  });
}
