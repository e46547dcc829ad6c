import { readdirSync, readFileSync } from 'node:fs';
import type { PropertyReport } from '../../src/properties/checker.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';

export interface BugVerdict {
  readonly name: string;
  readonly title: string;
  readonly withBug: PropertyReport;
}

const FOLDER = new URL('../../scenarios/', import.meta.url);

export function readScenario(name: string): Scenario {
  return parseScenario(readFileSync(new URL(`${name}.yaml`, FOLDER), 'utf8'), name);
}

export function scenariosIn(folder: string): [name: string, scenario: Scenario][] {
  const names = readdirSync(new URL(folder, FOLDER)).flatMap((file) =>
    file.endsWith('.yaml') ? [file.slice(0, -5)] : [],
  );
  return names.sort().map((name) => [name, readScenario(`${folder}/${name}`)]);
}

export function verdictOf(scenario: Scenario, options: RunOptions = {}): PropertyReport {
  return runToEnd(openRun(scenario, { ...options, check: ['I-SPEC'] })).properties.find(({ id }) => id === 'I-SPEC')!;
}

/** Returns the verdict on each bug's scenario. */
export function checkBugScenarios(): BugVerdict[] {
  return scenariosIn('bugs').map(([name, scenario]) => ({
    name,
    title: scenario.document.name,
    withBug: verdictOf(scenario),
  }));
}
