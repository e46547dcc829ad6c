/** Schema of `zablab inspect --json`. Zxids are hexadecimal digits, as in file names. */

import { z } from 'zod';

const span = z.strictObject({ count: z.number(), first: z.string(), last: z.string() });

const snapshot = z.strictObject({
  name: z.string(),
  bytes: z.number(),
  packing: z.enum(['none', 'gz', 'snappy']),
  zxid: z.string(),
  /** Whether a server would load this snapshot. */
  whole: z.boolean(),
  /** Reason why a server would reject the snapshot; null for a valid one. */
  problem: z.string().nullable(),
  nodes: z.number(),
  sessions: z.number(),
  digest: z.string().nullable(),
});

const log = z.strictObject({
  name: z.string(),
  bytes: z.number(),
  transactions: span.nullable(),
  /** Reason why reading ends at byte `stopsAt`. */
  stop: z.string(),
  stopsAt: z.number(),
  /** Whether a server with this file fails to start. */
  fatal: z.boolean(),
  /** Intact transactions after `stopsAt`, which no server reads; null if there are none. */
  unreachable: span.nullable(),
});

const start = z.strictObject({
  /** Last zxid of the restored history; null if the server does not start. */
  lastZxid: z.string().nullable(),
  refusal: z.string().nullable(),
  snapshot: z.string().nullable(),
  replayed: z.number(),
  digests: z.strictObject({ compared: z.number(), wrong: z.number(), firstWrong: z.string().nullable() }),
  sync: z.enum(['DIFF', 'TRUNC', 'SNAP']).nullable(),
});

export const inspectJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Release whose rules apply to the simulated next start. */
  preset: z.string(),
  /** Name of the server that the next start would elect; null if there would be no leader. */
  leader: z.string().nullable(),
  /** Reasons to doubt the result, such as files that seem to be missing. */
  warnings: z.array(z.string()),
  servers: z.array(
    z.strictObject({
      name: z.string(),
      folder: z.string(),
      /** The separate dataLogDir; null if there is none. */
      logFolder: z.string().nullable(),
      snapshots: z.array(snapshot),
      logs: z.array(log),
      /** Value of the file currentEpoch; null if the file is missing or holds no number. */
      currentEpoch: z.number().nullable(),
      acceptedEpoch: z.number().nullable(),
      others: z.array(z.string()),
      start,
    }),
  ),
  /** All logged transactions, split wherever the set of servers that hold them changes. */
  history: z.array(z.strictObject({ ...span.shape, holders: z.array(z.string()), others: z.array(z.string()) })),
});

export type InspectJson = z.infer<typeof inspectJson>;
