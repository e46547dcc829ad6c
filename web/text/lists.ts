/** Lists of names within a sentence. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';

const NAMES_MAX = 3;

/** Returns the names of a few servers or clients, or the count of more than that. */
export const nameOrCount = (names: readonly string[], noun: string): readonly string[] =>
  names.length > NAMES_MAX ? [pluralize(names.length, noun)] : names;

export const listText = (names: readonly string[], noun: string): string => joinWithAnd(nameOrCount(names, noun));
