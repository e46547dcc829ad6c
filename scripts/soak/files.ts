// Chooses the test files that a soak may run.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { listTestFiles } from '../../test/support/tiers.ts';

/** A sampled check, or generated inputs, which another seed changes. */
const FURTHER_CASES = /\/sample\.ts'|from 'fast-check'/;
const RELATIVE_IMPORT = /(?<=from ')\.[^']*\.ts(?=')/g;

/** Returns the files whose paths contain one of the names. Without names, returns those that have more than CI runs. */
export function chooseFiles(names: readonly string[]): string[] {
  const files = listTestFiles();
  if (names.length === 0) {
    const helpers = new Set(listTestFiles('.ts'));
    return files.filter((file) => hasFurtherCases(file, helpers));
  }

  const parts = names.map((name) => posix.normalize(name));
  const unknown = parts.find((part) => !files.some((path) => path.includes(part)));
  if (unknown !== undefined) throw new Error(`No test file's path contains "${unknown}".`);

  return files.filter((path) => parts.some((part) => path.includes(part)));
}

/** Whether the file, or a helper in `test` that it imports, has cases that CI leaves out. */
function hasFurtherCases(file: string, helpers: ReadonlySet<string>): boolean {
  const reached = new Set([file]);

  for (const path of reached) {
    const text = readFileSync(path, 'utf8');
    if (FURTHER_CASES.test(text)) return true;

    for (const [specifier] of text.matchAll(RELATIVE_IMPORT)) {
      const imported = posix.join(posix.dirname(path), specifier);
      if (helpers.has(imported)) reached.add(imported);
    }
  }

  return false;
}
