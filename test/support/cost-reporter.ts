// Reports what the tests cost, or saves it. It never fails a run, because a slow or busy machine mustn't block a
// change.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { calibratedScale, describeCosts, listLongestTests, recordCosts, type MeasuredFile } from './costs.ts';
import { MEASURES_CHILDREN } from './cpu-time.ts';
import { readDurations, SAVES_DURATIONS, writeDurations } from './durations.ts';
import { IS_FULL_RUN, isLeftToFullRun } from './sample.ts';
import { isSkippedExtra } from './suites.ts';

export class CostReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const whole = modules.filter(ranWhole);
    const files = whole.map(measurementOf);

    const lines = SAVES_DURATIONS ? save(whole, files) : IS_FULL_RUN ? [] : describeCosts(readDurations(), files);
    process.stdout.write(lines.map((line) => `${line}\n`).join(''));
  }
}

/**
 * Whether every test of the file passed, apart from those that even CI skips. A missing tool or a filter such as `-t`
 * leaves out others.
 */
export function ranWhole(module: TestModule): boolean {
  const tests = [...module.children.allTests()];
  return (
    module.ok() &&
    tests.every((test) => test.result().state === 'passed' || isLeftToFullRun(test) || isSkippedExtra(test.fullName))
  );
}

function measurementOf(module: TestModule): MeasuredFile {
  const tests = [...module.children.allTests('passed')].map((test) => {
    const { cpuSeconds = 0 } = test.meta();
    return { name: test.fullName, cpuSeconds };
  });
  const { cpuSeconds = 0 } = module.meta();
  return { path: module.relativeModuleId, cpuSeconds, wallSeconds: module.diagnostic().duration / 1000, tests };
}

function save(modules: readonly TestModule[], files: readonly MeasuredFile[]): string[] {
  if (!MEASURES_CHILDREN) {
    return ["No durations were saved, because only Linux reports the CPU time of a test's child processes."];
  }

  const calibrations = modules.flatMap((module) => module.meta().calibrationSeconds ?? []);
  if (calibrations.length === 0) return ['No durations were saved, because no file ran and passed all of its tests.'];

  const durations = recordCosts(readDurations(), files, calibrations, IS_FULL_RUN);
  writeDurations(Object.fromEntries(Object.entries(durations).filter(([path]) => existsSync(path))));

  mkdirSync('test-results', { recursive: true });
  writeFileSync('test-results/costs.json', `${JSON.stringify({ calibrations, files }, null, 1)}\n`);
  return [
    `Saved ${files.length} entries in test/support/durations.json. Each test's CPU time on this machine is in test-results/costs.json.`,
    ...listLongestTests(files, calibratedScale(calibrations)),
  ];
}
