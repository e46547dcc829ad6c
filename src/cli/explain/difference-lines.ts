/** Prints what differs between two runs, with one row for each. */

import { escapeControlChars } from '../../base/text.ts';
import { differenceHeadline, differenceRows } from '../../explain/changed-run/changed-run-text.ts';
import type { RunDifference } from '../../explain/changed-run/difference.ts';

export function differenceLines(
  difference: RunDifference,
  labels: readonly [changed: string, unchanged: string],
  headline = differenceHeadline(difference),
): string[] {
  const width = Math.max(...labels.map(({ length }) => length));
  const rows = differenceRows(difference, labels).map(
    ({ label, time, text }) => `  ${label.padEnd(width)}  ${`${time}  ${text}`.trimStart()}`,
  );
  return [`${headline}:`, ...rows].map((line) => escapeControlChars(line));
}
