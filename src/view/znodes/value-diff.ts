/** Marks where one version of a value differs from another: JSON field by field, and other text word by word. */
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
}

const WORD_OR_SIGN = /[\p{L}\p{M}\p{N}]{1,24}|./gsu;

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
  return linesMissingFrom(otherLines, lines).size === 0 ? unformatted(raw) : { ...markFields(text, lines, changed), raw };
}

const unformatted = (raw: readonly ValuePiece[]): MarkedValue => ({ raw, formatted: raw });

function linesMissingFrom(lines: readonly JsonLine[], others: readonly JsonLine[]): Set<JsonLine> {
  const known = new Set(others.map(({ field, value }) => `${field} ${value}`));
  return new Set(lines.filter(({ field, value }) => !known.has(`${field} ${value}`)));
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
  return { raw: joinAlike([...raw, plainPiece(text.slice(at))]), formatted: joinAlike(formatted) };
}

/** If words were added or removed, everything between the common start and the common end is marked. */
function markWords(text: string, other: string): ValuePiece[] {
  const mine: string[] = text.match(WORD_OR_SIGN) ?? [];
  const theirs: string[] = other.match(WORD_OR_SIGN) ?? [];
  if (mine.length === theirs.length) return joinAlike(mine.map((word, i) => ({ text: word, isMarked: word !== theirs[i] })));

  const shorter = Math.min(mine.length, theirs.length);
  let [head, tail] = [0, 0];
  while (head < shorter && mine[head] === theirs[head]) head += 1;
  while (head + tail < shorter && mine.at(-1 - tail) === theirs.at(-1 - tail)) tail += 1;

  const end = mine.length - tail;
  const middle = { text: mine.slice(head, end).join(''), isMarked: true };
  return joinAlike([plainPiece(mine.slice(0, head).join('')), middle, plainPiece(mine.slice(end).join(''))]);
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
