/** Schema of `zablab explore --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';

const bound = z.int().nonnegative().nullable();

export const exploreJson = z.strictObject({
  formatVersion: z.literal(1),
  scenario: z.string(),
  file: z.string(),
  seed: z.string(),
  preset: z.string(),
  mutations: z.array(z.string()),
  mode: z.enum(['fine', 'coarse']),
  order: z.enum(['bfs', 'dfs']),
  /** Limits of the exploration by name; null for no limit. */
  bounds: z.record(z.string(), bound),
  /** For each limit that is counted along a path, the largest count on any path. */
  used: z.record(z.string(), z.int().nonnegative()),
  /** Whether every state within the limits was visited and no property is violated. */
  exhausted: z.boolean(),
  /** Reason for an early end; null when the exploration was exhaustive. */
  stopped: z.enum(['depth', 'elections', 'states', 'budget', 'violation', 'interrupted']).nullable(),
  /** Number of distinct states, identified by 64-bit hashes. */
  states: z.int().nonnegative(),
  transitions: z.int().nonnegative(),
  depth: z.int().nonnegative(),
  /** Number of final states, in which no further event is required. */
  ends: z.int().nonnegative(),
  /** Distinct states of servers and clients at the final states. */
  outcomes: z.array(z.string()),
  /** What the clients can see. Null after a violation, and if there's neither an explored request nor an expectation. */
  results: z
    .strictObject({
      /** False if a search stopped early, left a call unanswered, or crossed a recovery, so there may be more. */
      complete: z.boolean(),
      /**
       * Present if the list crosses a fault. `finished` says whether it tried everything that its one timing of the
       * recovery allows.
       */
      recovery: z
        .strictObject({ timings: z.literal(1), states: z.int().nonnegative(), finished: z.boolean() })
        .optional(),
      assumptions: z.array(z.string()),
      rows: z.array(
        z.strictObject({
          /** Each client's replies and watch events, in order. */
          clients: z.array(z.strictObject({ name: z.string(), sees: z.array(z.string()) })),
          pending: z.boolean(),
          /** The expectations that it misses. */
          misses: z.array(z.string()),
          /** Servers for the clients that allow it; null if no placement is known to rule it out. */
          placement: z.string().nullable(),
          /** The run that `--out` saved, and a link to it. */
          file: z.string().nullable(),
          link: z.string().nullable(),
        }),
      ),
      /** Why the command fails although `violation` is null: a missed expectation, or a violation in another search. */
      failures: z.array(z.string()),
      warnings: z.array(z.string()),
    })
    .nullable(),
  wallMs: z.number().nonnegative(),
  statesPerSecond: z.number().nonnegative(),
  violation: z
    .strictObject({
      property: z.string(),
      explanation: z.string(),
      /** Steps that lead to the violation: names of events, and script lines. */
      schedule: z.array(z.union([z.string(), z.record(z.string(), z.unknown())])),
      /** Scenario that reproduces the violation, as text for `zablab replay`. */
      repro: z.string(),
      reproduces: z.boolean(),
      /** Whether `repro` carries the code of the user's own bugs. Only if it needs any. */
      includesCode: z.boolean().optional(),
    })
    .nullable(),
});

export type ExploreJson = z.output<typeof exploreJson>;
