/** Schema of `zablab run --against --json`. Fields may be added without a new formatVersion. */

import { z } from 'zod';
import { requestCountsJson } from '../../experiment/experiment-json.ts';

/** Worst first. A departure violates only Zab's specification, and a scenario may expect the violation that's gone. */
export const CHECK_VERDICTS = ['now fails', 'departs from Zab', 'now passes', 'no longer reproduces'] as const;

const place = {
  file: z.string(),
  /** The value of each of an experiment's variables. */
  values: z.record(z.string(), z.string()),
  /** Opens a run that shows the difference. */
  command: z.string(),
};

const check = z.strictObject({
  ...place,
  verdict: z.enum(CHECK_VERDICTS),
  kind: z.enum(['invariant', 'expectation', 'crash']),
  /** An invariant's ID, or an expectation's text. */
  name: z.string(),
  runs: z.int(),
  /** How many of the runs fail it on each side. */
  original: z.int(),
  changed: z.int(),
});

/** `value` is null for a figure without samples, and only a lower bound if `isAtLeast`. */
const figure = z.strictObject({ value: z.number().nullable(), isAtLeast: z.boolean() });
const spread = z.strictObject({ lowest: figure, median: figure, highest: figure });

const measurement = z.strictObject({
  ...place,
  /** `unclear` means that it differs, but the seeds don't agree on the direction. */
  verdict: z.enum(['higher', 'lower', 'unclear', 'same']),
  name: z.string(),
  unit: z.enum(['ms', 'per-second', 'count']),
  original: spread,
  changed: spread,
});

export const changeJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Whether some runs were compared, and nothing now fails. */
  ok: z.boolean(),
  against: z.string(),
  /** Each was made on both sides. */
  runs: z.int(),
  /** The runs whose traces differ. */
  differed: z.int(),
  /** The runs that fail the same check on both sides. */
  stillFailing: z.int(),
  /** Those of them that crash on both sides, and so show nothing. */
  crashed: z.int(),
  /** Over all runs; null for a checkout that doesn't count them. */
  requestCounts: z.strictObject({ original: requestCountsJson.nullable(), changed: requestCountsJson.nullable() }),
  checks: z.array(check),
  measurements: z.array(measurement),
  /** Maps and problems, which have no runs to compare. */
  skipped: z.array(z.string()),
});

export type ChangeJson = z.output<typeof changeJson>;
export type CheckJson = z.output<typeof check>;
export type MeasurementJson = z.output<typeof measurement>;
export type FigureJson = z.output<typeof figure>;
export type SpreadJson = z.output<typeof spread>;
