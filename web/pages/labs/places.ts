/** Places in a lab's files, such as `sync.ts:34:5`, as reports and stack traces write them. */
import type { SourceLocation } from '../../../src/scenario/input-error.ts';

interface TextPart {
  readonly offset: number;
  readonly text: string;
  readonly place: SourceLocation | null;
}

/** Splits a text around the places that are in one of `files`. */
export function splitAtPlaces(text: string, files: readonly string[]): TextPart[] {
  const parts: TextPart[] = [];
  let offset = 0;

  for (const match of text.matchAll(/(?<![\p{L}\w.-])([\p{L}\w.-]+):([1-9]\d*)(?::(\d+))?/gu)) {
    const [whole, file = '', line, column = '1'] = match;
    if (!files.includes(file)) continue;
    parts.push(
      { offset, text: text.slice(offset, match.index), place: null },
      { offset: match.index, text: whole, place: { file, line: Number(line), column: Number(column) } },
    );
    offset = match.index + whole.length;
  }

  return [...parts, { offset, text: text.slice(offset), place: null }].filter((part) => part.text !== '');
}

/** Returns where a line of the graded text is after the student's edits. A line that can't be traced keeps its number. */
export function followLine(line: number, graded: string, edited: string): number {
  const before = graded.split(/\r?\n/);
  const after = edited.split(/\r?\n/);
  const numbersIn = (lines: readonly string[]): number[] =>
    lines.flatMap((text, i) => (text === before[line - 1] ? [i + 1] : []));

  const [then, now] = [numbersIn(before), numbersIn(after)];
  return then.length === now.length ? (now[then.indexOf(line)] ?? line) : line;
}
