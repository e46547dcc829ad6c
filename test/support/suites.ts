// Suites that need a tool which a machine may lack, such as a browser, Java or a real client. Without it the suite is
// skipped, and the end of the run names it with what to install. ZABLAB_REQUIRE=all, or a list such as
// ZABLAB_REQUIRE=browser,java, makes a missing tool a failure.

import { describe, test } from 'vitest';

/** A tool that a suite needs: its location, or how to install it. */
export type Tool<T> = { readonly found: T } | { readonly install: string };

/** Marks skipped suites. The reporter finds them by this text in their names. */
export const notRun = 'not run';

const BROWSERS: readonly string[] = ['browser', 'webkit', 'firefox'];

/**
 * Defines a suite that is skipped without its tool. The tag `release` is the only other way to skip a test. `body` is
 * called only when the tool was found.
 */
export function suite<T>(name: string, tool: Tool<T>, body: (found: T) => void): void {
  if ('found' in tool) {
    // Third-party servers and clients have timing of their own, so their tests get a second try, which the end of the
    // run reports. A browser test gets none, because it tests our own page: if it fails only sometimes, the page or the
    // test has a race.
    describe(name, { retry: BROWSERS.includes(name) ? 0 : 1 }, () => body(tool.found));
  } else if (isRequired(name)) {
    test(`${name} can be run`, () => {
      throw new Error(`ZABLAB_REQUIRE asks for the suite '${name}', which cannot run here: ${tool.install}`);
    });
  } else {
    describe.skipIf(true)(`${notRun}: ${name} (${tool.install})`, () => {
      test(`${name} can be run`, () => {});
    });
  }
}

/**
 * Suites that are too expensive for most machines, or not permitted there. ZABLAB_REQUIRE must name them; `all` does
 * not include them.
 */
const EXTRA: readonly string[] = [
  'labs in Java',
  'labs in Go',
  'labs in bubblewrap',
  'other releases',
  'pytest 9',
  'real timings',
  'wine',
];

export function isRequired(name: string, required = process.env['ZABLAB_REQUIRE'] ?? ''): boolean {
  const names = required.split(',').map((text) => text.trim());
  return (names.includes('all') && !EXTRA.includes(name)) || names.includes(name);
}
