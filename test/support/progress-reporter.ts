// Writes down each file that passes, so that `npm run test:all` can resume after an interruption.

import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Reporter, SerializedError, TestModule } from 'vitest/node';
import { ranWhole } from './cost-reporter.ts';

export class ProgressReporter implements Reporter {
  readonly #file: string;
  readonly #earlier: string;

  constructor(file: string) {
    this.#file = file;
    this.#earlier = existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  onTestModuleEnd(module: TestModule): void {
    if (ranWhole(module)) appendFileSync(this.#file, `${module.relativeModuleId}\n`);
  }

  /** An error outside any test may come from a file that passed, so they must all run again. */
  onTestRunEnd(_: readonly TestModule[], errors: readonly SerializedError[]): void {
    if (errors.length > 0) writeFileSync(this.#file, this.#earlier);
  }
}
