// Runs inside Vitest, and sends each result to the soak's script at once, because that ends Vitest when the time is up.

import assert from 'node:assert';
import { posix } from 'node:path';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { notRun } from '../../test/support/suites.ts';

export type SoakEvent =
  | { readonly kind: 'test-passed' }
  | { readonly kind: 'file-ended'; readonly path: string; readonly skippedSuites: readonly string[] }
  /** The path is null for an error that Vitest can't assign to a file. */
  | { readonly kind: 'failure'; readonly path: string | null; readonly title: string; readonly details: string };

interface TestFailure {
  readonly message: string;
  readonly stack?: string;
  readonly diff?: string;
}

const RUNNER_FRAME = /\n +at .*(?:node_modules\/@?vitest\/|new Promise \(<anonymous>).*/g;

export class SoakReporter implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const result = test.result();
    if (result.state === 'passed') send({ kind: 'test-passed' });
    if (result.state === 'failed') sendFailure(test.module.relativeModuleId, test.fullName, result.errors);
  }

  onTestModuleEnd(module: TestModule): void {
    const path = module.relativeModuleId;
    const suites = [...module.children.allSuites()];

    const errors = [module, ...suites].flatMap((each) => each.errors());
    if (errors.length > 0) sendFailure(path, 'outside its tests', errors);

    const skippedSuites = suites.map(({ name }) => name).filter((name) => name.startsWith(notRun));
    send({ kind: 'file-ended', path, skippedSuites });
  }
}

/** Vitest itself would report such an error only at the end of the run, which a soak rarely reaches. */
export function reportUnhandledError(error: TestFailure & { readonly VITEST_TEST_PATH?: string }): void {
  const path = error.VITEST_TEST_PATH;
  sendFailure(path === undefined ? null : posix.relative('.', path), 'unhandled error', [error]);
}

function sendFailure(path: string | null, title: string, errors: readonly TestFailure[]): void {
  const details = errors.flatMap(({ stack, message, diff }) =>
    [stack?.replaceAll(RUNNER_FRAME, '') ?? message, diff ?? []].flat(),
  );
  send({ kind: 'failure', path, title, details: details.join('\n') });
}

function send(event: SoakEvent): void {
  assert(process.send !== undefined, 'Start the soak with `npm run soak`.');
  process.send(event);
}
