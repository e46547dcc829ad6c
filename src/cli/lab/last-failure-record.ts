/** The file in `--out` that says which run failed last, so that a student's next test can start with it. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as z from 'zod/mini';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { removeOutput, writeOutput } from '../io/output.ts';
import { isFolder } from '../io/scenario-files.ts';
import type { Terminal } from '../io/terminal.ts';
import type { GradeJson, RetryJson } from './json.ts';

/** A scenario's file name with the title of the item that it failed and the hash of its text, or a run of lab 7. */
const recordSchema = z.union([
  z.object({ title: z.string(), name: z.string(), hash: z.optional(z.int()) }),
  z.object({ step: z.int(), seed: z.int() }),
]);

type FailureRecord = z.infer<typeof recordSchema>;

/**
 * A student goes by the name of their directory. If `folder` is inside it, the record there is theirs, even after
 * they've renamed it.
 */
export function failureRecordFile(folder: string, stem: string, lab: string): string {
  const isOwn = !relative('.', folder).startsWith('..') && isFolder(folder);
  const earlier = isOwn ? readdirSync(folder).find((name) => name.endsWith(`-${lab}.last-failure`)) : undefined;
  return join(folder, earlier ?? `.${stem}.last-failure`);
}

/** Returns null if the file is missing or damaged. */
export function readFailureRecord(file: string): FailureRecord | null {
  try {
    return recordSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}

export function saveFailureRecord(file: string, record: FailureRecord | null, terminal: Terminal): void {
  const output = { flag: '--out', path: file, format: OUTPUT_FORMATS.failureRecord };
  if (record === null) removeOutput(output, terminal);
  else writeOutput(output, JSON.stringify(record), terminal);
}

/**
 * Lab 7's last failure stays until it passes. If it wasn't tried, because other steps were tested, only a new failure
 * replaces it.
 */
export function recordFailedSeed(
  file: string,
  { marks }: GradeJson,
  retry: RetryJson | null,
  terminal: Terminal,
): void {
  if (retry?.passed === false) return;

  const failed = marks.find(({ rerun }) => rerun !== undefined)?.rerun ?? null;
  if (failed !== null || retry !== null) saveFailureRecord(file, failed, terminal);
}
