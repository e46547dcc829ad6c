/**
 * Expands `*` in file arguments, which Windows shells leave to the command. tinyglobby would skip links to
 * directories.
 */

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { compareText } from '../../base/text.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';

/** Like a shell, returns a word that matches nothing as it is. */
export function expandWildcards(word: string): string[] {
  if (!word.includes('*') || existsSync(word) || dirname(word) === word) return [word];
  const found = expandWildcards(dirname(word)).flatMap((directory) =>
    listNames(directory).flatMap((name) => (matchesPath(basename(word), name) ? [join(directory, name)] : [])),
  );
  return found.length === 0 ? [word] : found.toSorted(compareText);
}

function listNames(directory: string): string[] {
  try {
    return readdirSync(directory).filter((name) => !name.startsWith('.'));
  } catch {
    return [];
  }
}
