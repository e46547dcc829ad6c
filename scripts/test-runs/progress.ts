// Remembers which files have passed the full run, for as long as nothing changes.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { git, listUntracked } from './commands.ts';

export const PROGRESS_FOLDER = 'test-results/test-all';

/** The variables that change what a passing file has shown. */
const SETTINGS: readonly string[] = ['ZABLAB_REQUIRE', 'ZABLAB_SEED', 'ZABLAB_SAVE_DURATIONS'];

/** Returns the file for this commit, its uncommitted changes, and the tests' settings. Returns null without Git, which can't tell what has changed. */
export function findProgressFile(): string | null {
  const commit = git('rev-parse', 'HEAD');
  const isOwnRepository = git('rev-parse', '--show-prefix')?.trim() === '';
  if (commit === null || !isOwnRepository) return null;

  // Saved durations change only the order of the tests.
  const changes = git('diff', 'HEAD', '--binary', '--', '.', ':!test/support/durations.json');
  const settings = Object.entries(process.env).filter(([name]) => SETTINGS.includes(name));
  const hash = createHash('sha1').update(JSON.stringify([changes, settings.map(String).toSorted(), process.version]));
  for (const path of listUntracked()) {
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) hash.update(path).update(readFileSync(path));
  }

  mkdirSync(PROGRESS_FOLDER, { recursive: true });
  return `${PROGRESS_FOLDER}/${commit.slice(0, 12)}-${hash.digest('hex').slice(0, 8)}.txt`;
}

export function readPassed(file: string | null): ReadonlySet<string> {
  return new Set(file !== null && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []);
}
