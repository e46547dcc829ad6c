/** Hands an experiment's runs to threads or a queue, shows the progress, and writes the CSV and the plot. */

import { setTimeout as pause } from 'node:timers/promises';
import { formatCount, pluralize } from '../../base/english.ts';
import { countRuns, runKeyAt, settingAt, type RunKey } from '../../experiment/experiment.ts';
import { crashedOutcome, type RunOutcome } from '../../experiment/outcome.ts';
import { formatExperimentSvg } from '../../experiment/plot/experiment-svg.ts';
import { mainMeasurement, pickExampleRun, pickRunToBlame, summarize, type Summary } from '../../experiment/summary.ts';
import { formatCsv } from '../../experiment/table.ts';
import { hasCode } from '../../scenario/carried-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import { makeProgressLine, type Terminal } from '../io/terminal.ts';
import type { ExperimentReport, ExperimentTask } from '../workers/experiment-worker.ts';
import { makeLocalTaskRunner, type TaskRunner } from '../workers/task-runner.ts';
import type { ExperimentFlags, ExperimentPlan } from './options.ts';
import { openExperimentThreads, type SharedThreads } from './threads.ts';

type Runner = TaskRunner<ExperimentTask, ExperimentReport>;

export interface ExecutedExperiment {
  readonly summary: Summary;
  readonly wallMs: number;
}

/** Interval at which the command checks for Ctrl-C while workers run, in milliseconds. */
const INTERRUPT_POLL_MS = 200;

/** After Ctrl-C, the summary and the files cover the runs that had finished. */
export async function executeExperiment(
  plan: ExperimentPlan,
  flags: ExperimentFlags,
  terminal: Terminal,
  shared?: SharedThreads,
): Promise<ExecutedExperiment> {
  const start = performance.now();
  const runner = await openRunner(plan, flags, terminal, shared);
  try {
    const summary = await withBlame(
      plan,
      summarize(plan.experiment, await runAll(plan, runner, terminal)),
      runner,
      terminal,
    );
    if (flags.csv !== undefined) {
      writeOutput(
        { flag: '--csv', path: flags.csv, format: OUTPUT_FORMATS.experimentCsv },
        formatCsv(summary),
        terminal,
      );
    }
    if (flags.plot !== undefined) {
      writeOutput(
        { flag: '--plot', path: flags.plot, format: OUTPUT_FORMATS.plot },
        await drawPlot(plan, summary, runner, terminal),
        terminal,
      );
    }
    return { summary, wallMs: performance.now() - start };
  } finally {
    runner.forget();
    await runner.close();
  }
}

async function openRunner(
  { experiment, jobs }: ExperimentPlan,
  { queue }: ExperimentFlags,
  terminal: Terminal,
  shared?: SharedThreads,
): Promise<Runner> {
  if (queue === undefined) {
    const threads = Math.min(jobs, countRuns(experiment));
    // A scenario's own bugs stay registered in a thread, where they could replace another file's.
    const canShare = shared !== undefined && !hasCode(settingAt(experiment, 0).text);
    const pool = canShare ? await shared.borrow(threads) : openExperimentThreads(threads, { readsFiles: true });
    return makeLocalTaskRunner(threads, pool);
  }
  const { openExperimentQueue } = await import('../queue/work-queue.ts');
  return openExperimentQueue(queue, terminal);
}

function makeTask(
  { experiment, options }: ExperimentPlan,
  { setting, seed }: RunKey,
  wanted: ExperimentTask['wanted'],
): ExperimentTask {
  const { text, overrides } = settingAt(experiment, setting);
  return {
    setting,
    seed,
    text,
    file: experiment.file,
    options: { ...options, ...overrides },
    wanted,
  };
}

async function runAll(plan: ExperimentPlan, runner: Runner, terminal: Terminal): Promise<RunOutcome[]> {
  const total = countRuns(plan.experiment);
  const start = performance.now();
  const progress = makeProgressLine(terminal);
  const outcomes: RunOutcome[] = [];
  const busy = new Set<Promise<unknown>>();
  let next = 0;
  while (outcomes.length < total) {
    for (; next < total && busy.size < runner.places(); next++) {
      const key = runKeyAt(plan.experiment, next);
      const running: Promise<unknown> = runner
        .run(makeTask(plan, key, 'outcome'))
        .then(
          (report) =>
            report !== null && 'outcome' in report ? report.outcome : crashedOutcome(key, 'no worker ran it'),
          (error: unknown) => crashedOutcome(key, error),
        )
        .then((outcome) => outcomes.push(outcome))
        .finally(() => busy.delete(running));
      busy.add(running);
    }

    await Promise.race([...busy, pause(INTERRUPT_POLL_MS, undefined, { ref: false })]);
    runner.forget();
    progress.show(() => describeProgress(outcomes.length, total, performance.now() - start));
    if (await terminal.breathe()) break;
  }

  progress.clear();
  return outcomes.slice();
}

function describeProgress(done: number, total: number, wallMs: number): string {
  const seconds = Math.ceil(((total - done) * wallMs) / Math.max(1, done) / 1000);
  const left = seconds < 120 ? `${seconds} s` : `${formatCount(seconds / 60)} min`;
  return `${formatCount(done)} of ${pluralize(total, 'run')}${done === 0 ? '' : `, about ${left} left`}`;
}

/** The lower panel needs every request of one run, so that run is repeated. Ctrl-C leaves the panel out. */
async function drawPlot(plan: ExperimentPlan, summary: Summary, runner: Runner, terminal: Terminal): Promise<string> {
  const name = mainMeasurement(summary);
  const run = pickExampleRun(summary, name);
  if (run === null || !summary.isComplete) return formatExperimentSvg(summary, name, null);

  const report = await runUnlessInterrupted(makeTask(plan, run, 'latencies'), runner, terminal);
  return formatExperimentSvg(
    summary,
    name,
    report !== null && 'latencies' in report ? { run, data: report.latencies } : null,
  );
}

async function withBlame(plan: ExperimentPlan, summary: Summary, runner: Runner, terminal: Terminal): Promise<Summary> {
  const run = pickRunToBlame(summary);
  if (run === null || run.violation === null) return summary;
  const report = await runUnlessInterrupted(makeTask(plan, run, run.violation), runner, terminal);
  return report !== null && 'bugs' in report ? { ...summary, blamedBugs: report.bugs } : summary;
}

async function runUnlessInterrupted(
  task: ExperimentTask,
  runner: Runner,
  terminal: Terminal,
): Promise<ExperimentReport | null> {
  const running = runner.run(task).catch(() => null);
  while (!(await terminal.breathe())) {
    const report = await Promise.race([running, pause(INTERRUPT_POLL_MS, undefined, { ref: false })]);
    if (report !== undefined) return report;
  }
  return null;
}
