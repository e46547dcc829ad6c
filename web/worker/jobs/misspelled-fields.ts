/**
 * Finds likely typos in the fields that a change to Zab reads. Such a field is just undefined, so the hunt would blame
 * the user's idea.
 */
import { closestMatch } from '../../../src/base/text.ts';
import { withoutComments } from '../../../src/programs/files.ts';
import type { Vote } from '../../../src/zookeeper/zab/vote.ts';

export interface MisspelledField {
  readonly line: number;
  readonly field: string;
  readonly meant: string;
}

const FIELD = /(?<=[\w)\]?]\.)[a-z_$][\w$]*/gi;
const NOT_A_FIELD = /(?<![\w$]|[\w)\]?]\.)[a-z_$][\w$]*/gi;
const ASSIGNED = /(?<=\.)[a-z_$][\w$]*(?=\s*(?:\?\?|\|\|)?=(?!=))/gi;

const VOTE_FIELDS = ['leader', 'zxid', 'peerEpoch', 'electionEpoch'] satisfies (keyof Vote)[];
const SYNC_FIELDS = ['peerLastZxid', 'lastProcessedZxid', 'committedLog'];
/** Zab's fields come first, so they win a tie. */
const ARGUMENT_FIELDS = [...VOTE_FIELDS, ...SYNC_FIELDS, ...Object.getOwnPropertyNames(Array.prototype)];
const BUILT_INS = [Array, Function, Map, Number, Object, Set, String].flatMap((type) => [
  type,
  type.prototype as object,
]);
const BUILT_IN_FIELDS = ['value', ...[...BUILT_INS, Math].flatMap((each) => Object.getOwnPropertyNames(each))];

/** Keeps a huge file quick to check. */
const FIELDS_MAX = 20;

export function findMisspelledFields(source: string): MisspelledField[] {
  const code = withoutComments(source);
  // A name that's assigned, or also written without a dot, may be a field of the user's own object.
  const own = [NOT_A_FIELD, ASSIGNED].flatMap((pattern) => code.match(pattern) ?? []);
  const known = new Set([...ARGUMENT_FIELDS, ...BUILT_IN_FIELDS, ...own]);
  const unknown = [...new Set(code.match(FIELD))].filter((field) => !known.has(field));
  return unknown.slice(0, FIELDS_MAX).flatMap((field) => {
    const meant = closestMatch(field, ARGUMENT_FIELDS);
    if (meant === null) return [];
    const index = [...code.matchAll(FIELD)].find(([each]) => each === field)?.index;
    return [{ line: code.slice(0, index).split('\n').length, field, meant }];
  });
}
