/** Marks where one version of a value differs from another: JSON field by field, and other text word by word. */

import { diffArrays } from 'diff';
import { jsonLines, type JsonLine } from './json-lines.ts';

export interface ValuePiece {
  readonly text: string;
  /** An empty marked piece stands where only the other version has something. */
  readonly isMarked: boolean;
}

export interface MarkedValue {
  readonly raw: readonly ValuePiece[];
  /** The same as `raw`, unless it's JSON. */
  readonly formatted: readonly ValuePiece[];
  /** Only the JSON fields that differ, each below the keys that lead to it; null if there are none. */
  readonly fields: readonly ValuePiece[] | null;
}

const WORD_OR_SIGN = /[\p{L}\p{M}\p{N}]{1,24}|./gsu;
/** The search takes time in the square of this. Beyond it, one mark covers all the differences. */
const EDITS_MAX = 400;

export const plainPiece = (text: string): ValuePiece => ({ text, isMarked: false });
export const textOfPieces = (pieces: readonly ValuePiece[]): string => pieces.map(({ text }) => text).join('');

export function markValue(text: string, other: string): MarkedValue {
  const lines = jsonLines(text);
  if (text === other) return lines === null ? unformatted([plainPiece(text)]) : markFields(text, lines, new Set());

  const otherLines = jsonLines(other);
  if (lines === null) return unformatted(markWords(text, other));
  if (otherLines === null) return { ...markFields(text, lines, new Set(lines)), raw: markWords(text, other) };

  const changed = linesMissingFrom(lines, otherLines);
  if (changed.size > 0) return markFields(text, lines, changed);

  // Formatting would hide a difference that's only in the spacing.
  const raw = markWords(text, other);
  return linesMissingFrom(otherLines, lines).size === 0
    ? unformatted(raw)
    : { ...markFields(text, lines, changed), raw };
}

const unformatted = (raw: readonly ValuePiece[]): MarkedValue => ({ raw, formatted: raw, fields: null });

/** A line that only moved, among an object's keys or within a list, isn't missing. */
function linesMissingFrom(lines: readonly JsonLine[], others: readonly JsonLine[]): Set<JsonLine> {
  const known = new Set(others.map(({ field, value }) => `${field} ${value}`));
  const missing = lines.filter(({ field, value }) => !known.has(`${field} ${value}`));

  const withoutIndexes = ({ field, value }: JsonLine): string => `${field.replace(/\/\d+(?=\/|$)/g, '/')} ${value}`;
  const kept = listRuns(lines.map(withoutIndexes), others.map(withoutIndexes)).filter(({ isMarked }) => !isMarked);
  const aligned = new Set(kept.flatMap(({ from, to }) => lines.slice(from, to)));
  return new Set(missing.filter((line) => !aligned.has(line)));
}

function markFields(text: string, lines: readonly JsonLine[], changed: ReadonlySet<JsonLine>): MarkedValue {
  const raw: ValuePiece[] = [];
  let at = 0;
  for (const { start, end } of changed) {
    raw.push(plainPiece(text.slice(at, start)), { text: text.slice(start, end), isMarked: true });
    at = end;
  }

  const formatted = lines.flatMap((line, i) => [
    plainPiece(i === 0 ? line.label : `\n${line.label}`),
    { text: line.value, isMarked: changed.has(line) },
    plainPiece(line.hasComma ? ',' : ''),
  ]);

  return {
    raw: joinAlike([...raw, plainPiece(text.slice(at))]),
    formatted: joinAlike(formatted),
    fields: changed.size === 0 ? null : listFields([...changed]),
  };
}

function listFields(lines: readonly JsonLine[]): ValuePiece[] {
  const placeOf = (line: JsonLine | undefined): string => line?.within.join(' › ') ?? '';
  const pieces = lines.flatMap((line, i) => {
    const place = placeOf(line);
    const heading = place === '' || place === placeOf(lines[i - 1]) ? '' : `${place}\n`;
    const label = `${place === '' ? '' : '  '}${line.label.trimStart()}`;
    return [plainPiece(`${i === 0 ? '' : '\n'}${heading}${label}`), { text: line.value, isMarked: true }];
  });
  return joinAlike(pieces);
}

function markWords(text: string, other: string): ValuePiece[] {
  const words: string[] = text.match(WORD_OR_SIGN) ?? [];
  const runs = listRuns(words, other.match(WORD_OR_SIGN) ?? []);
  return joinAlike(runs.map(({ from, to, isMarked }) => ({ text: words.slice(from, to).join(''), isMarked })));
}

/**
 * Divides `mine` into the runs that `theirs` has too, and the marked ones. A marked run is empty where only `theirs`
 * has something.
 */
function listRuns(
  mine: string[],
  theirs: string[],
): { readonly from: number; readonly to: number; readonly isMarked: boolean }[] {
  const changes = diffArrays(theirs, mine, { maxEditLength: EDITS_MAX });
  if (changes === undefined) {
    const firstChange = mine.findIndex((item, i) => item !== theirs[i]);
    const from = firstChange === -1 ? mine.length : firstChange;
    const to = Math.max(from, 1 + mine.findLastIndex((item, i) => item !== theirs[i + theirs.length - mine.length]));
    return [
      { from: 0, to: from, isMarked: false },
      { from, to, isMarked: true },
      { from: to, to: mine.length, isMarked: false },
    ];
  }

  let to = 0;
  return changes.map(({ count, added, removed }) => {
    const from = to;
    to += removed ? 0 : count;
    return { from, to, isMarked: added || removed };
  });
}

function joinAlike(pieces: readonly ValuePiece[]): ValuePiece[] {
  const joined: { text: string; isMarked: boolean }[] = [];
  for (const { text, isMarked } of pieces) {
    const last = joined.at(-1);
    if (last?.isMarked === isMarked) last.text += text;
    else if (text !== '' || isMarked) joined.push({ text, isMarked });
  }
  return joined;
}
