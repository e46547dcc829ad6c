/** Lists of names within a sentence. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';

const NAMES_MAX = 3;

/** Names a few servers or clients, and counts more than that. */
export const listText = (names: readonly string[], noun: string): string =>
  names.length > NAMES_MAX ? pluralize(names.length, noun) : joinWithAnd(names);
