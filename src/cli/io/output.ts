/**
 * Output files and folders of commands. Commands check them before the work begins, so that no result is lost because
 * of an invalid path.
 */

import { accessSync, constants, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { replaceFile } from '../../gateway/replace-file.ts';
import { InputError } from '../../scenario/input-error.ts';

/** Throws InputError if a file cannot be written at `path`. An existing file stays unchanged. */
export function assertWritableFile(flag: string, path: string): void {
  withOutputErrors(flag, path, () => {
    const there = statSync(path, { throwIfNoEntry: false });
    if (there?.isDirectory() === true) throw new Error('it is a directory');
    accessSync(there === undefined ? `${dirname(path)}/.` : path, constants.W_OK);
  });
}

export function writeOutputFile(flag: string, path: string, text: string): void {
  withOutputErrors(flag, path, () => writeFileSync(path, text));
}

export function replaceOutputFile(flag: string, path: string, text: string): void {
  withOutputErrors(flag, path, () => replaceFile(path, text));
}

/** Creates the folder if it does not exist. Throws InputError if nothing can be written into it. */
export function ensureWritableDirectory(flag: string, path: string): void {
  try {
    mkdirSync(path, { recursive: true });
    accessSync(path, constants.W_OK);
  } catch (error) {
    throw outputError(flag, path, error, 'Choose a writable directory.');
  }
}

/** Runs `act` and converts its system errors into an InputError. */
export function withOutputErrors<T>(flag: string, path: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw outputError(flag, path, error, 'Choose a writable file path.');
  }
}

function outputError(flag: string, path: string, error: unknown, expected: string): InputError {
  const why = error instanceof Error ? error.message : String(error);
  return new InputError({ file: flag, line: 0, column: 0 }, `can't write to "${path}" (${why}). ${expected}`);
}
