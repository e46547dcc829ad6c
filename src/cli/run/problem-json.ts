/** Schema of what `zablab run --json` prints for a scenario with `problem`. */

import { z } from 'zod';
import { PROBLEM_KINDS } from '../../scenario/problem-kinds.ts';
import { warningsJson } from '../experiment/experiment-json.ts';

export const keyJson = z.strictObject({
  kind: z.enum(PROBLEM_KINDS),
  /** A label is a server's name, a zxid, or the values read, with commas between them. */
  choices: z.array(z.strictObject({ label: z.string(), can: z.boolean() })),
});

/** For a problem that isn't also run. */
export const problemJson = z.strictObject({
  formatVersion: z.literal(1),
  /** False if a variant's own script fails. */
  ok: z.boolean(),
  scenario: z.string(),
  file: z.string(),
  /** The first variant's key. */
  problem: keyJson,
  /** Absent if there's only one. */
  variants: z.array(z.strictObject({ values: z.record(z.string(), z.string()), problem: keyJson })).optional(),
  warnings: warningsJson,
});

export type ProblemJson = z.output<typeof problemJson>;
