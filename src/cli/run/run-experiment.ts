/** `zablab run` on a single experiment. */
import { executeExperiment } from '../experiment/execute.ts';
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
  return printExperiment(await executeExperiment(plan, flags, terminal), makeReplayCommand(plan.experiment, named, flags), flags, terminal);
}
