// Builds the page once for all browser suites. The first suite that needs it starts the build.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inject } from 'vitest';

/** An empty file beside the built page. Tests clear the page's storage from there. */
export const BLANK_PAGE = 'blank.html';

/**
 * Resolves to the folder of the built page. Suites run in separate processes: the one that creates the folder builds, and the others wait for its
 * marker file.
 */
export async function builtPage(): Promise<string> {
  const outDir = join(inject('scratch'), 'web');
  const mark = `${outDir}.done`;
  if (claims(`${outDir}.claimed`)) {
    try {
      await buildAsForUsers(outDir);
      writeFileSync(join(outDir, BLANK_PAGE), '<!doctype html><link rel="icon" href="data:,">');
      writeFileSync(mark, '');
    } catch (error) {
      writeFileSync(mark, String(error));
      throw error;
    }
  }
  while (!existsSync(mark)) await sleep(100);
  if (!existsSync(join(outDir, 'index.html'))) throw new Error('the page could not be built: the first suite that opens it says why');
  return outDir;
}

function claims(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch {
    return false;
  }
}

/** Builds with NODE_ENV=production. Vitest's own value would give React's development build. */
async function buildAsForUsers(outDir: string): Promise<void> {
  const before = process.env['NODE_ENV'];
  process.env['NODE_ENV'] = 'production';
  // Only one suite builds, so the others do not load Vite.
  const { build } = await import('vite');
  try {
    await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  } finally {
    process.env['NODE_ENV'] = before;
  }
}
