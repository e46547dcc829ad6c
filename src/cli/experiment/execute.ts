/** Does an experiment's runs, and writes the CSV and the plot. */

import { setTimeout as pause } from 'node:timers/promises';
import { countRuns, runKeyAt, settingAt, type RunKey } from '../../experiment/experiment.ts';
import { crashedOutcome, type RunOutcome } from '../../experiment/outcome.ts';
import { formatExperimentSvg } from '../../experiment/plot/experiment-svg.ts';
import { mainMeasurement, pickExampleRun, pickRunToBlame, summarize, type Summary } from '../../experiment/summary.ts';
import { formatCsv } from '../../experiment/table.ts';
import { hasCode } from '../../scenario/carried-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { writeOutput } from '../io/output.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExperimentReport, ExperimentTask } from '../workers/experiment-worker.ts';
import type { ExperimentFlags, ExperimentPlan } from './options.ts';
import { INTERRUPT_POLL_MS, openRunner, runTasks, type Runner } from './runner.ts';
import type { SharedThreads } from './threads.ts';

export interface ExecutedExperiment {
  readonly summary: Summary;
  readonly wallMs: number;
}

/** After Ctrl-C, the summary and the files cover the runs that had finished. */
export async function executeExperiment(
  plan: ExperimentPlan,
  flags: ExperimentFlags,
  terminal: Terminal,
  shared?: SharedThreads,
): Promise<ExecutedExperiment> {
  const start = performance.now();
  const threads = Math.min(plan.jobs, countRuns(plan.experiment));
  // A scenario's own bugs stay registered in a thread, where they could replace another file's.
  const canShare = !hasCode(settingAt(plan.experiment, 0).text);
  const runner = await openRunner(threads, flags, terminal, canShare ? shared : undefined);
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
  const { experiment } = plan;
  const items = Array.from({ length: countRuns(experiment) }, (_, i) => runKeyAt(experiment, i));
  const work = { items, makeTask: (key: RunKey) => makeTask(plan, key, 'outcome'), label: '' };

  return (await runTasks(work, runner, terminal)).flatMap(([key, report]) => {
    if ('error' in report) return crashedOutcome(key, report.error);
    return 'outcome' in report ? report.outcome : [];
  });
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
