/**
 * Finds the verbs that a guessed word may mean, from their own names, keys, descriptions, and examples. It only runs
 * after an error.
 */

import { isFaultVerb, VERB_NAMES, VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import { ROLE_NAMES } from '../actions/server-ref.ts';
import { parseCondition } from './condition.ts';
import { listVerbExamples } from './examples.ts';
import { buildVerbLine, listVerbKeys, type BuiltLine, type LineNames, type WrittenLine } from './verb-line.ts';
import { listStems } from './word-stems.ts';
import { isRecord } from './yaml-text.ts';

export interface VerbMatch extends BuiltLine {
  readonly verb: VerbName;
  readonly score: number;
}

/** What a word is worth, by where the verb has it. */
const WEIGHTS = { name: 8, key: 5, partOfName: 4, description: 3, detail: 1 };
/** Added if the verb can take the author's values. */
const FAITHFUL_BONUS = 4;
/** Taken off for each of the guess's words that the verb lacks. */
const MISSING_PENALTY = 4;
/** How far below the best score a verb is still shown. */
const SCORE_MARGIN = 2;
const MATCHES_MAX = 3;

/** Returns the verbs that come close, the best first, each with a valid line. */
export function searchVerbs(guess: string, written: Omit<WrittenLine, 'stems'>, names: LineNames): VerbMatch[] {
  // A word such as "unpartition" asks for the verb that ends a fault.
  const undone = /^un-?(.{3,})$/.exec(guess)?.[1];
  const verbs = VERB_NAMES.filter((verb) => undone === undefined || !isFaultVerb(verb));

  // In "kill-leader", the second word is the value.
  const words = (undone ?? guess).split(/[-_ ]/);
  const hasValue = typeof written.value !== 'string' || !/^(?:true|1|)$/.test(written.value);
  const subject = hasValue
    ? undefined
    : words.find((word) => [...ROLE_NAMES, ...names.servers, ...names.clients].includes(word));
  const stems = listStems(words.filter((word) => word !== subject).join(' '));
  const value = subject ?? written.value;

  const matches = verbs.flatMap((verb): VerbMatch[] => {
    const weights = weighStems(verb, stems, names);
    const isNamed = weights.some((weight) => weight >= WEIGHTS.description);
    if (!isNamed && !isTypicalValue(verb, value)) return [];

    const built = buildVerbLine(verb, { value, others: written.others, stems }, names);
    const wordScore = isNamed ? weights.reduce((sum, weight) => sum + (weight || -MISSING_PENALTY), 0) : 0;
    const valueScore = built.isFaithful ? FAITHFUL_BONUS * (1 + shareOfKeys(verb, value)) : 0;
    return [{ verb, ...built, score: wordScore + valueScore }];
  });

  matches.sort((a, b) => b.score - a.score || a.borrowed - b.borrowed);
  const leastScore = (matches[0]?.score ?? 0) - SCORE_MARGIN;
  const bestFaithful = matches.find(({ isFaithful }) => isFaithful);
  return matches.filter((match) => match.score >= leastScore || match === bestFaithful).slice(0, MATCHES_MAX);
}

/** Whether the value alone points to the verb. A name or a duration would suit too many. */
function isTypicalValue(verb: VerbName, value: unknown): boolean {
  const shape = VERBS_BY_NAME[verb].valueShape;
  if (isRecord(value)) {
    return (
      shape.is === 'map' && Object.keys(value).length > 1 && Object.keys(value).every((key) => key in shape.fields)
    );
  }

  if (typeof value !== 'string') return shape.is === 'list' && Array.isArray(value) && value.some(Array.isArray);

  if (parseCondition(value) !== null) return verb === 'until';
  if (/^\d{1,2}%$/.test(value)) return verb === 'network';
  return verb === 'say' && /^[a-z']+(?: [a-z']+){2,}[.!]?$/i.test(value);
}

/** `client` and `to` are all the keys of `move`, but few of `drop`'s. */
function shareOfKeys(verb: VerbName, value: unknown): number {
  const keys = listVerbKeys(verb);
  return isRecord(value) && keys.length > 0 ? keys.filter((key) => key in value).length / keys.length : 0;
}

function weighStems(verb: VerbName, stems: readonly string[], names: LineNames): number[] {
  const { description, valueShape } = VERBS_BY_NAME[verb];
  const fields = Object.entries(valueShape.is === 'map' ? valueShape.fields : {});
  const details = [
    ...fields.map(([, field]) => ('about' in field ? field.about : '')),
    ...listVerbExamples(verb, names),
  ];

  const isWholeName = listStems(verb).every((stem) => stems.includes(stem));

  const sources: readonly (readonly [weight: number, stems: readonly string[]])[] = [
    [isWholeName ? WEIGHTS.name : 0, listStems(verb)],
    [WEIGHTS.key, listStems(fields.map(([key]) => key).join(' '))],
    [WEIGHTS.partOfName, listStems(verb)],
    [WEIGHTS.description, listStems(description)],
    [WEIGHTS.detail, listStems(details.join(' '))],
  ];

  return stems.map((stem) => Math.max(...sources.map(([weight, own]) => (own.includes(stem) ? weight : 0))));
}
