/** Schema of `zablab run --json` for an experiment. Fields may be added without a new formatVersion. */

import { z } from 'zod';
import { cellJson } from '../outages/cell-json.ts';

/** In the measurement's unit; null for a wait that didn't end, or a figure without samples. */
const value = z.number().nullable();
const figure = z.strictObject({ value, seed: z.string(), atLeast: z.number().optional() });
/** The value of each variable. */
const values = z.record(z.string(), z.string());

/** What a run's measurements are based on. */
export const basisFields = {
  /** The lower bound of each measurement that hadn't finished. */
  atLeast: z.record(z.string(), z.number()),
  /** The names of the counts that could still have risen when the run ended. */
  notFinal: z.array(z.string()),
  /** By workload. `stopped` means that its requests hadn't resumed by the end. */
  requests: z.record(
    z.string(),
    z.strictObject({
      succeeded: z.int(),
      rejected: z.int(),
      errors: z.record(z.string(), z.int()),
      stopped: z.boolean(),
    }),
  ),
};

/** How many requests ended, and how many of them failed without being expected to. */
export const requestCountsJson = z.strictObject({ ended: z.int(), failed: z.int() });

export const warningsJson = z.array(
  z.strictObject({ kind: z.string(), text: z.string(), line: z.int().nonnegative(), column: z.int().nonnegative() }),
);

export const experimentJson = z.strictObject({
  formatVersion: z.literal(1),
  /** The experiment's name. */
  experiment: z.string(),
  file: z.string(),
  /** Whether every run finished and passed. */
  ok: z.boolean(),
  /** False when Ctrl-C ended the experiment; the other fields then cover only the finished runs. */
  complete: z.boolean(),
  wallMs: z.number().nonnegative(),
  answer: z.string(),
  units: z.record(z.string(), z.enum(['ms', 'per-second', 'count'])),
  settings: z.array(
    z.strictObject({
      values,
      measurements: z.record(z.string(), z.strictObject({ lowest: figure, median: figure, highest: figure })),
      presets: z.array(z.string()),
      timing: z.enum(['simple', 'realistic']),
    }),
  ),
  runs: z.array(
    z.strictObject({
      values,
      seed: z.string(),
      ok: z.boolean(),
      measurements: z.record(z.string(), value),
      unmet: z.array(z.string()),
      /** IDs of the invariants that were violated, unless the scenario expects that. */
      violated: z.array(z.string()),
      inconclusive: z.array(z.string()),
      /** The error that ended the run; null if it finished. */
      error: z.string().nullable(),
      events: z.int().nonnegative(),
      traceHash: z.string(),
      /** Command that narrates the run. */
      replay: z.string(),
      ...basisFields,
      /** Absent in a map. */
      requestCounts: requestCountsJson.optional(),
      warnings: warningsJson,
      /** The leader that had a quorum at the end, and the running servers outside that quorum. */
      leader: z.string().nullable(),
      outsideQuorum: z.array(z.string()),
    }),
  ),
  /** Each distinct warning of any run. */
  warnings: warningsJson,
  /** Only a map has the rest. Its `cells` take the place of `settings`. */
  preset: z.string().optional(),
  cells: z.array(cellJson).optional(),
  /** With `--baseline`, the cells that got worse. */
  worse: z.array(z.strictObject({ faults: z.array(z.string()), why: z.string() })).optional(),
});

export type ExperimentJson = z.output<typeof experimentJson>;
