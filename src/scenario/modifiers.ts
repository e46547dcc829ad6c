/** Modifiers: the additional keys of a script line beside its verb or operation, such as `at` and `within`. */
import * as z from 'zod/mini';
import { VERBS_BY_NAME, type VerbName } from '../actions/catalog.ts';
import { withSchemaMetadata, durationSchema, booleanSchema, nameSchema, optionalSchema, textListSchema, integerSchema } from './scalars.ts';

const accepted = withSchemaMetadata(textListSchema, {
  description:
    'Expected result: ok, an error code such as NONODE, the output, or a Stat field such as version = 3. Given a list, the result may match any entry.',
});

const modifiers = {
  at: optionalSchema(durationSchema, 'Runs the line no earlier than this time.'),
  within: optionalSchema(durationSchema, 'How long to wait for the condition or the reply. Default: 60s.'),
  as: optionalSchema(nameSchema, "Gives this line's servers a name that later lines can use."),
  expect: optionalSchema(accepted),
  async: optionalSchema(booleanSchema, 'Continues with the next line without waiting for the reply.'),
  measure: optionalSchema(
    nameSchema,
    'Records how long the line waits, under this name. A timeout is then the result "never", not a failure.',
  ),
  off: optionalSchema(booleanSchema, 'Skips the line.'),
  after: optionalSchema(integerSchema(0, 1_000_000_000), 'For a recorded action, the number of the event that it follows.'),
} as const;

export type LineModifier = keyof typeof modifiers;
export const ALL_MODIFIERS = [
  'at',
  'within',
  'as',
  'expect',
  'async',
  'measure',
  'off',
  'after',
] as const satisfies readonly LineModifier[];

/** Words that came after the first release. A scenario may have a client with such a name, which then takes precedence. */
export const UNRESERVED_WORDS: readonly string[] = [
  'isolate',
  'workload',
  'chaos',
  'repeat',
  'do',
  'measure',
  'dns',
  'lose-reply',
  'lose-request',
  'set-counter',
  'recover',
];

/** Returns the key of a line that names its verb or client. */
export function actorKey(keys: readonly string[]): string | undefined {
  const others = keys.filter((key) => !ALL_MODIFIERS.some((modifier) => modifier === key));
  return others.includes('repeat') ? 'repeat' : (others[0] ?? keys.find((key) => UNRESERVED_WORDS.includes(key)));
}

export const modifierSchema = z.strictObject(modifiers);

export const OPERATION_MODIFIERS: readonly LineModifier[] = ['at', 'within', 'expect', 'async', 'off'];
/** Modifiers that some line of a script may have. */
export const LINE_MODIFIERS: readonly LineModifier[] = ALL_MODIFIERS.filter((modifier) => modifier !== 'after');
/** Modifiers that every manual action (a line under `clicks`) may have. */
export const CLICK_MODIFIERS: readonly LineModifier[] = ['at', 'after', 'off'];

export function modifiersOf(verb: VerbName): readonly LineModifier[] {
  return ['at', 'off', ...(VERBS_BY_NAME[verb].beside ?? [])];
}
