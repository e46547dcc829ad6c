/**
 * Publishes the scenario format as JSON Schema, for completion and checks in editors. It uses draft 7, which editors
 * support best.
 *
 * Editors parse YAML scalars into numbers and booleans, so the schema allows these where our parser expects strings.
 * Rules that JSON Schema cannot express, such as references to names, are left to the parser.
 */

import { parse } from 'yaml';
import * as z from 'zod/mini';
import { isVerb, KILL_ALIAS, VERBS_BY_NAME, VERB_NAMES, type VerbName } from '../actions/catalog.ts';
import type { ValueShape } from '../actions/value-shape.ts';
import { RELEASE_PRESETS } from '../mutations/presets.ts';
import { CONDITION_FORMS, NEGATED_FORM } from './condition.ts';
import { scenarioDocumentSchema } from './document.ts';
import { listVerbExamples } from './examples.ts';
import { EXPERIMENT_KEYS } from './experiment-keys.ts';
import { ALL_MODIFIERS } from './modifier-names.ts';
import {
  actionModifiersOf,
  CLICK_MODIFIERS,
  OPERATION_CLICK_MODIFIERS,
  modifierSchema,
  modifiersOf,
  OPERATION_MODIFIERS,
  RESERVED_WORDS,
  type LineModifier,
} from './modifiers.ts';
import { NAME_PATTERN } from './scalars.ts';
import { BARE_VERBS, verbSchema } from './verb-schema.ts';

type Json = Record<string, unknown>;

/** A script line without the modifiers that wait or check, as allowed in beats and `try`. */
const LINE_REF: Json = { $ref: '#/definitions/line' };
const SCRIPT_LINE_REF: Json = { $ref: '#/definitions/step' };
const LINE_OR_LIST_REF: Json = { $ref: '#/definitions/deed' };

const EXAMPLE_NAMES = { servers: ['s1', 's2', 's3'], clients: ['alice'] };

export function buildScenarioJsonSchema(): Json {
  const { $schema, ...document } = toJsonSchema(scenarioDocumentSchema);
  const { script, clicks, beats, try: tries, ...properties } = fieldsOf(document, 'properties');
  return {
    $schema,
    title: 'Zablab scenario',
    description: 'An ensemble, its clients, a script of operations and faults, and the expected results.',
    // A variable can stand for any key or value, so only the parser can check the rest of such a file.
    if: { type: 'object', required: ['vary'] },
    // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
    then: { properties: Object.fromEntries(['name', ...EXPERIMENT_KEYS].map((key) => [key, properties[key]])) },
    else: {
      ...document,
      properties: {
        ...properties,
        preset: { ...recordOf(properties['preset']), examples: RELEASE_PRESETS },
        script: { ...recordOf(script), items: SCRIPT_LINE_REF },
        clicks: {
          ...recordOf(clicks),
          items: {
            ...anyLineSchema(
              (verb) => [...CLICK_MODIFIERS, ...actionModifiersOf(verb)],
              [...OPERATION_CLICK_MODIFIERS, ...actionModifiersOf(null)],
            ),
            required: ['at'],
          },
        },
        beats: beatsSchema(recordOf(beats)),
        try: { ...recordOf(tries), additionalProperties: LINE_OR_LIST_REF },
      },
    },
    definitions: {
      step: anyLineSchema(modifiersOf, OPERATION_MODIFIERS, [repeatSchema(), { enum: BARE_VERBS }]),
      line: anyLineSchema(actionModifiersOf, actionModifiersOf(null), [{ enum: BARE_VERBS }]),
      deed: { anyOf: [LINE_REF, { type: 'array', minItems: 1, items: LINE_REF }] },
    },
  };
}

function beatsSchema(beats: Json): Json {
  const items = recordOf(beats['items']);
  const properties = fieldsOf(items, 'properties');
  const lines = (key: string): Json => ({ description: recordOf(properties[key])['description'], ...LINE_OR_LIST_REF });
  return { ...beats, items: { ...items, properties: { ...properties, setup: lines('setup'), do: lines('do') } } };
}

function toJsonSchema(schema: z.ZodMiniType): Json {
  return recordOf(
    z.toJSONSchema(schema, {
      io: 'input',
      target: 'draft-7',
      unrepresentable: 'any',
      override: ({ jsonSchema }) => removeKeyTypes(jsonSchema),
    }),
  );
}

/** Removes the type of map keys, because keys are always strings. */
function removeKeyTypes(schema: Json): void {
  if (recordOf(schema['propertyNames'])['type'] !== undefined) delete schema['propertyNames'];
}

/** Schema of any script line, with the modifiers allowed beside each verb and beside an operation. */
function anyLineSchema(
  besideVerb: (verb: VerbName) => readonly LineModifier[],
  besideOperation: readonly LineModifier[],
  others: readonly Json[] = [],
): Json {
  return {
    oneOf: [
      ...VERB_NAMES.map((verb) => verbLineSchema(verb, besideVerb(verb))),
      verbLineSchema('kill', besideVerb('kill'), KILL_ALIAS),
      ...others,
      operationSchema(besideOperation),
    ],
  };
}

function repeatSchema(): Json {
  const repeat = {
    type: ['integer', 'string', 'array'],
    description:
      'Runs the lines under `do` this many times, or once for each name in a list. $it is the number or the name.',
    examples: ['3', 'all', '[s1, s2]'],
  };
  // `$it` can stand for any key or value, so a line that has it can't be checked until it's unrolled.
  const line = { anyOf: [SCRIPT_LINE_REF, { type: 'object' }] };
  const body = { description: 'The lines to repeat.', anyOf: [line, { type: 'array', minItems: 1, items: line }] };
  return lineSchema({ repeat, do: body, ...modifierFields(['off']) }, { required: ['repeat', 'do'] });
}

function verbLineSchema(verb: VerbName, beside: readonly LineModifier[], key: string = verb): Json {
  const { $schema: _, ...own } = toJsonSchema(verbSchema(verb));
  const examples = listVerbExamples(verb, EXAMPLE_NAMES).map((text): unknown => parse(text));
  return lineSchema(
    { [key]: { ...own, description: descriptionOf(verb), examples }, ...modifierFields(beside) },
    { required: [key] },
  );
}

function descriptionOf(verb: VerbName): string {
  const { description, valueShape } = VERBS_BY_NAME[verb];
  return 'names' in valueShape && valueShape.names === 'condition'
    ? `${description}\n${[...CONDITION_FORMS, NEGATED_FORM].join('\n')}`
    : description;
}

/** Schema of a line with a client's name and its operation. */
function operationSchema(beside: readonly LineModifier[]): Json {
  // A verb that accepts a string already matches the line of a client with its name, and a line must match only once.
  const takesString = (valueShape: ValueShape): boolean => valueShape.is !== 'map' || valueShape.short !== undefined;
  const isReserved = (word: string): boolean =>
    word === KILL_ALIAS ||
    RESERVED_WORDS.includes(word) ||
    (isVerb(word) && takesString(VERBS_BY_NAME[word].valueShape));

  const words = [...VERB_NAMES, KILL_ALIAS, ...ALL_MODIFIERS].filter(isReserved).join('|');
  const operation = {
    type: 'string',
    description: 'An operation in zkCli syntax.',
    examples: ['create /a hello', 'set -v 0 /a there', 'get -w /a', 'ls /'],
  };

  // A client may be named "size".
  const { size, ...fields } = modifierFields(beside);
  const { description, examples } = recordOf(size);
  return lineSchema(
    { ...fields, size: { type: 'string', description, examples } },
    {
      patternProperties: { [`^(?!(?:${words})$)${NAME_PATTERN}$`]: operation },
      // Requires at least one key that is not a modifier.
      not: { propertyNames: { enum: ALL_MODIFIERS.filter(isReserved) } },
    },
  );
}

function lineSchema(properties: Json, rest: Json): Json {
  return { type: 'object', properties, ...rest, additionalProperties: false };
}

export function modifierFields(names: readonly string[]): Json {
  const fields = fieldsOf(toJsonSchema(modifierSchema), 'properties');
  return Object.fromEntries(names.map((name) => [name, fields[name]]));
}

function fieldsOf(schema: Json, name: string): Json {
  return recordOf(schema[name]);
}

function recordOf(value: unknown): Json {
  return typeof value === 'object' && value !== null ? Object.fromEntries(Object.entries(value)) : {};
}
