/** Modifiers: the additional keys of a script line beside its verb or operation, such as `at` and `within`. */

import * as z from 'zod/mini';
import { isVerb, VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import { ALL_MODIFIERS } from './modifier-names.ts';
import {
  withSchemaMetadata,
  dataSizeSchema,
  durationSchema,
  booleanSchema,
  nameSchema,
  optionalSchema,
  textListSchema,
  integerSchema,
} from './scalars.ts';

const accepted = withSchemaMetadata(textListSchema, {
  description:
    'Expected result: ok, an error code such as NONODE, the output, or a Stat field such as version = 3. Given a list, the result may match any entry.',
});

const modifiers = {
  at: optionalSchema(durationSchema, 'Runs the line no earlier than this time.'),
  within: optionalSchema(durationSchema, 'How long to wait for the condition or the reply. Default: 60s.'),
  as: optionalSchema(
    nameSchema,
    "Names this line's servers, or the path that its create returns. Later lines write that path as $name.",
  ),
  for: optionalSchema(durationSchema, 'Undoes the fault after this time. The script continues meanwhile.'),
  size: optionalSchema(dataSizeSchema, "Pads the operation's data to this size."),
  expect: optionalSchema(accepted),
  async: optionalSchema(booleanSchema, 'Continues with the next line without waiting for the reply.'),
  measure: optionalSchema(
    nameSchema,
    'Records how long the line waits, under this name. A timeout is then the result "never", not a failure.',
  ),
  off: optionalSchema(booleanSchema, 'Skips the line.'),
  after: optionalSchema(
    integerSchema(0, 1_000_000_000),
    'For a recorded action, the number of the event that it follows.',
  ),
} as const;

export type LineModifier = keyof typeof modifiers;

/**
 * The first release's verbs and modifiers. This list never grows, because a stored scenario may give a client any other
 * name.
 */
export const RESERVED_WORDS: readonly string[] = [
  'start stop kill power-loss pause resume stall unstall partition cut mend heal break disk tear-tail clock link network drop hold release',
  'deliver duplicate delay wait until check pick move disconnect open expire close cut-off let-back name-client add remove wipe upgrade',
  'restart calm say at within as expect async off after',
].flatMap((words) => words.split(' '));

export function isKeyword(word: string): boolean {
  return isVerb(word) || ['repeat', 'do', ...ALL_MODIFIERS].includes(word);
}

/** Returns the key of a line that names its verb or client. */
export function actorKey(keys: readonly string[]): string | undefined {
  const others = keys.filter((key) => !ALL_MODIFIERS.some((modifier) => modifier === key));
  return others.includes('repeat') ? 'repeat' : (others[0] ?? keys.find((key) => !RESERVED_WORDS.includes(key)));
}

export const modifierSchema = z.strictObject(modifiers);

export const OPERATION_MODIFIERS: readonly LineModifier[] = ['at', 'within', 'as', 'size', 'expect', 'async', 'off'];
/** Modifiers that some line of a script may have. */
export const LINE_MODIFIERS: readonly LineModifier[] = ALL_MODIFIERS.filter((modifier) => modifier !== 'after');
/** Modifiers that every manual action (a line under `clicks`) may have. */
export const CLICK_MODIFIERS: readonly LineModifier[] = ['at', 'after', 'off'];
export const OPERATION_CLICK_MODIFIERS: readonly LineModifier[] = [...CLICK_MODIFIERS, 'as'];

/** The modifiers that are part of a line's action, so they also work outside a script. Null stands for an operation. */
export function actionModifiersOf(verb: VerbName | null): readonly LineModifier[] {
  return verb === null ? ['size'] : modifiersOf(verb).filter((modifier) => modifier === 'for');
}

export function modifiersOf(verb: VerbName): readonly LineModifier[] {
  return ['at', 'off', ...(VERBS_BY_NAME[verb].modifiers ?? [])];
}

export function takesFor(key: string): boolean {
  return isVerb(key) && modifiersOf(key).includes('for');
}
