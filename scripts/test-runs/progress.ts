// Remembers which files have passed the full run, for as long as nothing changes.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { SAVES_DURATIONS } from '../../test/support/durations.ts';
import { git, listUntracked } from './commands.ts';

export const PROGRESS_FOLDER = 'test-results/test-all';

/** Their values change what a passing file has shown. Other variables name a tool, whose place doesn't matter. */
const SETTINGS: readonly string[] = ['ZABLAB_REQUIRE', 'ZABLAB_SEED'];

/**
 * Returns the file for this commit, its uncommitted changes, and the tests' settings. Returns null without Git, which
 * can't tell what has changed.
 */
export function findProgressFile(): string | null {
  const commit = git('rev-parse', 'HEAD');
  const isOwnRepository = git('rev-parse', '--show-prefix')?.trim() === '';
  if (commit === null || !isOwnRepository) return null;

  // A run that saves the durations changes that file itself.
  const changes = git(
    'diff',
    'HEAD',
    '--binary',
    '--',
    '.',
    ...(SAVES_DURATIONS ? [':!test/support/durations.json'] : []),
  );

  const variables = Object.keys(process.env).filter((name) => name.startsWith('ZABLAB_'));
  const settings = variables.toSorted().map((name) => (SETTINGS.includes(name) ? [name, process.env[name]] : name));

  const hash = createHash('sha1').update(JSON.stringify([changes, settings, process.version]));
  for (const path of listUntracked()) {
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) hash.update(path).update(readFileSync(path));
  }

  mkdirSync(PROGRESS_FOLDER, { recursive: true });
  return `${PROGRESS_FOLDER}/${commit.slice(0, 12)}-${hash.digest('hex').slice(0, 8)}.txt`;
}

export function readPassed(file: string | null): ReadonlySet<string> {
  const lines = file !== null && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  return new Set(lines.filter((line) => line !== ''));
}

export function writePassed(file: string, passed: ReadonlySet<string>): void {
  writeFileSync(file, [...passed].map((path) => `${path}\n`).join(''));
}
