/** Adds script lines to a scenario's text, and keeps its comments and layout. A line is given as YAML, without its dash. */

import { isMap, isNode, isSeq, type YAMLSeq } from 'yaml';
import { formatFlowYaml } from './click.ts';
import { withValue } from './edit-yaml.ts';
import { indentOfKeys } from './header.ts';
import { keyOf, rangeOf, type TextEdit } from './steps.ts';
import { alignWhitespace } from './whitespace.ts';
import { parseDraft, readPlainOrNull, valueAt, type YamlPath } from './yaml-text.ts';

/** `path` leads to an existing line, such as `['script', 2]`. */
type PlacedLine = { readonly text: string } & (
  | { readonly position: 'before' | 'after'; readonly path: YamlPath }
  | { readonly position: 'end' }
);

/**
 * Returns the edit that adds a script line after the one at the offset, or at the end of the script. `alice` stands for
 * the first client.
 */
export function insertLineEdit(draft: string, offset: number, line: string): TextEdit {
  const text = alignWhitespace(draft);
  const document = parseDraft(text);
  const client = [document.getIn(['clients', 0, 'name']), document.getIn(['clients', 0])].find(
    (name) => typeof name === 'string',
  );
  const own = line.replace(/^alice:/, () => `${client ?? 'alice'}:`);

  const script = document.get('script', true);
  const ranges = isSeq(script) ? listItemRanges(script) : [];
  const index = ranges.findIndex(
    ([from, to]) => offset >= text.lastIndexOf('\n', from) + 1 && offset <= lineEnd(text, to),
  );
  return placeLine(
    text,
    index === -1 ? { text: own, position: 'end' } : { text: own, position: 'after', path: ['script', index] },
  );
}

/** Lines for one place keep their order. */
export function insertLines(draft: string, lines: readonly PlacedLine[]): string {
  const listed = lines.reduce((text, line) => ('path' in line ? withListAt(text, line.path) : text), draft);
  const edits = lines.map((line) => placeLine(alignWhitespace(listed), line)).toSorted((a, b) => a.from - b.from);
  return edits.reduceRight((text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to), listed);
}

/** The `do` of a `repeat` may be a single line, which has to become a list first. */
function withListAt(text: string, path: YamlPath): string {
  const value = valueAt(readPlainOrNull(text), path);
  if (typeof path.at(-1) === 'number' || Array.isArray(value)) return text;
  return withValue(text, path, [value]) ?? text;
}

function placeLine(text: string, line: PlacedLine): TextEdit {
  const document = parseDraft(text);
  const path = 'path' in line ? line.path : ['script'];
  const last = path.at(-1);
  const list = document.getIn(typeof last === 'number' ? path.slice(0, -1) : path, true);

  if (isSeq(list) && list.items.length > 0) {
    const index = typeof last === 'number' ? last : list.items.length - 1;
    return itemEdit(text, list, line.position === 'before' ? index : index + 1, line.text);
  }

  // A list that's shared through an alias can't be changed, so the line goes beside the `repeat` that uses it.
  if ('path' in line && path.length > 2) return placeLine(text, { ...line, path: path.slice(0, 2) });
  return firstLineEdit(text, document.contents, line.text);
}

/** Returns the edit that makes the line the list's item number `index`. */
function itemEdit(text: string, list: YAMLSeq, index: number, line: string): TextEdit {
  const at = (from: number, insert: string): TextEdit => ({ from, to: from, insert });
  const start = list.range?.[0] ?? 0;
  const previousEnd = listItemRanges(list)[index - 1]?.[1];
  if (list.flow === true) {
    return previousEnd === undefined
      ? at(start + 1, `${toFlowItem(line)}, `)
      : at(previousEnd, `, ${toFlowItem(line)}`);
  }

  const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) - 1);
  return previousEnd === undefined
    ? at(start, `- ${line}\n${indent}`)
    : at(lineEnd(text, previousEnd), `\n${indent}- ${line}`);
}

function listItemRanges({ items }: YAMLSeq): (readonly [from: number, to: number, ...rest: number[]])[] {
  return items.flatMap((item) => (isNode(item) && item.range ? [item.range] : []));
}

/** The end of the last line that has text before the offset. */
function lineEnd(text: string, offset: number): number {
  return `${text}\n`.indexOf('\n', text.slice(0, offset).trimEnd().length);
}

/** A comma in the line would end the item, so it needs quotes there. */
function toFlowItem(line: string): string {
  return formatFlowYaml(readPlainOrNull(line));
}

/** Returns the edit that gives a missing or empty script its first line. */
function firstLineEdit(text: string, root: unknown, line: string): TextEdit {
  const script = isMap(root) ? root.items.find((pair) => keyOf(pair) === 'script') : undefined;
  if (isMap(root) && root.flow === true) {
    const entry = `script: [${toFlowItem(line)}]`;
    const start = (root.range?.[0] ?? 0) + 1;
    const [from, to] = script === undefined ? [start, start] : rangeOf(script);
    return { from, to, insert: script === undefined ? ` ${entry},` : entry };
  }

  const indent = indentOfKeys(text);
  const entry = `script:\n${indent}  - ${line}`;
  if (script === undefined) {
    const end = text.trimEnd().length;
    return { from: end, to: end, insert: `\n${indent}${entry}` };
  }

  // Only the key and an empty value are replaced, so that no text of the user's is lost, and a comment keeps the space
  // before it.
  const [from, to] = rangeOf(script);
  const [empty = ''] = /^[^:]*:?(?:\s*(?:\[\s*\]|(?:null|Null|NULL|~)$))?/.exec(text.slice(from, to)) ?? [];
  return { from, to: from + empty.length, insert: entry };
}
