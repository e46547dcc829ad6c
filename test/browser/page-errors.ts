// Collects the errors of a browser's pages and their workers. React logs what an error boundary catches, and the workers log what they catch.

import type { BrowserContext } from 'playwright-core';
import { expect } from 'vitest';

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
  const listMissing = (): RegExp[] => expected.filter((pattern) => !seen.some((text) => pattern.test(text)));
  await expect.poll(listMissing, { ...EXPECTED_WAIT, message: 'errors that never came' }).toEqual([]);

  const unexpected = seen.filter((text) => !expected.some((pattern) => pattern.test(text)));
  if (unexpected.length > 0) throw new Error(`The page had errors. If the test causes them, call expectError.\n${unexpected.join('\n')}`);
}

export function forgetErrors({ seen, expected }: PageErrors): void {
  seen.length = 0;
  expected.length = 0;
}
