/** Lists the scenarios in a directory. */

import { readdirSync, readFileSync, realpathSync, statSync, type Stats } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { compareText } from '../../base/text.ts';
import { SCRIPT_FILE } from '../../programs/files.ts';
import { topLevelKeys } from '../../scenario/header.ts';
import { InputError } from '../../scenario/input-error.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';

/** A hunt's own record, beside its counterexamples. */
export const HUNT_FILE = 'hunt.json';

export function isFolder(path: string): boolean {
  return statOf(path)?.isDirectory() === true;
}

/**
 * Returns undefined if the argument is not a readable file, such as a share link. The code that reads the input reports
 * any error.
 */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

/** Returns the scenario files in a folder. Any other name is returned unchanged: a file, a built-in scenario, or a link. */
export function scenariosIn(named: string): string[] {
  if (!isFolder(named)) return [named];
  const found = filesIn(named).filter((path) => isScenarioFile(path) && !isCourseFile(path));
  if (found.length === 0) {
    throw new InputError(
      { file: named, line: 0, column: 0 },
      'this directory has no scenarios (files ending in .yaml or .yml).',
    );
  }
  return found;
}

export function isScenarioFile(path: string): boolean {
  // macOS keeps a file's attributes beside it, in ._NAME.
  return /\.ya?ml$/i.test(path) && !basename(path).startsWith('._');
}

/** Whether the file lists a course's stops. A scenario may have the same name, and its keys tell it apart. */
export function isCourseFile(path: string): boolean {
  if (!/^course\.ya?ml$/i.test(basename(path)) || statOf(path)?.isFile() !== true) return false;

  const text = decodeTextFile(readFileSync(path));
  if (text === null) return false;

  const keys = topLevelKeys(text);
  return keys.length === 0 || keys.includes('title') || keys.includes('parts');
}

export function otherFilesIn(folder: string): string[] {
  return filesIn(folder).filter(
    (path) =>
      !isScenarioFile(path) &&
      !SCRIPT_FILE.test(path) &&
      basename(path) !== HUNT_FILE &&
      !/(?:^|[/\\])\./.test(relative(folder, path)),
  );
}

/** Follows links to directories, except those that lead back to one of `parents`. */
export function filesIn(folder: string, parents: readonly string[] = []): string[] {
  const real = realpathSync(folder);
  if (parents.includes(real)) return [];
  return readdirSync(folder)
    .toSorted(compareText)
    .flatMap((name) => {
      const path = join(folder, name);
      if (!isFolder(path)) return [path];
      return name === 'node_modules' || name === '.git' ? [] : filesIn(path, [...parents, real]);
    });
}
