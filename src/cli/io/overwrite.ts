/** Keeps a command's output from destroying its input, under whatever path or link the two are named. */

import { copyFileSync, existsSync, statSync } from 'node:fs';
import { escapeControlChars } from '../../base/text.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Terminal } from './terminal.ts';

/**
 * The flags that name a file to write, by the key of their value. `--out` is left to its commands, because it's often a
 * directory.
 */
const OUTPUT_FLAGS: Readonly<Record<string, string>> = {
  csv: '--csv',
  plot: '--plot',
  trace: '--trace',
  junit: '--junit',
  record: '--record',
  saveScript: '--save-script',
  gradescope: '--gradescope',
  moodle: '--moodle',
  words: '--words',
};

/** Throws InputError if one of the flags would write to one of the inputs. */
export function assertInputsSurvive(flags: object, inputs: readonly string[]): void {
  for (const [key, path] of Object.entries(flags)) {
    const flag = OUTPUT_FLAGS[key];
    if (flag !== undefined && typeof path === 'string') assertNotInput(flag, path, inputs);
  }
}

export function assertNotInput(flag: string, path: string, inputs: readonly string[]): void {
  if (isAmong(path, inputs)) throw overwriteError(flag, path);
}

export function overwriteError(flag: string, path: string): InputError {
  return new InputError(
    { file: flag, line: 0, column: 0 },
    `can't write to "${path}", because this command reads it. Choose another file name.`,
  );
}

/** For a command that may replace a scenario with a new version of it, such as `shrink a.yaml --out a.yaml`. */
export function keepOriginal(output: string, input: string, terminal: Terminal): void {
  if (isAmong(output, [input])) keepCopy(output, terminal);
}

export function keepCopy(output: string, terminal: Terminal): void {
  let copy = `${output}.orig`;
  for (let i = 2; existsSync(copy); i++) copy = `${output}.${i}.orig`;
  copyFileSync(output, copy);
  terminal.err(`zablab: kept the original as ${escapeControlChars(copy)}\n`);
}

function isAmong(path: string, others: readonly string[]): boolean {
  const identity = identifyFile(path);
  return identity !== null && others.some((other) => identifyFile(other) === identity);
}

/** Null for anything but a regular file, such as a terminal, a built-in scenario's name, or a link to the web UI. */
function identifyFile(path: string): string | null {
  if (!existsSync(path)) return null;
  const stats = statSync(path, { bigint: true });
  return stats.isFile() ? `${stats.dev} ${stats.ino}` : null;
}
