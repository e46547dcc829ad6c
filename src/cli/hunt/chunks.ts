/** Distributes a hunt's chunks (ranges of seeds) to worker threads or a queue, and collects their reports. */

import { setTimeout as pause } from 'node:timers/promises';
import { formatCount } from '../../base/english.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { ChunkReport, ChunkTask } from '../../search/hunt/chunk.ts';
import {
  addChunkFailure,
  addChunkReport,
  canaryResult,
  canaryTask,
  countWaitingReports,
  isWanted,
  listAheadOfTurn,
  nextChunkTask,
  type CanaryResult,
  type Hunt,
} from '../../search/hunt/hunt-state.ts';
import { isHeapFullError } from '../../simulation/run-guard.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import { runHuntChunk, type HuntTask } from '../workers/hunt-chunk.ts';
import { openWorkerPool } from '../workers/pool.ts';
import { HAS_WORKER_SCRIPT, openHuntThreads, startHuntWorker, type HuntThreads } from '../workers/start-hunt-worker.ts';
import { makeLocalTaskRunner, type TaskRunner } from '../workers/task-runner.ts';
import type { HuntOptions } from './options.ts';

export interface HuntRunner extends TaskRunner<HuntTask, ChunkReport> {
  /** The threads that run the chunks, if they're in this process. */
  readonly threads?: HuntThreads;
}

/** Opens the workers of a hunt. Throws InputError if the queue's Redis server does not answer. */
export async function openHuntRunner({ queue, jobs }: HuntOptions, terminal: Terminal): Promise<HuntRunner> {
  if (queue !== null) {
    const { openHuntQueue } = await import('../queue/work-queue.ts');
    return openHuntQueue(queue, terminal);
  }
  if (!HAS_WORKER_SCRIPT) {
    return makeLocalTaskRunner(jobs, openWorkerPool<HuntTask, ChunkReport>(jobs, startHuntWorker, runHuntChunk));
  }

  // Even one job gets a thread, because a run that hangs in this one would block Ctrl-C.
  const threads = openHuntThreads(jobs);
  return { ...makeLocalTaskRunner(jobs, threads), threads };
}

/** Interval at which the command checks for Ctrl-C while workers run, in milliseconds. */
export const INTERRUPT_POLL_MS = 200;

/** Hunts for the canary, a known bug that every hunt must find. An interrupted search reports it as not found. */
export async function runCanary({ options, code, runner }: HuntContext, terminal: Terminal): Promise<CanaryResult> {
  const task = canaryTask(options);
  const running = runner.run({ ...task, code });
  for (;;) {
    const report = await Promise.race([running, pause(INTERRUPT_POLL_MS, null, { ref: false })]);
    if (report !== null) return canaryResult(report);
    if (await terminal.breathe()) return { mutation: task.settings.mutations.join(), found: false, runs: 0 };
  }
}

/** Number of failed chunks that a hunt tolerates. The next failure ends the hunt. */
const FAILED_CHUNKS_MAX = 8;
/** Interval between saves in milliseconds, which limits the work lost when the process is killed. */
const SAVE_INTERVAL_MS = 20_000;
/** Most chunks finish within this time, and then leave no gaps between the hunt's seeds. */
const FINISHING_MS = 2000;

/** The servers without the user's change (against.ts). */
export interface Original {
  /** Returns the report of a task that asked for hashes, with the comparison in their place. */
  readonly compare: (task: HuntTask, report: ChunkReport) => Promise<ChunkReport>;
  readonly close: () => Promise<void>;
}

export interface HuntContext {
  readonly hunt: Hunt;
  readonly options: HuntOptions;
  /** Text of the scenario that contains the code of its mutations; null if there is none. */
  readonly code: string | null;
  readonly runner: HuntRunner;
  readonly original: Original | null;
  readonly save: () => void;
}

/**
 * Runs chunks on all workers until the seeds or the time budget are used up, the hunt has found its counterexample, or
 * Ctrl-C is pressed. Returns true for Ctrl-C.
 */
export async function runChunks(context: HuntContext, terminal: Terminal): Promise<boolean> {
  const { hunt, options, code, runner, original, save } = context;
  const start = performance.now();
  const before = hunt.wallMs;
  const wallMs = (): number => before + performance.now() - start;
  let savedAt = start;
  const progress = makeProgressLine(terminal);
  const busy = new Map<ChunkTask, { readonly sent: HuntTask; readonly running: Promise<void> }>();
  let isLate = false;
  let isInterrupted = false;
  const runOne = async (task: ChunkTask, sent: HuntTask): Promise<void> => {
    let report: ChunkReport | null;
    try {
      report = await runner.run(sent);
      if (report !== null && original !== null) report = await original.compare(sent, report);
    } catch (error) {
      // With results to report, the seeds are listed as not run instead.
      if (isHeapFullError(error) && countResults(hunt) === 0) {
        save();
        throw new InputError({ file: '', line: 0, column: 0 }, error.what);
      }
      if (hunt.notRun.length === FAILED_CHUNKS_MAX) throw error;
      addChunkFailure(hunt, task, error instanceof Error ? error.message : String(error), wallMs());
      return;
    }

    if (report === null) return;
    // Other chunks may have added counterexamples while this one ran.
    const [found, results] = [hunt.found.length, countResults(hunt)];
    addChunkReport(hunt, report, task, wallMs());
    const hasNews = hunt.found.length !== found || countResults(hunt) !== results;
    if (!hasNews && performance.now() - savedAt < SAVE_INTERVAL_MS) return;

    savedAt = performance.now();
    save();
  };

  while (!hunt.isOver && !isLate && !isInterrupted) {
    while (busy.size < runner.places()) {
      const task = nextChunkTask(hunt);
      if (task === null) break;
      const sent = { ...task, code, wantsHashes: original !== null };
      busy.set(task, { sent, running: runOne(task, sent).finally(() => busy.delete(task)) });
    }

    if (busy.size === 0) break;
    await Promise.race([
      ...[...busy.values()].map(({ running }) => running),
      pause(INTERRUPT_POLL_MS, undefined, { ref: false }),
    ]);

    for (const [task, { sent }] of busy) if (!isWanted(hunt, task)) runner.drop(sent);
    progress.show(() => progressText(hunt));
    isInterrupted = await terminal.breathe();
    isLate = performance.now() - start > options.budgetMs;
  }

  progress.clear();
  // Waits for running chunks, because no other process runs their seeds.
  const unfinished = [...busy].flatMap(([task, { running }]) => (isWanted(hunt, task) ? running : []));
  if (!runner.stay) {
    await finishChunks(unfinished, context, terminal);
    countWaitingReports(hunt);
  }
  hunt.wallMs = wallMs();

  // Their turn won't come, but they're still reported and minimized.
  hunt.found.push(...listAheadOfTurn(hunt));
  hunt.ahead.length = 0;
  return isInterrupted;
}

/** A seed can take seconds, so Ctrl-C gets an answer, and the progress is saved in case a second one follows. */
async function finishChunks(
  running: readonly Promise<void>[],
  { runner, save }: HuntContext,
  terminal: Terminal,
): Promise<void> {
  const finished = Promise.all(running);

  // This also stops the chunks that nobody waits for, whose threads are needed for minimizing.
  void Promise.race([finished, pause(FINISHING_MS, null, { ref: false })]).then(runner.threads?.stopChunks, () => {});

  while ((await Promise.race([finished, pause(INTERRUPT_POLL_MS, null, { ref: false })])) === null) {
    if (!(await terminal.breathe())) continue;

    save();
    terminal.err('zablab: finishing the seeds in progress (press Ctrl-C again to exit without a report)\n');
    await finished;
  }
}

function countResults(hunt: Hunt): number {
  return hunt.found.length + listAheadOfTurn(hunt).length + hunt.aborted.length;
}

function progressText(hunt: Hunt): string {
  const { totals, wallMs } = hunt;
  const rate = Math.round(totals.events / Math.max(0.001, wallMs / 1000));
  return `${formatCount(totals.runs)} runs, ${formatCount(rate)} events/s, ${countResults(hunt)} found`;
}
