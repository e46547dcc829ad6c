/** Reports one failing run of a folder or an experiment in a single run's words, without its narration. */

import { violationToExplain } from '../../explain/run-in-slices.ts';
import { describeFailures, describeUnexpected } from '../../simulation/failure-text.ts';
import { releaseBugsText } from '../../simulation/release-bugs-text.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { explainFailedLine, formatFailedLines } from '../explain/failed-line.ts';
import { explainViolationSteps } from '../explain/steps.ts';
import { reproduceCommand, type RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { watchCommand } from '../io/watch-command.ts';
import type { ExecutedRun, RunWithName } from './execute.ts';
import { findReleaseBugs } from './release-bugs.ts';

export interface FailedRun extends RunWithName {
  readonly options: RunOptions;
  readonly played: ExecutedRun;
  /** The flags that pick this run. */
  readonly flags: RunFlags;
}

export interface FailureReport {
  /** One line for each failure. */
  readonly summaries: readonly string[];
  /** The failures with their Why?, or only their summaries. It has no final line break. */
  readonly text: string;
  /** The line that says how to watch or rerun it. */
  readonly command: string;
}

export async function reportFailure(
  failed: FailedRun,
  isExplained: boolean,
  terminal: Terminal,
): Promise<FailureReport> {
  const { run, named, played, flags } = failed;
  const summaries = describeFailures(run, played.result);
  const watch = watchCommand(named, run.scenario, flags);

  return {
    summaries,
    text: isExplained ? await explainFailure(failed, terminal) : listSummaries(summaries),
    command: watch === null ? `To rerun: ${reproduceCommand(run, named)}` : `To watch: ${watch}`,
  };
}

/** Summarizes only the violation of the invariant with this ID, or the expectations with this text. */
export function summarizeNamedFailure({ run, played: { result } }: FailedRun, name: string): string[] {
  return describeFailures(run, {
    ...result,
    unexpected: result.unexpected.filter(({ id }) => id === name),
    expectations: result.expectations.filter(({ text }) => text === name),
  });
}

export function listSummaries(summaries: readonly string[]): string {
  return summaries.map((summary) => `✗ ${summary}`).join('\n');
}

async function explainFailure({ run, options, played }: FailedRun, terminal: Terminal): Promise<string> {
  const { result } = played;
  const violation = result.unexpected.length === 0 ? null : violationToExplain(run.scenario, result);
  const steps = await explainViolationSteps(run, options, violation, terminal);
  const known = await findReleaseBugs(run, options, played, terminal);

  let why = '';
  await explainFailedLine(run, options, result, { print: (text) => void (why += text), isQuick: true }, terminal);

  const violations = `${listSummaries(describeUnexpected(run, result))}\n${releaseBugsText(run, known)}`;
  const paragraphs = [violations, steps?.text ?? '', why || formatFailedLines(result, terminal)];
  return paragraphs.flatMap((text) => text.trimEnd() || []).join('\n\n');
}
