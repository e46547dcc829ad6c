/**
 * What the last test of a lab 7 program found. A step that passes leaves no trace, so this is how `zablab page TRACE`
 * learns of it.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod/mini';

const testedStepSchema = z.object({ step: z.int(), hasPassed: z.boolean(), hasTrace: z.boolean() });
const lastTestSchema = z.object({ isRerun: z.boolean(), steps: z.array(testedStepSchema) });

export type LastTest = z.infer<typeof lastTestSchema>;

export const lastTestFile = (folder: string, stem: string): string => join(folder, `.${stem}.last-test`);

/** Returns null if the file is missing or damaged. */
export function readLastTest(file: string): LastTest | null {
  try {
    return lastTestSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}
