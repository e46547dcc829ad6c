/** The format of the file in which a student takes their progress, lab code, and drafts to another browser. */

import { z } from 'zod';
import { WORK_FILE_FORMAT } from './work-file-format.ts';

export const WORK_FILE_VERSION = 1;
/** The last moment that a Date can hold. */
const TIME_MAX = 8.64e15;

/** The browser stores IDs in lists that spaces and # separate. */
const id = z.string().regex(/^[^\s#]+$/);
const step = z.int().min(1);
const place = z.object({ id, step, steps: step });

const workFileSchema = z.object({
  format: z.literal(WORK_FILE_FORMAT),
  formatVersion: z.literal(WORK_FILE_VERSION),
  hasWarmedUp: z.boolean(),
  finishedLessons: z.array(id),
  bookmark: place.nullable(),
  reachedSteps: z.array(place),
  solvedChallenges: z.array(z.object({ id, step })),
  scores: z.array(
    z.object({ lab: z.string(), points: z.number().positive(), of: z.number().positive(), source: z.string() }),
  ),
  entries: z.array(
    z.object({
      id,
      text: z.string(),
      editedAt: z.number().min(-TIME_MAX).max(TIME_MAX),
      program: z.string().optional(),
      isGiven: z.literal(true).optional(),
    }),
  ),
});

export type WorkFile = z.output<typeof workFileSchema>;

export type ParsedWorkFile =
  | { readonly work: WorkFile }
  | { readonly problem: 'not-json' | 'newer' }
  | { readonly problem: 'damaged'; readonly field: string };

export function parseWorkFile(text: string): ParsedWorkFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return { problem: 'not-json' };
  }

  if (z.object({ formatVersion: z.number().gt(WORK_FILE_VERSION) }).safeParse(value).success) {
    return { problem: 'newer' };
  }

  const parsed = workFileSchema.safeParse(value);
  return parsed.success
    ? { work: parsed.data }
    : { problem: 'damaged', field: parsed.error.issues[0]?.path.join('.') ?? '' };
}
