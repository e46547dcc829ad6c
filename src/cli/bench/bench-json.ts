/**
 * Schema of `zablab bench --json`: one object. New figures may be added. The meaning of an existing figure never
 * changes.
 */

import { z } from 'zod';

const huntBench = z.strictObject({
  mutation: z.string(),
  /** Mutations switched on together with this one, because it has no effect without them. */
  beside: z.array(z.string()),
  /** Invariants that the bug catalog lists for this mutation, the main one first. */
  properties: z.array(z.string()),
  difficulty: z.int(),
  /** The limit on each hunt's runs; absent if there was none. */
  runsMax: z.int().optional(),
  /** Present if a limit on CPU time could end a hunt before `runsMax`. */
  cpuLimitMs: z.number().optional(),
  /**
   * One entry per hunt; the seed ranges do not overlap. `property` is the violated property, or null at a limit. `ms`
   * is CPU time.
   */
  hunts: z.array(
    z.strictObject({
      property: z.string().nullable(),
      runs: z.int(),
      events: z.int(),
      ms: z.number(),
      /** Only if `property` is a broken rule: the invariant of the harm that it was extended into, or null. */
      harm: z.string().nullable().optional(),
    }),
  ),
  /** Number of action steps in the first counterexample after shrinking; null when no hunt found one. */
  deviations: z.int().nullable(),
  shrinkMs: z.number(),
});

export type HuntBenchJson = z.output<typeof huntBench>;

const findRate = z.strictObject({
  mutation: z.string(),
  /** Number of runs with only this bug switched on. */
  runs: z.int().nonnegative(),
  /** Number of runs that found the bug. */
  finds: z.int().nonnegative(),
  /** CPU time in milliseconds. */
  ms: z.number().nonnegative(),
  /** Numbers of runs and of runs that found the bug, for each strategy that the default hunt picked. */
  strategies: z.record(z.string(), z.strictObject({ runs: z.int(), finds: z.int() })),
});

export type FindRateJson = z.output<typeof findRate>;

export const benchJson = z.strictObject({
  formatVersion: z.literal(1),
  version: z.string(),
  machine: z.strictObject({ node: z.string(), platform: z.string(), cores: z.int(), cpu: z.string() }),
  /** Release and JVM flags of the real ZooKeeper behind the `peers` figures; null when it was not measured. */
  zooKeeper: z.string().nullable(),
  /** Whether the runs were small (`--quick`), which makes the figures rough. */
  quick: z.boolean(),
  /** False when Ctrl-C ended the benchmark early. */
  complete: z.boolean(),
  figures: z.array(
    z.strictObject({
      id: z.string(),
      what: z.string(),
      mode: z.enum(['fine', 'coarse']).nullable(),
      value: z.number(),
      unit: z.string(),
      /** Result of each repetition, of which `value` is the median; empty when `value` is not a median. */
      runs: z.array(z.number()),
      /** Target value; empty if unknown. */
      target: z.string(),
      /** Figures of other tools; empty if unknown. */
      peers: z.string(),
      /** The real ZooKeeper's value; absent if it wasn't measured in the same run. */
      realValue: z.number().optional(),
    }),
  ),
  /** Time that hunts need to find each bug; empty when not measured. */
  hunts: z.array(huntBench),
  /** Share of default hunt runs that find each bug of a release; absent when not measured. */
  findRates: z.array(findRate).optional(),
});

export type BenchJson = z.output<typeof benchJson>;
