// Prints the end of a test run: the slowest tests, the skipped suites, the retried tests, the tests and tiers left out,
// and one plain line of counts for log readers.

import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node';
import { RELEASE } from './release-tag.ts';
import { notRun } from './suites.ts';
import { leftOutLines, tiersOfMode } from './tiers.ts';

const SLOW_TEST_MS = 2000;
/** The quick tier's whole output should fit on a screen. */
const SLOWEST_SHOWN = { quick: 3, long: 10 };

interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

export class SummaryReporter implements Reporter {
  readonly #mode: string;

  constructor(mode: string) {
    this.#mode = mode;
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly SerializedError[]): void {
    const allTests = modules.flatMap((module) => [...module.children.allTests()]);
    // Vitest reports the tests that a filter leaves out as skipped, but CI has run those.
    const tests = this.#mode === RELEASE ? allTests.filter(isTaggedRelease) : allTests;

    const lines = [
      ...slowest(tests, this.#mode === 'quick' ? SLOWEST_SHOWN.quick : SLOWEST_SHOWN.long),
      ...suitesNotRun(modules),
      ...secondTries(modules),
      ...(this.#mode === RELEASE ? [] : testsLeftToRelease(tests)),
      ...leftOutLines(tiersOfMode(this.#mode)),
      closingLine(countsOf(tests, modules, errors)),
    ];
    process.stdout.write(`${lines.join('\n')}\n`);
  }
}

const isTaggedRelease = (test: TestCase): boolean => test.tags.includes(RELEASE);

/** Returns the lines that name the slowest tests, if any takes longer than a new test should. */
function slowest(tests: readonly TestCase[], count: number): string[] {
  const ran = tests.filter((test) => test.result().state !== 'skipped');
  const timed = ran.map((test) => ({ test, ms: test.diagnostic()?.duration ?? 0 }));
  const longest = timed.toSorted((a, b) => b.ms - a.ms).slice(0, count);
  if (!longest.some(({ ms }) => ms > SLOW_TEST_MS)) return [];

  const lines = longest.map(({ test, ms }) => {
    const seconds = (ms / 1000).toFixed(1).padStart(6);
    return `${seconds} s  ${test.module.relativeModuleId} > ${test.fullName}`;
  });
  return ['Slowest tests:', ...lines];
}

function suitesNotRun(modules: readonly TestModule[]): string[] {
  const names = modules.flatMap((module) => [...module.children.allSuites()].map((suite) => suite.name));
  return names.filter((name) => name.startsWith(notRun));
}

function testsLeftToRelease(tests: readonly TestCase[]): string[] {
  const count = tests.filter(isTaggedRelease).length;
  return count === 0 ? [] : [`Skipped for their tag "release": ${count} (\`.ci/run release\` runs them)`];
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
function countsOf(
  tests: readonly TestCase[],
  modules: readonly TestModule[],
  errors: readonly SerializedError[],
): Counts {
  const passed = tests.filter((test) => test.result().state === 'passed').length;
  const failed = tests.filter((test) => test.result().state === 'failed').length;
  const brokenFiles = modules.filter(
    (module) => module.state() === 'failed' && [...module.children.allTests('failed')].length === 0,
  );

  return { passed, failed: failed + brokenFiles.length + errors.length, skipped: tests.length - passed - failed };
}

function closingLine({ passed, failed, skipped }: Counts): string {
  const line = `${passed} passed, ${failed} failed`;
  return skipped === 0 ? line : `${line}, ${skipped} skipped`;
}
