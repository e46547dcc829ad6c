/** `zablab run` on a single experiment. */

import { introduceRun, pickFailingRun } from '../../experiment/failing-runs.ts';
import { executeExperiment } from '../experiment/execute.ts';
import { repeatRun } from '../experiment/failing-runs.ts';
import type { ExperimentFlags, ExperimentPlan } from '../experiment/options.ts';
import { makeReplayCommand, printExperiment } from '../experiment/report.ts';
import type { ExitCode } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';

export async function runExperimentCommand(
  named: string,
  plan: ExperimentPlan,
  flags: ExperimentFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const executed = await executeExperiment(plan, flags, terminal);
  const code = printExperiment(executed, makeReplayCommand(plan.experiment, named, flags), flags, terminal);

  const { summary } = executed;
  const example = pickFailingRun(summary);
  if (example === undefined || !summary.isComplete || flags.json === true || flags.quiet === true) return code;

  const failed = await repeatRun(plan, example, named, flags, terminal);
  if (failed === null) return code;

  const { reportFailure } = await import('./failure-report.ts');
  const { text, command } = await reportFailure(failed, true, terminal);
  terminal.out(`\n${introduceRun(summary, example)}\n${text}\n${terminal.colors.dim(command)}\n`);
  return code;
}
