/** Formats the explanation of a failed line, for the terminal and for JUnit. */

import { pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { wrapWords } from '../../base/wrap-words.ts';
import { formatTranscriptLine } from '../../simulation/transcript.ts';
import { summarizeOtherFailures, timesClause, type LineFailure } from '../../text/failures.ts';
import type { LineHistory } from './explain-line.ts';

export type ToldHistory = Pick<LineHistory, 'cause' | 'steps' | 'omitted' | 'remarks' | 'others'>;

/** Like the next function, this returns lines that each end with a line break. */
export function lineVerdictText(
  { line, place, mismatch, times }: LineFailure,
  bold: (text: string) => string,
  width: number,
): string {
  const where = place.path ?? `${escapeControlChars(place.file)}:${place.line}`;
  return joinLines([
    `${bold(`✗ ${line}`)} (${where}${timesClause(times)})`,
    ...wrapWords(mismatch, width - 2).map((each) => `  ${each}`),
    '',
  ]);
}

/** `hint` follows the remarks, and isn't wrapped. */
export function lineHistoryText(
  { cause, steps, omitted, remarks, others }: ToldHistory,
  hint: readonly string[],
  width: number,
): string {
  const fallback = steps.length === 0 ? [] : ['This is what led up to it:'];
  const [lead] = cause === null ? fallback : [cause];
  return joinLines([
    ...(lead === undefined ? [] : wrapWords(`Why? ${lead}`, width)),
    ...steps.map((step) => formatTranscriptLine(step)),
    ...(omitted === 0 ? [] : [`          (${pluralize(omitted, 'more step')} not shown)`]),
    ...remarks.flatMap((remark) => wrapWords(remark, width)),
    ...hint,
    ...(others.length === 0 ? [] : ['', ...otherFailureLines(others)]),
  ]);
}

/** Formats failures that get no Why?. */
export function failuresText(
  [first, ...others]: readonly LineFailure[],
  bold: (text: string) => string,
  width: number,
): string {
  if (first === undefined) return '';

  const verdict = lineVerdictText(first, bold, width);
  return others.length === 0
    ? `${verdict.trimEnd()}\n`
    : verdict + joinLines(otherFailureLines(summarizeOtherFailures(others)));
}

function otherFailureLines(others: readonly string[]): string[] {
  return ['Also failed:', ...others.map((each) => `  ${each}`)];
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
