/** Schema of `zablab replay --json`: one object. */

import { z } from 'zod';
import { runJson } from './run-json.ts';

export const replayJson = z.strictObject({
  formatVersion: z.literal(1),
  reproduces: z.boolean(),
  /** Reason why the run does not reproduce; empty if it does. */
  why: z.string(),
  /** Whether the trace hash equals that in the file; null if the file has none. */
  sameTrace: z.boolean().nullable(),
  /** Version that recorded the file's trace hash; null if unknown. */
  traceVersion: z.string().nullable(),
  /** Result of the run, as in `zablab run --json`. */
  run: runJson,
});

export type ReplayJson = z.output<typeof replayJson>;
