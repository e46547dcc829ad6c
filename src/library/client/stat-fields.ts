/** Guesses which of a Stat's fields a program meant, and finds where it read another. */

import { closestMatch } from '../../base/text.ts';
import { withoutComments } from '../../programs/files.ts';
import type { SourceLine } from '../../programs/program.ts';

/** Lessons and the console use zkCli's names. Its others, such as cZxid, differ only in case. */
const ZKCLI_NAMES = new Map([
  ['dataVersion', 'version'],
  ['aclVersion', 'aversion'],
]);

/** Returns null if nothing is close, because the program may only be testing what kind of value it has. */
export function describeUnknownStatField(field: string, known: readonly string[]): string | null {
  const closest = closestMatch(field, [...known, ...ZKCLI_NAMES.keys()]);
  if (closest === null) return null;
  return `a Stat has no field "${field}". Did you mean ${ZKCLI_NAMES.get(closest) ?? closest}?`;
}

/**
 * Returns the line that reads the field. QuickJS records no position for destructuring, so its stack can name an
 * earlier statement.
 */
export function locateFieldRead({ file, line }: SourceLine, source: string, field: string): SourceLine {
  const later = source.split('\n').slice(Math.max(0, line - 1));
  const distance = later.findIndex((text) => withoutComments(text).split(/\W+/).includes(field));
  return { file, line: line + Math.max(0, distance) };
}
