/**
 * Explains what went wrong in a run, and builds its JSON. This is a third of the code that `run` can need, so it loads
 * on demand.
 */

import { violationToExplain } from '../../explain/run-in-slices.ts';
import type { ReleaseBugs } from '../../simulation/release-bugs-text.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { formatFailedLines, printFailedLine } from '../explain/failed-line.ts';
import { explainViolationSteps, type ViolationSteps } from '../explain/steps.ts';
import type { OutputFlags } from '../io/printer.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExecutedRun, RunWithName } from './execute.ts';
import { findReleaseBugs } from './release-bugs.ts';
import { buildRunJson } from './run-json.ts';

export interface Diagnosis {
  readonly steps: ViolationSteps | null;
  readonly known: ReleaseBugs | null;
  /** What `--quiet` says about the first failed line, in place of its Why?. The verdict counts the others. */
  readonly failedLines: string;
  /** Prints why a line failed, which belongs below the narration. Returns the run's JSON. */
  readonly finish: () => Promise<object>;
}

export async function diagnoseRun(
  { run, named }: RunWithName,
  options: RunOptions,
  played: ExecutedRun,
  { json, quiet }: OutputFlags,
  terminal: Terminal,
): Promise<Diagnosis> {
  const isSilent = json === true || quiet === true;
  const isExplained = played.isComplete && (json === true || !isSilent);
  const steps = isExplained
    ? await explainViolationSteps(run, options, violationToExplain(run.scenario, played.result), terminal)
    : null;
  const known = await findReleaseBugs(run, options, played, terminal);
  const finish = async (): Promise<object> => {
    const failedLine = isExplained ? await printFailedLine(run, options, played.result, isSilent, terminal) : null;
    return {
      ...buildRunJson(run, named, played),
      explanation: steps?.json ?? null,
      failedLine,
      knownBugs: known?.ids ?? [],
    };
  };

  return { steps, known, failedLines: played.isComplete ? formatFailedLines(played.result, terminal, 1) : '', finish };
}
