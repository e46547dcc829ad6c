// Prints what the tests cost.

import type { Reporter, TestModule } from 'vitest/node';

export class CostReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const module of modules) {
      const tests = [...module.children.allTests()].map((test) => ({
        name: test.fullName,
        seconds: test.meta().cpuSeconds ?? test.diagnostic()!.duration / 1000,
        why: test.meta().longBecause,
      }));
      const inTests = tests.reduce((sum, { seconds }) => sum + seconds, 0);
      console.log(
        `CPU ${module.meta().cpuSeconds?.toFixed(1)} s (${inTests.toFixed(1)} in ${tests.length} tests) ${module.relativeModuleId} ${module.meta().calibrationSeconds ?? ''}`,
      );
      for (const { name, seconds, why } of tests.filter(({ seconds }) => seconds >= 0.8))
        console.log(`    ${seconds.toFixed(1)} ${why ? '(reason) ' : ''}${name.slice(0, 110)}`);
    }
  }
}
