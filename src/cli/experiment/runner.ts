/** Hands the runs of an experiment or a map to threads or a queue, and shows the progress. */

import { setTimeout as pause } from 'node:timers/promises';
import { formatCount, pluralize } from '../../base/english.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import type { ExperimentReport, ExperimentTask } from '../workers/experiment-worker.ts';
import { makeLocalTaskRunner, type TaskRunner } from '../workers/task-runner.ts';
import type { ExperimentFlags } from './options.ts';
import { openExperimentThreads, type SharedThreads } from './threads.ts';

export type Runner = TaskRunner<ExperimentTask, ExperimentReport>;

interface Work<Item> {
  readonly items: readonly Item[];
  readonly makeTask: (item: Item) => ExperimentTask;
  /** The start of the progress line. */
  readonly label: string;
}

/** Interval at which the command checks for Ctrl-C while workers run, in milliseconds. */
export const INTERRUPT_POLL_MS = 200;

export async function openRunner(
  threads: number,
  { queue }: ExperimentFlags,
  terminal: Terminal,
  shared?: SharedThreads,
): Promise<Runner> {
  if (queue === undefined) {
    const pool = (await shared?.borrow(threads)) ?? openExperimentThreads(threads, { readsFiles: true });
    return makeLocalTaskRunner(threads, pool);
  }

  const { openExperimentQueue } = await import('../queue/work-queue.ts');
  return openExperimentQueue(queue, terminal);
}

/** Returns each item with its report, in the order in which they finished. After Ctrl-C, some are missing. */
export async function runTasks<Item>(
  { items, makeTask, label }: Work<Item>,
  runner: Runner,
  terminal: Terminal,
): Promise<(readonly [Item, ExperimentReport])[]> {
  const start = performance.now();
  const progress = makeProgressLine(terminal);
  const reports: (readonly [Item, ExperimentReport])[] = [];
  const busy = new Set<Promise<unknown>>();
  let started = 0;

  while (reports.length < items.length) {
    for (const item of items.slice(started, started + Math.max(0, runner.places() - busy.size))) {
      started += 1;
      const running: Promise<unknown> = runner
        .run(makeTask(item))
        .catch((error: unknown) => ({ error: error instanceof Error ? error.message : String(error) }))
        .then((report) => reports.push([item, report ?? { error: 'no worker ran it' }]))
        .finally(() => busy.delete(running));
      busy.add(running);
    }

    await Promise.race([...busy, pause(INTERRUPT_POLL_MS, undefined, { ref: false })]);
    runner.forget();
    progress.show(() => label + describeProgress(reports.length, items.length, performance.now() - start));
    if (await terminal.breathe()) break;
  }

  progress.clear();
  return reports.slice();
}

function describeProgress(done: number, total: number, wallMs: number): string {
  const seconds = Math.ceil(((total - done) * wallMs) / Math.max(1, done) / 1000);
  const left = seconds < 120 ? `${seconds} s` : `${formatCount(seconds / 60)} min`;
  return `${formatCount(done)} of ${pluralize(total, 'run')}${done === 0 ? '' : `, about ${left} left`}`;
}
