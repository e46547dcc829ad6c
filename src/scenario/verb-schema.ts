/** Schemas for the values of verbs, derived from the value shape that each verb declares. */

import * as z from 'zod/mini';
import { VERB_NAMES, VERBS_BY_NAME, type VerbLine, type VerbName } from '../actions/catalog.ts';
import { SETTING_SHAPES } from '../actions/restart-settings.ts';
import {
  shapeOfField,
  type ParsedValue,
  type ValueShape,
  type MapShape,
  type RefKind,
  type ShapeField,
} from '../actions/value-shape.ts';
import { assert, unreachable } from '../base/assert.ts';
import {
  dataRateSchema,
  durationSchema,
  booleanSchema,
  latencySchema,
  mapSchemaOutput,
  noValueSchema,
  optionalSchema,
  refListSchema,
  percentageSchema,
  clockSpeedSchema,
  dataSizeSchema,
  requestRateSchema,
  textSchema,
  textListSchema,
  integerSchema,
} from './scalars.ts';
import { tableSettingSchema } from './settings/ensemble-keys.ts';
import { isRecord } from './yaml-text.ts';

/** References that can match several nodes, so a list means the same as commas. */
const LISTABLE_REFS: readonly RefKind[] = ['server', 'node', 'end', 'client', 'any-client'];

const joinedListSchema = z.union([
  textSchema,
  mapSchemaOutput(z.array(textSchema).check(z.minLength(1)), (list) => list.join(', ')),
]);

const SCHEMAS = new Map(
  Object.entries(VERBS_BY_NAME).map(([verb, { valueShape }]) => [
    verb,
    mapSchemaOutput(shapeSchema(valueShape), (value) => ({ verb, value }) as VerbLine),
  ]),
);

/** Returns the schema for the verb's value. Its output is the verb together with the value. */
export function verbSchema(verb: VerbName): z.ZodMiniType<VerbLine> {
  const schema = SCHEMAS.get(verb);
  assert(schema !== undefined, 'a schema for each verb');
  return schema;
}

type SharedSettings = typeof SETTING_SHAPES;

/** Returns the schema of a setting that `restart` can change, for use under `ensemble`. */
export function sharedSettingSchema<Name extends keyof SharedSettings>(name: Name, description: string) {
  const schema = shapeSchema(SETTING_SHAPES[name].optional) as z.ZodMiniType<
    ParsedValue<SharedSettings[Name]['optional']>,
    string
  >;
  return optionalSchema(schema, description);
}

export function shapeSchema(form: ValueShape): z.ZodMiniType {
  switch (form.is) {
    case 'text':
      return isListable(form) ? joinedListSchema : textSchema;
    case 'texts':
      return textListSchema;
    case 'refs':
      return refListSchema;
    case 'pair':
      return z.union([mapSchemaOutput(textSchema, pairOf), z.array(textSchema).check(z.minLength(1))]);
    case 'duration':
      return durationSchema;
    case 'latency':
      return latencySchema;
    case 'share':
      return percentageSchema;
    case 'bandwidth':
      return dataRateSchema;
    case 'speed':
      return clockSpeedSchema;
    case 'rate':
      return requestRateSchema;
    case 'size':
      return dataSizeSchema;
    case 'flag':
      return booleanSchema;
    case 'nothing':
      return noValueSchema;
    case 'whole':
      return integerSchema(form.min, form.max, form.unitBytes);
    case 'setting':
      return tableSettingSchema(form.name);
    case 'counts':
      return z.record(textSchema, integerSchema(form.min, form.max));
    case 'choice':
      return z.enum(form.of);
    case 'either':
      return z.union(form.of.map(shapeSchema));
    case 'list':
      return z.array(shapeSchema(form.of)).check(form.length === undefined ? z.minLength(1) : z.length(form.length));
    case 'map':
      return mapSchema(form);
    default:
      return unreachable(form);
  }
}

function mapSchema({ fields, short }: MapShape): z.ZodMiniType {
  const entries = Object.entries(fields).map(([key, field]) => [
    key,
    'optional' in field ? optionalSchema(shapeSchema(field.optional), field.about) : shapeSchema(field),
  ]);

  const map = z.strictObject(Object.fromEntries(entries));
  if (short === undefined) return map;

  const field = fields[short];
  if (field !== undefined && shapeOfField(field).is === 'refs' && !isListable(field)) {
    return z.union([mapSchemaOutput(refListSchema, (found) => ({ [short]: found })), map]);
  }

  const isPair = field !== undefined && shapeOfField(field).is === 'pair';
  return z.union([
    mapSchemaOutput(isPair || isListable(field) ? joinedListSchema : textSchema, (found) => ({
      [short]: isPair ? pairOf(found) : found,
    })),
    map,
  ]);
}

export function isListable(field: ShapeField | undefined): boolean {
  const shape = field === undefined ? {} : shapeOfField(field);
  return 'names' in shape && LISTABLE_REFS.some((kind) => kind === shape.names);
}

function pairOf(found: string): string[] {
  return found.split(/\s+-\s+|,/).map((part) => part.trim());
}

/** Verbs that take no value, and so may stand alone, as in `- heal`. */
export const BARE_VERBS: readonly string[] = VERB_NAMES.filter(
  (name) => VERBS_BY_NAME[name].valueShape.is === 'nothing',
);

/**
 * Rewrites bare verbs in a scenario's plain data to their usual form, `heal: all`. A `schedule` is left alone, because
 * a word there names an event.
 */
export function expandBareVerbs(document: unknown): unknown {
  if (!isRecord(document)) return document;
  const { script, beats, try: tries } = document;
  return {
    ...document,
    ...(Array.isArray(script) && { script: expandLines(script) }),
    ...(Array.isArray(beats) && { beats: beats.map(expandBody) }),
    ...(isRecord(tries) && {
      try: Object.fromEntries(Object.entries(tries).map(([label, lines]) => [label, expandLines(lines)])),
    }),
  };
}

function expandLines(lines: unknown): unknown {
  if (Array.isArray(lines)) return lines.map(expandLines);
  return typeof lines === 'string' && BARE_VERBS.includes(lines) ? { [lines]: 'all' } : expandBody(lines);
}

/** Expands the lines under `do` and `setup`, in a lesson's step or a `repeat`. */
function expandBody(owner: unknown): unknown {
  if (!isRecord(owner) || !('repeat' in owner || 'say' in owner)) return owner;
  const keys = ['do', 'setup'].filter((key) => key in owner);
  return keys.length === 0
    ? owner
    : { ...owner, ...Object.fromEntries(keys.map((key) => [key, expandLines(owner[key])])) };
}
