// Schema of the script lines that a lesson's step or a suggested experiment performs.

import * as z from 'zod/mini';
import { textSchema } from './scalars.ts';

/** A script line, or several that are performed at the same moment. */
export const scriptLinesSchema = z.union([
  z.record(textSchema, z.unknown()),
  z.array(z.record(textSchema, z.unknown())).check(z.minLength(1)),
]);

export type ScriptLines = z.output<typeof scriptLinesSchema>;
