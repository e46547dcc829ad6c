// Prints the end of a test run: the slowest files, the skipped suites, the retried tests, the tests and tiers left out,
// and one plain line of counts for log readers.

import type { Reporter, SerializedError, TestModule } from 'vitest/node';
import { isLeftToFullRun } from './sample.ts';
import { notRun } from './suites.ts';
import { leftOutLines, type Tier } from './tiers.ts';

/** Number of test files from which a run counts as a whole tier. */
const WHOLE_RUN = 100;
/** The quick tier's whole output should fit on a screen. */
const SLOWEST_SHOWN = { quick: 3, long: 10 };

interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

export class SummaryReporter implements Reporter {
  readonly #tiers: readonly Tier[];

  constructor(tiers: readonly Tier[]) {
    this.#tiers = tiers;
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly SerializedError[]): void {
    const isQuick = this.#tiers.every((tier) => tier === 'quick');
    const lines = [
      ...slowest(modules, isQuick ? SLOWEST_SHOWN.quick : SLOWEST_SHOWN.long),
      ...suitesNotRun(modules),
      ...secondTries(modules),
      ...testsLeftToFullRun(modules),
      ...leftOutLines(this.#tiers),
      closingLine(countsOf(modules, errors)),
    ];
    process.stdout.write(`${lines.join('\n')}\n`);
  }
}

/** Returns the slowest files of a whole tier, with the seconds that their tests took. */
function slowest(modules: readonly TestModule[], count: number): string[] {
  if (modules.length < WHOLE_RUN) return [];
  const timed = modules.map((module) => ({ path: module.relativeModuleId, ms: module.diagnostic().duration }));
  const longest = timed.toSorted((a, b) => b.ms - a.ms).slice(0, count);
  return [`slowest files: ${longest.map(({ path, ms }) => `${path} ${Math.round(ms / 1000)} s`).join(', ')}`];
}

function suitesNotRun(modules: readonly TestModule[]): string[] {
  const names = modules.flatMap((module) => [...module.children.allSuites()].map((suite) => suite.name));
  return names.filter((name) => name.startsWith(notRun));
}

function testsLeftToFullRun(modules: readonly TestModule[]): string[] {
  const count = modules.flatMap((module) => [...module.children.allTests()]).filter(isLeftToFullRun).length;
  return count === 0
    ? []
    : [`Skipped for their tag "full": ${count} (\`npm run soak\` runs them, and more cases of the others)`];
}

function secondTries(modules: readonly TestModule[]): string[] {
  return modules.flatMap((module) => {
    const tests = [...module.children.allTests('passed')].filter((test) => test.diagnostic()?.flaky);
    return tests.flatMap((test) => [
      `passed at the second try: ${module.relativeModuleId} > ${test.fullName}`,
      ...(test.result().errors ?? []).map(({ stack, message, diff }) =>
        [stack ?? message, diff ?? ''].join('\n').trimEnd(),
      ),
    ]);
  });
}

/**
 * Counts the results. A file that fails outside its tests, and an error outside any test, each count as one failure.
 * Otherwise the line could look green in a red run.
 */
function countsOf(modules: readonly TestModule[], errors: readonly SerializedError[]): Counts {
  const counts: Counts = { passed: 0, failed: errors.length, skipped: 0 };
  for (const module of modules) {
    let failedTests = 0;
    for (const test of module.children.allTests()) {
      const { state } = test.result();
      if (state === 'passed') counts.passed += 1;
      else if (state === 'failed') failedTests += 1;
      else counts.skipped += 1;
    }
    counts.failed += failedTests === 0 && module.state() === 'failed' ? 1 : failedTests;
  }
  return counts;
}

function closingLine({ passed, failed, skipped }: Counts): string {
  const line = `${passed} passed, ${failed} failed`;
  return skipped === 0 ? line : `${line}, ${skipped} skipped`;
}
