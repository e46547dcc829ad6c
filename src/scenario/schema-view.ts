/** Looks up the allowed values and the descriptions for a path of a scenario in the published JSON Schema. */

import { DURATION_FORM, DURATION_PATTERN } from '../base/duration.ts';
import { buildScenarioJsonSchema } from './json-schema.ts';
import type { YamlPath } from './yaml-text.ts';

export type JsonSchema = Readonly<Record<string, unknown>>;

let cachedSchema: JsonSchema | null = null;

/** Returns the schema of a file without variables, which is created at the first call. */
export function cachedScenarioSchema(): JsonSchema {
  if (cachedSchema !== null) return cachedSchema;
  const published = buildScenarioJsonSchema();
  cachedSchema = { ...recordOf(published['else']), definitions: published['definitions'] };
  return cachedSchema;
}

/** Lists the schemas that apply to the value at the path; empty if no value is allowed there. */
export function schemaAt(root: JsonSchema, path: YamlPath): JsonSchema[] {
  let at = [root];
  for (const part of path) {
    const choices = at.flatMap(alternativesOf);
    // A word such as `workload` could also be a client's name, but that's rarely what's meant.
    const named = choices.filter((schema) => Object.hasOwn(recordOf(schema['properties']), part));
    at = (named.length > 0 ? named : choices).flatMap((schema) => stepInto(schema, part));
  }
  return at;
}

/** Replaces each `anyOf` and `oneOf` with its alternatives. */
export function flattenAlternatives(schemas: readonly JsonSchema[]): JsonSchema[] {
  return schemas.flatMap(alternativesOf);
}

function alternativesOf(found: JsonSchema): JsonSchema[] {
  const schema = resolveRef(found);
  const choices = [schema['anyOf'], schema['oneOf']].flatMap((list) => (Array.isArray(list) ? list.map(recordOf) : []));
  return choices.length === 0 ? [schema] : choices.flatMap(alternativesOf);
}

/** Resolves a `$ref`; returns any other schema unchanged. */
function resolveRef(schema: JsonSchema): JsonSchema {
  const { $ref: ref } = schema;
  const [, name] = typeof ref === 'string' ? (/^#\/definitions\/(\w+)$/.exec(ref) ?? []) : [];
  return name === undefined ? schema : recordOf(recordOf(cachedScenarioSchema()['definitions'])[name]);
}

function stepInto(schema: JsonSchema, part: string | number): JsonSchema[] {
  if (typeof part === 'number') return schema['items'] === undefined ? [] : [recordOf(schema['items'])];
  const field = Object.entries(schemaProperties(schema)).find(([key]) => key === part);
  if (field !== undefined) return [field[1]];

  const patterns = Object.entries(recordOf(schema['patternProperties'])).filter(([pattern]) =>
    new RegExp(pattern).test(part),
  );
  const others =
    patterns.length === 0 && typeof schema['additionalProperties'] === 'object' ? [schema['additionalProperties']] : [];
  return [...patterns.map(([, own]) => own), ...others].map(recordOf);
}

/** Returns the keys of a map, each with its schema. */
export function schemaProperties(schema: JsonSchema): Readonly<Record<string, JsonSchema>> {
  return Object.fromEntries(Object.entries(recordOf(schema['properties'])).map(([key, own]) => [key, recordOf(own)]));
}

export function schemaDescription(schema: JsonSchema): string {
  const { description } = schema;
  return typeof description === 'string' ? description : '';
}

/** Lists the values to suggest: all allowed ones, or else examples. */
export function suggestedValues(schemas: readonly JsonSchema[]): string[] {
  const values = flattenAlternatives(schemas).flatMap((schema) => {
    if (Array.isArray(schema['enum'])) return schema['enum'].filter((value) => value !== null).map(String);
    if (Array.isArray(schema['examples'])) return schema['examples'].map(String);
    return schema['type'] === 'boolean' ? ['true', 'false'] : [];
  });
  return [...new Set(values)];
}

/** Describes the allowed values, such as `none, all, drawn` or `1 to 99`; '' if any text is allowed. */
export function describeAllowedValues(schemas: readonly JsonSchema[]): string {
  const forms = flattenAlternatives(schemas).map((schema): string => {
    const { minimum, maximum, pattern, type } = schema;
    if (Array.isArray(schema['enum'])) return schema['enum'].filter((value) => value !== null).join(', ');
    if (typeof minimum === 'number' && typeof maximum === 'number') return `${minimum} to ${maximum}`;
    if (pattern === DURATION_PATTERN) return DURATION_FORM;
    if (type === 'boolean') return 'true or false';
    if (Array.isArray(schema['examples'])) return `such as ${schema['examples'].join('; ')}`;

    const keys = Object.keys(schemaProperties(schema));
    return keys.length > 0 && keys.length <= 12 ? `{ ${keys.join(', ')} }` : '';
  });
  return [...new Set(forms)].filter((form) => form !== '').join(' or ');
}

function recordOf(value: unknown): JsonSchema {
  return typeof value === 'object' && value !== null ? Object.fromEntries(Object.entries(value)) : {};
}
