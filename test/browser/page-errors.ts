// Collects the errors of a browser's pages and their workers. React logs what an error boundary catches, and the
// workers log what they catch.

import type { BrowserContext } from 'playwright-core';
import { vi } from 'vitest';

/** An expected error may be on its way when the test ends. */
const EXPECTED_WAIT = { timeout: 10_000 };

export interface PageErrors {
  readonly seen: string[];
  readonly expected: RegExp[];
}

export function watchErrors(context: BrowserContext, { seen }: PageErrors): void {
  context.on('weberror', (event) => seen.push(event.error().stack || event.error().message));
  context.on('console', (message) => {
    if (message.type() === 'error') seen.push(`${message.text()} (${message.location().url})`);
  });
}

/** Throws unless the errors so far are exactly the expected ones. */
export async function checkErrors({ seen, expected }: PageErrors): Promise<void> {
  const findProblems = (): string[] => [
    ...seen.filter((text) => !expected.some((pattern) => pattern.test(text))).map((text) => `Unexpected: ${text}`),
    ...expected
      .filter((pattern) => !seen.some((text) => pattern.test(text)))
      .map((pattern) => `Expected, but it never came: ${pattern}`),
  ];
  const check = (): void => {
    const problems = findProblems();
    if (problems.length > 0) {
      throw new Error(`The page's errors aren't those that the test names with expectError.\n${problems.join('\n')}`);
    }
  };

  if (expected.length === 0) check();
  else await vi.waitFor(check, EXPECTED_WAIT);
}

export function forgetErrors({ seen, expected }: PageErrors): void {
  seen.length = 0;
  expected.length = 0;
}
