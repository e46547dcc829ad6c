/** Schema of a map's `cells` in `zablab run --json`. Times are in milliseconds. */

import { z } from 'zod';

const names = z.array(z.string());
const line = z.record(z.string(), z.unknown());

const cause = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('unheard-winner'),
    winner: z.string(),
    chosenBy: names.readonly(),
    unheard: names.readonly(),
    hears: names.readonly(),
    /** Empty unless the cell's cures were tried. */
    relays: names.readonly(),
  }),
  z.object({
    kind: z.literal('leader-cannot-log'),
    leader: z.string(),
    followers: names.readonly(),
    stalled: names.readonly(),
  }),
]);

export const cellJson = z.strictObject({
  faults: names,
  lines: z.array(line),
  /** Whether healthy voters that all reach each other form a quorum in the example. */
  hasMajority: z.boolean(),
  verdict: z.enum(['down', 'site-down', 'up', 'untried']),
  sitesDown: names,
  /** `outage` is the longest one; null if a run stayed down for `atLeast`, or if there's no run. */
  leaders: z.record(
    z.string(),
    z.object({ runs: z.int(), down: z.int(), outage: z.number().nullable(), atLeast: z.number().optional() }),
  ),
  /** The worst run. */
  example: z.object({ leader: z.string(), seed: z.string() }).nullable(),
  cause: cause.nullable(),
  /** Null unless they were tried. `lowest` and `highest` are the outages after the tries that worked. */
  cures: z
    .array(
      z.object({
        line,
        tries: z.int(),
        worked: z.int(),
        lowest: z.number().nullable(),
        highest: z.number().nullable(),
      }),
    )
    .nullable(),
});

export type CellJson = z.output<typeof cellJson>;
