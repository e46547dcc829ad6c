/** Runs one file of a test suite, as a single run or an experiment, and reports its failure. */
import { settingAt } from '../../experiment/experiment.ts';
import { InputError } from '../../scenario/input-error.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { parseRunInput } from '../io/run-input.ts';
import { withLessonSteps } from './lesson-report.ts';
import { buildRunJson, type RunJson } from './run-json.ts';
import { runAndNarrate, parseNarrationFlags } from './run.ts';
import type { ExperimentJson } from '../experiment/experiment-json.ts';
import { executeExperiment } from '../experiment/execute.ts';
import { planExperiment, type ExperimentFlags, type ExperimentPlan } from '../experiment/options.ts';
import { buildExperimentJson, makeReplayCommand } from '../experiment/report.ts';
import { hasPassed } from '../../experiment/outcome.ts';
import { readScenarioOrExperiment } from '../io/scenario-input.ts';
import type { Terminal } from '../io/terminal.ts';
import { describeInputError } from '../io/scenario-code.ts';
import { countFailingRuns, introduceRun, listOtherFailures, pickFailingRun, repeatRun } from '../experiment/failing-runs.ts';
import { listSummaries, reportFailure, type FailureReport } from './failure-report.ts';

export interface FileResult {
  readonly file: string;
  /** Result of the run; null if the file is not a valid scenario. */
  readonly json: RunJson | ExperimentJson | null;
  /** Null if it passes. */
  readonly failure: FileFailure | null;
  /** Set if it couldn't run. */
  readonly error?: InputError;
  /** The releases in the list of `--preset` that it fails with. */
  readonly failingPresets?: readonly string[];
}

export interface FileFailure extends FailureReport {
  /** For an experiment: the lines that count the failing runs, and say which one is reported. */
  readonly counts?: readonly string[];
  /** For an experiment: the failures that only other runs have. */
  readonly others?: readonly string[];
}

/** Returns null for Ctrl-C. */
export async function runFile(file: string, flags: ExperimentFlags, isExplained: boolean, terminal: Terminal): Promise<FileResult | null> {
  try {
    const input = await readScenarioOrExperiment(file, terminal);
    const plan = planExperiment(input, flags, terminal);
    if (plan !== null) return await runExperimentFile(file, plan, flags, isExplained, terminal);

    const { scenario, options, link } = parseRunInput(input, flags, terminal);
    const { level, ...how } = parseNarrationFlags(flags);
    const run = openRun(scenario, { ...options, traced: level === 'detail' || how.trace !== null || how.client !== null });
    const script = await runAndNarrate({ run, named: file }, { ...how, level: flags.level === undefined ? null : level, link }, terminal);
    const played = await withLessonSteps(run, options, script, terminal);
    if (!played.isComplete) return null;

    const failure = played.result.ok ? null : await reportFailure({ run, named: file, options, played, flags }, isExplained, terminal);
    return { file, json: buildRunJson(run, file, played), failure };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;

    const text = describeInputError(error, terminal);
    return { file, json: null, error, failure: { summaries: text.split('\n'), text, command: '' } };
  }
}

async function runExperimentFile(
  file: string,
  plan: ExperimentPlan,
  flags: ExperimentFlags,
  isExplained: boolean,
  terminal: Terminal,
): Promise<FileResult | null> {
  const executed = await executeExperiment(plan, flags, terminal);
  const { summary } = executed;
  if (!summary.isComplete) return null;

  const replay = makeReplayCommand(plan.experiment, file, flags);
  const failing = summary.runs.filter((run) => !hasPassed(run));
  const failingPresets = failing.flatMap(({ setting }) => settingAt(plan.experiment, setting).overrides.preset ?? []);
  const result = { file, json: buildExperimentJson(executed, replay), failingPresets };
  if (failing[0] === undefined) return { ...result, failure: null };

  const example = pickFailingRun(summary);
  const others = listOtherFailures(summary, example);
  if (example === undefined) {
    return { ...result, failure: { summaries: others, text: listSummaries(others), command: `To rerun: ${replay(failing[0])}` } };
  }

  const failed = await repeatRun(plan, example, file, flags, terminal);
  if (failed === null) return null;

  const counts = [countFailingRuns(summary), introduceRun(summary, example)];
  return { ...result, failure: { ...(await reportFailure(failed, isExplained, terminal)), counts, others } };
}
