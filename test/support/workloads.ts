// Short scenarios with workloads.

import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { buildRunResult, type RunResult } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';

export const THREE_APPS = 'clients: [admin, { name: app, count: 3, timeout: 10s }]';

/** The lines run once the ensemble serves and /k exists. `rest` holds the scenario's other keys. */
export function loadScenario(lines: readonly string[], rest = THREE_APPS): Scenario {
  const script = ['until: all serving', 'admin: create /k', 'wait: 2s', ...lines]
    .map((line) => `  - ${line}\n`)
    .join('');
  return parseScenario(`name: load\n${rest}\nscript:\n${script}`, 'load.yaml');
}

export interface Measured {
  readonly result: RunResult;
  readonly simulation: ScenarioSimulation;
  readonly values: Readonly<Record<string, number | null>>;
}

export function measure(lines: readonly string[], rest = THREE_APPS, options: RunOptions = {}): Measured {
  const run = openRun(loadScenario(lines, rest), options);
  const simulation = openSimulation(run);
  advanceSimulation(simulation);
  const result = buildRunResult(run, simulation);
  return {
    result,
    simulation,
    values: Object.fromEntries(result.measurements.map(({ name, value }) => [name, value])),
  };
}
