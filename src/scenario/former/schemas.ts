/** Schemas for the parts of a scenario in which a stored file may use former names. They yield today's names. */

import * as z from 'zod/mini';
import { commaListOrEmptySchema, mapSchemaOutput, textSchema, withSchemaMetadata } from '../scalars.ts';
import { replaceBugCodes } from './bug-codes.ts';

export const mutationsSchema = mapSchemaOutput(commaListOrEmptySchema, replaceBugCodes);
export const bugListSchema = mapSchemaOutput(z.array(textSchema).check(z.minLength(1)), replaceBugCodes);

const RENAMED_FIELDS = new Map([
  ['bit', 'applied'],
  ['told', 'output'],
]);

export const noteMatchSchema = withSchemaMetadata(mapSchemaOutput(z.record(textSchema, textSchema), renameFields), {
  description: 'A trace record to match: its type (note), its server or client (at), and any of its fields.',
});

/** A key may be a path into a field, such as `told.0.path`. */
function renameFields(pattern: Record<string, string>): Record<string, string> {
  const rename = (key: string): string => key.replace(/^[^.]+/, (name) => RENAMED_FIELDS.get(name) ?? name);
  return Object.fromEntries(Object.entries(pattern).map(([key, value]) => [rename(key), value]));
}
