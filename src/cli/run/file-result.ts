/** Runs one file of a test suite, as a single run or an experiment, and reports its failure. */

import { settingAt } from '../../experiment/experiment.ts';
import {
  countFailingRuns,
  introduceOtherFailure,
  introduceRun,
  listOtherFailures,
  pickFailingRun,
  nameFailures,
} from '../../experiment/failing-runs.ts';
import { exportUnits } from '../../experiment/json.ts';
import { hasPassed, type RunOutcome } from '../../experiment/outcome.ts';
import { hasNoJudgedRun } from '../../experiment/summary.ts';
import { InputError } from '../../scenario/input-error.ts';
import { NOTHING_CHECKED } from '../../simulation/evidence.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { refuseUnfinishableScript } from '../../simulation/unfinishable-scripts.ts';
import { executeExperiment } from '../experiment/execute.ts';
import type { ExperimentJson } from '../experiment/experiment-json.ts';
import { repeatRun } from '../experiment/failing-runs.ts';
import { planExperiment, type ExperimentFlags, type ExperimentPlan } from '../experiment/options.ts';
import { buildExperimentJson, makeReplayCommand } from '../experiment/report.ts';
import type { SharedThreads } from '../experiment/threads.ts';
import { listMistakes } from '../io/mistakes.ts';
import { parseRunInput } from '../io/run-input.ts';
import { readScenarioOrExperiment, wholeFileLocation, type ScenarioInput } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { asksForMap } from '../io/variables.ts';
import { reportMap } from '../outages/report.ts';
import { isUnjudged } from './execute.ts';
import { listSummaries, reportFailure, summarizeNamedFailure, type FailureReport } from './failure-report.ts';
import { findProblemKey } from './find-problem.ts';
import { withLessonSteps } from './lesson-report.ts';
import type { ProblemJson } from './problem-json.ts';
import { buildRunJson, type RunJson } from './run-json.ts';
import { runAndNarrate, parseNarrationFlags } from './run.ts';

export interface FileResult {
  readonly file: string;
  /** Result of the run; null if the file is not a valid scenario. */
  readonly json: RunJson | ExperimentJson | ProblemJson | null;
  /** The unit of each of its measurements. */
  readonly units?: ExperimentJson['units'];
  /** Null if it passes. */
  readonly failure: FileFailure | null;
  /** Set if it couldn't run. */
  readonly error?: InputError;
  /** That error's message, and those of the file's other mistakes. */
  readonly mistakes?: readonly string[];
  /** The releases in the list of `--preset` that it fails with. */
  readonly failingPresets?: readonly string[];
}

export interface FileFailure extends FailureReport {
  /** For an experiment: the lines that count the failing runs, and say which one is reported. */
  readonly counts?: readonly string[];
  /** For an experiment: the failures that only other runs have. */
  readonly others?: readonly FileFailure[];
  /** How many more of those there are. */
  readonly omitted?: number;
}

export interface SuiteFlags extends ExperimentFlags {
  readonly junit?: string;
}

interface Suite {
  readonly flags: SuiteFlags;
  readonly threads: SharedThreads;
  readonly terminal: Terminal;
}

interface ExperimentFile extends Suite {
  readonly file: string;
  readonly plan: ExperimentPlan;
}

/** Each costs another run. */
const OTHERS_MAX = 5;

/** Returns null if Ctrl-C came before the file had a verdict. */
export async function runFile(file: string, suite: Suite, isExplained: boolean): Promise<FileResult | null> {
  const { flags, terminal } = suite;
  try {
    const input = await readScenarioOrExperiment(file, terminal);
    if (asksForMap(input, flags.set)) return await runMapFile(file, input, suite);

    const key = await findProblemKey(input, flags);
    if (key?.isRun === false) {
      const failure = { summaries: key.failures, text: listSummaries(key.failures), command: '' };
      return { file, json: key.json, failure: key.json.ok ? null : failure };
    }

    const plan = planExperiment(input, flags, terminal);
    if (plan !== null) return await runExperimentFile({ ...suite, file, plan }, isExplained);

    const { scenario, options, link } = parseRunInput(input, flags, terminal);
    const { level, ...how } = parseNarrationFlags(flags);
    const run = openRun(scenario, {
      ...options,
      traced: level === 'detail' || how.trace !== null || how.client !== null,
    });
    refuseUnfinishableScript(run);

    const script = await runAndNarrate(
      { run, named: file },
      { ...how, level: flags.level === undefined ? null : level, link },
      terminal,
    );

    const played = await withLessonSteps(run, options, script, terminal);
    if (!played.isComplete) return null;
    if (isUnjudged(played)) throw new InputError(wholeFileLocation(file), NOTHING_CHECKED);

    const failure = played.result.ok
      ? null
      : await reportFailure({ run, named: file, options, played, flags }, isExplained, terminal);
    const units = exportUnits(played.result.measurements);
    return { file, json: { ...buildRunJson(run, file, played), problem: key?.json.problem }, units, failure };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;

    const mistakes = listMistakes(error, terminal);
    const text = mistakes.join('\n');
    return { file, json: null, error, mistakes, failure: { summaries: text.split('\n'), text, command: '' } };
  }
}

async function runMapFile(file: string, input: ScenarioInput, { flags, terminal }: Suite): Promise<FileResult | null> {
  const { json, failures } = await reportMap(file, input, flags, terminal);
  if (!json.complete) return null;

  return { file, json, failure: json.ok ? null : { summaries: failures, text: listSummaries(failures), command: '' } };
}

async function runExperimentFile(source: ExperimentFile, isExplained: boolean): Promise<FileResult | null> {
  const { file, plan, flags, threads, terminal } = source;
  const executed = await executeExperiment(plan, flags, terminal, threads);
  const { summary } = executed;
  if (!summary.isComplete && summary.runs.every(hasPassed)) return null;
  if (hasNoJudgedRun(summary)) throw new InputError(wholeFileLocation(file), NOTHING_CHECKED);

  const replay = makeReplayCommand(plan.experiment, file, flags);
  const failing = summary.runs.filter((run) => !hasPassed(run));
  const failingPresets = failing.flatMap(({ setting }) => settingAt(plan.experiment, setting).overrides.preset ?? []);
  const json = buildExperimentJson(executed, replay);
  const result = { file, json, units: json.units, failingPresets };
  if (failing[0] === undefined) return { ...result, failure: null };

  const example = pickFailingRun(summary) ?? failing[0];
  const report = await reportRun(source, example, isExplained);

  const distinct = listOtherFailures(summary, example);
  const others: FileFailure[] = [];
  for (const other of distinct.slice(0, OTHERS_MAX)) {
    // The terminal explains only one run of a file.
    const needsWhy = flags.junit !== undefined && other.position === 0;
    const own = await reportRun(source, other.example, needsWhy, other.name);
    others.push({ ...own, counts: [introduceOtherFailure(summary, other)] });
  }

  const counts = [countFailingRuns(summary), introduceRun(summary, example)];
  return { ...result, failure: { ...report, counts, others, omitted: distinct.length - others.length } };
}

/**
 * A run that crashed, or that Ctrl-C keeps from being repeated, only has its failures named. With `name`, it summarizes
 * only that failure.
 */
async function reportRun(
  { file, plan, flags, terminal }: ExperimentFile,
  run: RunOutcome,
  isExplained: boolean,
  name?: string,
): Promise<FailureReport> {
  const failed = run.crash === null ? await repeatRun(plan, run, file, flags, terminal) : null;
  if (failed === null) {
    const summaries = nameFailures(run);
    const replay = makeReplayCommand(plan.experiment, file, flags);
    return { summaries, text: listSummaries(summaries), command: `To rerun: ${replay(run)}` };
  }

  const report = await reportFailure(failed, isExplained, terminal);
  if (name === undefined) return report;

  const summaries = summarizeNamedFailure(failed, name);
  return { ...report, summaries, text: isExplained ? report.text : listSummaries(summaries) };
}
