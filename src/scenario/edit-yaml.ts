/** Changes one value in a user's YAML file, and keeps their comments and layout where it can. */

import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { normalizeWhitespace } from './whitespace.ts';
import { isSameValue, parseDraft, readPlainOrNull, valueAt, type YamlPath } from './yaml-text.ts';

interface Span {
  readonly from: number;
  readonly to: number;
  readonly indent: string;
}

/** An item of a list, with the comments above it. */
const ITEM = /(?:^(?:#.*)?\n)*^-.*\n(?:^ .*\n)*|[^]+/gm;
const COMMENT = /(?<=^|\s)#.*\n/g;

/** Returns a list as it's written, or '' if there's none at that path. */
export function readListText(text: string, path: YamlPath): string {
  const source = normalizeWhitespace(text);
  const list = locateList(source, path);
  return list === null ? '' : list.indent + source.slice(list.from, list.to);
}

/**
 * `before` is a reformatted copy of the list at `path`, and `after` is that copy with an edit. Returns null if it's no
 * longer a list.
 */
export function withEditedList(text: string, path: YamlPath, before: string, after: string): string | null {
  if (before === after) return text;
  const isEmpty = after.replaceAll(COMMENT, '').trim() === '';
  const wanted = isEmpty ? [] : readPlainOrNull(after);
  if (!Array.isArray(wanted)) return null;

  const source = normalizeWhitespace(text);
  const list = locateList(source, path);
  if (list === null) return withValue(source, path, wanted);

  const items = mergeItems(splitItems(readListText(source, path)), splitItems(before), splitItems(after));
  const lines = items
    .join('')
    .trimEnd()
    .replaceAll(/\n(?=.)/g, `\n${list.indent}`);

  const spliced = source.slice(0, list.from) + lines + source.slice(list.to);

  // A list in brackets, for example, can't be changed line by line.
  return isSameValue(valueAt(readPlainOrNull(spliced), path), wanted) ? spliced : withValue(source, path, wanted);
}

/** Sets or removes a value. Returns null if the text is invalid, or if an alias shares the value with another key. */
export function withValue(text: string, path: YamlPath, value: unknown): string | null {
  const plain = readPlainOrNull(text);
  if (isSameValue(valueAt(plain, path), value)) return text;
  if (plain === null) return null;

  const source = normalizeWhitespace(text);
  const reformatted = reformatWithValue(source, path, value);
  if (reformatted === null) return null;

  // A map in braces, for example, can't be changed line by line.
  const spliced = copyEntry(reformatted, source, path);
  return spliced !== null && isSameValue(readPlainOrNull(spliced), readPlainOrNull(reformatted))
    ? spliced
    : reformatted;
}

/** Gives `target` the lines that `origin` has for one key. */
function copyEntry(origin: string, target: string, path: YamlPath): string | null {
  const text = target.endsWith('\n') ? target : `${target}\n`;
  const [copied, replaced] = [locateEntry(origin, path), locateEntry(text, path)];
  if (copied === null || replaced === null) return null;

  const lines = origin
    .slice(copied.from, copied.to)
    .replaceAll(new RegExp(`^${copied.indent}(?=.)`, 'gm'), replaced.indent);
  return text.slice(0, replaced.from) + lines + text.slice(replaced.to);
}

/** Finds the whole lines of a key and its value. A missing key gets an empty span at the end of its map. */
function locateEntry(text: string, path: YamlPath): Span | null {
  const map = parseDraft(text).getIn(path.slice(0, -1));
  if (!isMap(map)) return null;

  const entry = map.items.find(({ key }) => isScalar(key) && key.value === path.at(-1));
  const { key, value } = entry ?? map.items.at(-1) ?? {};
  if (!isNode(key) || !isNode(value) || !key.range || !value.range) return null;

  const from = text.lastIndexOf('\n', key.range[0]) + 1;
  const to = text.indexOf('\n', text.slice(0, value.range[1]).trimEnd().length) + 1;
  return { from: entry === undefined ? to : from, to, indent: ' '.repeat(key.range[0] - from) };
}

function reformatWithValue(source: string, path: YamlPath, value: unknown): string | null {
  const document = parseDraft(source);
  if (!isMap(document.getIn(path.slice(0, -1)))) return null;
  if (value === undefined) document.deleteIn(path);
  else document.setIn(path, value);

  try {
    return document.toString({ lineWidth: 0, flowCollectionPadding: false });
  } catch {
    return null; // The old value had the alias's anchor.
  }
}

/** An untouched item stays as the user wrote it, and a changed one keeps its comments. */
function mergeItems(own: readonly string[], before: readonly string[], after: readonly string[]): string[] {
  const unused: (string | null)[] = [...before];
  const kept = after.map((item) => {
    const index = unused.indexOf(item);
    if (index !== -1) unused[index] = null;
    return own[index];
  });

  return after.map((item, i) => {
    const comments = unused[i] === null ? [] : (own[i]?.match(COMMENT) ?? []);
    return kept[i] ?? comments.join('') + item;
  });
}

function splitItems(list: string): string[] {
  const depth = /^ *(?=-)/m.exec(list)?.[0].length ?? 0;
  const unindented = list.trimEnd().replaceAll(new RegExp(`^ {0,${depth}}`, 'gm'), '');
  return `${unindented}\n`.match(ITEM) ?? [];
}

function locateList(text: string, path: YamlPath): Span | null {
  const node = parseDraft(text).getIn(path);
  if (!isSeq(node) || !node.range) return null;

  const [from, end] = node.range;
  const column = from - text.lastIndexOf('\n', from) - 1;
  return { from, to: text.slice(0, end).trimEnd().length, indent: ' '.repeat(column) };
}
