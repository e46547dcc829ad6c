/** Finds likely typos in the fields that a change to Zab reads. Such a field is just undefined, so the hunt would blame the user's idea. */
import { closestMatch } from '../../../src/base/text.ts';
import { withoutComments } from '../../../src/programs/files.ts';
import PHASES from '../../pages/hunt/rules.generated.json';

export interface MisspelledField {
  readonly line: number;
  readonly field: string;
  readonly meant: string;
}

const FIELD = /(?<=[\w)\]?]\s*\.)[a-z_$][\w$]*/gi;
const NOT_A_FIELD = /(?<![\w$]|[\w)\]?]\s*\.)[a-z_$][\w$]*/gi;

const RULES_CODE = PHASES.flatMap(({ rules }) => rules.map(({ code }) => withoutComments(code))).join('\n');
const BUILT_INS = [Array, Array.prototype, Map.prototype, Math, Number, Number.prototype, Object, Set.prototype, String.prototype];
/** The fields of ZooKeeper's own rules come first, so they win a tie. */
const KNOWN_FIELDS = [...(RULES_CODE.match(FIELD) ?? []), ...BUILT_INS.flatMap((each) => Object.getOwnPropertyNames(each))];

export function findMisspelledFields(source: string): MisspelledField[] {
  const code = withoutComments(source);
  // A name that's also written without a dot may be a field of the user's own object.
  const known = new Set([...KNOWN_FIELDS, ...(code.match(NOT_A_FIELD) ?? [])]);
  const lines = source.split('\n');
  return [...new Set(code.match(FIELD))].flatMap((field) => {
    const meant = known.has(field) ? null : closestMatch(field, KNOWN_FIELDS);
    return meant === null ? [] : [{ line: lines.findIndex((line) => withoutComments(line).includes(`.${field}`)) + 1, field, meant }];
  });
}
