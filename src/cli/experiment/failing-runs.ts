/** Repeats one of an experiment's runs, so that its failure can be reported. */

import { dirname } from 'node:path';
import { listSetAssignments, settingAt } from '../../experiment/experiment.ts';
import type { RunOutcome } from '../../experiment/outcome.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { loadInitialData } from '../io/run-input.ts';
import type { RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import { executeRun } from '../run/execute.ts';
import type { FailedRun } from '../run/failure-report.ts';
import type { ExperimentPlan } from './options.ts';

/** Returns null on Ctrl-C. */
export async function repeatRun(
  plan: ExperimentPlan,
  { setting, seed }: RunOutcome,
  named: string,
  flags: RunFlags,
  terminal: Terminal,
): Promise<FailedRun | null> {
  const { experiment } = plan;
  const { text, overrides } = settingAt(experiment, setting);
  const scenario = parseScenario(text, experiment.file);
  const data = loadInitialData(scenario, dirname(experiment.file), { err: () => undefined });
  const options = { ...plan.options, ...overrides, seed, data };

  const run = openRun(scenario, options);
  const played = await executeRun({ run, named }, terminal);
  if (!played.isComplete) return null;

  const programOptions = (flags.set ?? []).filter(
    (each) => !experiment.variables.some(({ name }) => each.startsWith(`${name}=`)),
  );
  const set = [...listSetAssignments(experiment, setting), ...programOptions];
  return { run, named, options, played, flags: { ...flags, ...overrides, seed, set } };
}
