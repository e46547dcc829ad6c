/** Schema of `zablab shrink --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';

export const shrinkJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Name of the original scenario. */
  scenario: z.string(),
  /** Path of the original scenario's file. */
  file: z.string(),
  /** Violated property, the same before and after shrinking. */
  property: z.string(),
  explanation: z.string(),
  /** Settings of the shrunk scenario. `mutations` has the ids of all active mutations. */
  seed: z.string(),
  preset: z.string(),
  mutations: z.array(z.string()),
  mode: z.enum(['fine', 'coarse']),
  /** Number of action steps and recorded scheduling choices before shrinking. */
  deviationsBefore: z.int().nonnegative(),
  /** Number of action steps and recorded scheduling choices after shrinking. */
  deviations: z.int().nonnegative(),
  /** Whether nothing more can be removed; false when Ctrl-C ended the search. */
  complete: z.boolean(),
  /** Number of candidate runs. */
  runs: z.int().nonnegative(),
  /** Number of events in all candidate runs together. */
  events: z.int().nonnegative(),
  wallMs: z.number().nonnegative(),
  traceHash: z.string().regex(/^[0-9a-f]{16}$/),
  /** Internal error in a candidate's run, which was skipped; null if there was none. */
  broke: z.string().nullable(),
  /** Shrunk scenario, as text for `zablab replay`. */
  repro: z.string(),
  /** Whether `repro` carries the code of the user's own bugs. Only if it needs any. */
  includesCode: z.boolean().optional(),
});

export type ShrinkJson = z.output<typeof shrinkJson>;
