// Gives the browser suites the page that `npm run build` makes, so one build serves every tier and the package's tests.

import { cpSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { newFolder } from '../support/folder.ts';
import { buildPackage } from '../support/package.ts';

/** An empty file beside the built page. Tests clear the page's storage from there. */
export const BLANK_PAGE = 'blank.html';

/** Returns a copy of the built page, which a later build can't change under a running test. */
export function builtPage(): string {
  buildPackage('production');

  const folder = newFolder();
  // Another process may be building the page for use without a server.
  cpSync('dist/web', folder, { recursive: true, filter: (path) => basename(path) !== 'without-server' });
  writeFileSync(join(folder, BLANK_PAGE), '<!doctype html><link rel="icon" href="data:,">');
  return folder;
}
