/** The parts from which the story's sentences are made. */

import { joinFirstFew, joinWithAnd } from '../../../base/english.ts';
import { escapeControlChars, truncateText } from '../../../base/text.ts';
import { shortTimeText } from '../../../text/time.ts';
import { compactValue, entryName, entryStamp, writesIn } from '../payloads.ts';
import type { DiskContents } from '../stored-entries.ts';
import { isEqual, type KeyChange } from './disk-change.ts';
import type { Moment } from './history.ts';
import type { IndexedEntry } from './rows.ts';

const CODE_LENGTH_MAX = 480;
const KEYS_MAX = 6;

/** A program's own backtick would end the span. */
const plain = (text: string): string =>
  escapeControlChars(truncateText(text, CODE_LENGTH_MAX)).replaceAll('`', '\\x60');
export const code = (text: string): string => `\`${plain(text)}\``;
export const timeOf = ({ event }: Moment): string => shortTimeText(event.at);

/** Two clauses need a comma if the first has several parts itself. */
export function joinClauses(clauses: readonly string[]): string {
  const needsComma = clauses.length === 2 && /,| and /.test(clauses[0] ?? '');
  return needsComma ? clauses.join(', and ') : joinWithAnd(clauses);
}

/** For example, "`append x b1` (term 2)". */
export function entryText(value: unknown): string {
  const stamp = entryStamp(value);
  return code(entryName(value)) + (stamp === null ? '' : ` (${plain(stamp)})`);
}

/** For example, "entry 3" or "entries 3 to 5 and 8". */
export function indexesText(entries: readonly { readonly index: number }[]): string {
  const ranges: { from: number; to: number }[] = [];
  for (const { index } of entries) {
    const last = ranges.at(-1);
    if (last?.to === index - 1) last.to = index;
    else ranges.push({ from: index, to: index });
  }
  const texts = ranges.flatMap(({ from, to }) =>
    to - from > 1 ? [`${from} to ${to}`] : [...new Set([from, to])].map(String),
  );
  return `${entries.length === 1 ? 'entry' : 'entries'} ${joinWithAnd(firstFew(texts))}`;
}

export const entriesText = (entries: readonly IndexedEntry[]): string =>
  joinFirstFew(entries.map(({ value }) => entryText(value)));

const firstFew = (texts: readonly string[]): readonly string[] =>
  texts.length > KEYS_MAX ? [...texts.slice(0, KEYS_MAX - 1), `${texts.length - KEYS_MAX + 1} more`] : texts;

export const keyChangesText = (changes: readonly KeyChange[]): string =>
  joinWithAnd(firstFew(changes.map(keyChangeText)));

function keyChangeText({ key, before, after }: KeyChange): string {
  if (before === undefined) return code(`${key}: ${compactValue(after)}`);

  if (
    Array.isArray(before) &&
    Array.isArray(after) &&
    writesIn([before, after]).length > 0 &&
    typeof before[0] !== 'number'
  ) {
    const firstChanged = before.findIndex((item, i) => !isEqual(item, after[i]));
    const kept = firstChanged === -1 ? before.length : firstChanged;
    const parts = [
      ...(kept < before.length ? [`without ${code(compactValue(before.slice(kept)))}`] : []),
      ...(kept < after.length ? [`with ${code(compactValue(after.slice(kept)))} added`] : []),
    ];
    if (kept > 0) return `${code(key)} ${parts.join(' and ')}`;
  }

  const [old, current] = [before, after].map((value) =>
    truncateText(value === undefined ? 'none' : compactValue(value), CODE_LENGTH_MAX / 2 - 10),
  );
  return old === current ? `a change to ${code(key)}` : code(`${key}: ${old} → ${current}`);
}

/** Lists what's on a disk, such as "`term: 2` and entries 1 to 3, ending with `get x` (term 2)". */
export function diskText({ log, keys }: DiskContents): string {
  // Numbered keys may be many, so the others come first, and then the latest.
  const isNumbered = ([key]: [string, unknown]): boolean => /\d$/.test(key);
  const ordered = [...[...keys].filter((pair) => !isNumbered(pair)), ...[...keys].filter(isNumbered).reverse()];
  const values = firstFew(ordered.map(([key, value]) => code(`${key}: ${compactValue(value)}`)));

  const entries = [...(log ?? [])].map(([index, { value }]) => ({ index, value }));
  const last = entries.at(-1);
  if (last === undefined) {
    return values.length === 0 ? 'nothing' : joinWithAnd([...values, ...(log === null ? [] : ['no entries'])]);
  }

  return joinWithAnd([
    ...values,
    `${indexesText(entries)}, ${entries.length > 1 ? 'ending with ' : ''}${entryText(last.value)}`,
  ]);
}

export const diskNote = ({ disk }: Moment): string => `Its disk holds ${diskText(disk)}.`;
export const earlierDiskNote = ({ diskBefore }: Moment): string =>
  `Before this, its disk held ${diskText(diskBefore)}.`;
export const appliedText = (index: number): string =>
  index === 0 ? 'applied nothing' : `applied through entry ${index}`;
