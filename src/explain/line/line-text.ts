/** Formats the explanation of a failed line, for the terminal and for JUnit. */
import { pluralize } from '../../base/english.ts';
import { escapeControlChars } from '../../base/text.ts';
import { formatTranscriptLine } from '../../simulation/transcript.ts';
import { wrapText } from '../explanation-text.ts';
import type { LineHistory } from './explain-line.ts';

/** Like the next function, this returns lines that each end with a line break. */
export function lineVerdictText(
  { line, place, mismatch }: Pick<LineHistory, 'line' | 'place' | 'mismatch'>,
  bold: (text: string) => string,
  width: number,
): string {
  return joinLines([
    `${bold(`✗ ${line}`)} (${escapeControlChars(place.file)}:${place.line})`,
    ...wrapText(mismatch, width - 2).map((each) => `  ${each}`),
    '',
  ]);
}

/** `hint` follows the remarks, and isn't wrapped. */
export function lineHistoryText({ cause, steps, omitted, remarks, others }: LineHistory, hint: readonly string[], width: number): string {
  const fallback = steps.length === 0 ? [] : ['This is what led up to it:'];
  const [lead] = cause === null ? fallback : [cause];
  return joinLines([
    ...(lead === undefined ? [] : wrapText(`Why? ${lead}`, width)),
    ...steps.map((step) => formatTranscriptLine(step)),
    ...(omitted === 0 ? [] : [`          (${pluralize(omitted, 'more step')} not shown)`]),
    ...remarks.flatMap((remark) => wrapText(remark, width)),
    ...hint,
    ...(others.length === 0 ? [] : ['', 'Also failed:', ...others.map((each) => `  ${each}`)]),
  ]);
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
