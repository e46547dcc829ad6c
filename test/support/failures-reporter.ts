// Vitest's default reporter without the lines and logs of passing tests. Unlike its `minimal` one, it keeps the live
// counts in a terminal.

import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from 'vitest/node';

export class FailuresReporter extends DefaultReporter {
  constructor() {
    super({ silent: 'passed-only' });
  }

  protected override printTestModule(module: TestModule): void {
    if (module.state() === 'failed') super.printTestModule(module);
  }

  protected override printTestCase(moduleState: TestModuleState, test: TestCase): void {
    if (test.result().state === 'failed') super.printTestCase(moduleState, test);
  }
}
