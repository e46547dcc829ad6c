// Keeps what a page showed when its test failed.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';

const FAILURES = 'test-results/failures';
/** A page that's stuck mustn't hide the test's own error for long. */
const PATIENCE = { timeout: 20_000 };

export interface PageEvidence {
  readonly picture: Uint8Array;
  readonly structure: string;
}

export async function readEvidence(page: Page): Promise<PageEvidence> {
  return { picture: await page.screenshot(PATIENCE), structure: await page.locator('body').ariaSnapshot(PATIENCE) };
}

/** Saves the picture and the page's structure, and returns the text to print. */
export async function saveEvidence(
  title: string,
  read: () => Promise<PageEvidence>,
  folder = FAILURES,
): Promise<string> {
  try {
    const { picture, structure } = await read();
    const path = join(folder, title.replaceAll(/\W+/g, '-').slice(0, 150));
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${path}.png`, picture);
    writeFileSync(`${path}.txt`, structure);
    return `The page is in ${path}.png. It showed:\n${structure}`;
  } catch (error) {
    return `The page couldn't be saved: ${String(error)}`;
  }
}
