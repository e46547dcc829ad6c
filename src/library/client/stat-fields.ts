/** Guesses which of a Stat's fields a program meant. */
import { closestMatch } from '../../base/text.ts';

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
