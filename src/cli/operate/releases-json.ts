/** Schema of `zablab releases --json`: one object. Fields may be added without a new formatVersion. */

import { z } from 'zod';

const harm = z.enum(['lost-data', 'wrong-answers', 'standstill', 'small']);
const ids = z.array(z.string()).readonly();
const count = z.int().nonnegative();
const having = z
  .array(z.strictObject({ release: z.string(), repairedIn: z.string().nullable(), fixedIn: ids }))
  .readonly();

export const releasesJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Releases in the requested order. The counts exclude bugs that no production server can show. */
  releases: z
    .array(
      z.strictObject({
        release: z.string(),
        losesData: z.boolean(),
        counts: z.strictObject({ 'lost-data': count, 'wrong-answers': count, standstill: count, small: count }),
      }),
    )
    .readonly(),
  /** Requested releases that are later than the last known one of their line. The other fields name that one instead. */
  assumed: z.array(z.strictObject({ release: z.string(), modeledAs: z.string() })).optional(),
  /**
   * Bugs in any of these releases, the most harmful first. Equally harmful bugs are sorted by how often a hunt finds
   * them.
   */
  defects: z
    .array(
      z.strictObject({
        id: z.string(),
        title: z.string(),
        harm,
        /**
         * Whether the bug lets a client get around an ACL. The text output lists such bugs under Security, whatever
         * their `harm`.
         */
        security: z.boolean(),
        evidence: z.strictObject({
          /**
           * The strongest evidence: a real server showed the bug, it has a ticket upstream, or it has been seen only in
           * the model.
           */
          kind: z.enum(['reproduced', 'upstream', 'model']),
          /** Releases on which a real server showed the bug. */
          reproducedOn: ids,
          tickets: ids,
          note: z.string().nullable(),
        }),
        /** Whether ZooKeeper's master branch still has the bug. */
        inMaster: z.boolean(),
        /**
         * What the bug needs in order to appear: a testing flag, or the model. Null if it can appear on a production
         * server.
         */
        shownOnlyBy: z.enum(['testing-flag', 'model']).nullable(),
        /** Default hunt runs with only this bug switched on, and the number that found it; null if not measured. */
        measured: z.strictObject({ runs: count, finds: count, inMillion: z.number().nonnegative() }).nullable(),
        /**
         * Requested releases with this bug. `fixedIn` lists the later releases that fix it for good in their line;
         * `repairedIn` is the first, or null.
         */
        in: having,
        /** Name of a scenario for `zablab run` that shows the bug; null if there is none. */
        run: z.string().nullable(),
      }),
    )
    .readonly(),
  /**
   * Known bugs of these releases that Zablab doesn't model, and why. They aren't in the counts, in `defects`, or in
   * `upgrades`.
   */
  unmodeled: z
    .array(z.strictObject({ id: z.string(), title: z.string(), reason: z.string(), inMaster: z.boolean(), in: having }))
    .readonly(),
  /** Upgrades between consecutive requested releases. A single release is compared with the newest one. */
  upgrades: z
    .array(z.strictObject({ from: z.string(), to: z.string(), repairs: ids, brings: ids, keeps: ids }))
    .readonly(),
  /** The Zablab version and the hardware that produced the figures in `measured`. */
  measuredWith: z.strictObject({ version: z.string(), machine: z.string() }),
});

export type ReleasesJson = z.output<typeof releasesJson>;
export type BugJson = ReleasesJson['defects'][number];
