/** Lists the script lines and clicks of a scenario's text, each with the edit that turns it off or on. */
import { isMap, isNode, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml';
import { indentOfKeys } from './header.ts';
import { actorKey } from './modifiers.ts';
import { alignWhitespace } from './whitespace.ts';
import { parseDraft } from './yaml-text.ts';

export interface ScriptStep {
  readonly section: 'script' | 'clicks';
  readonly index: number;
  /** Verb or client with its value, such as `kill: leader`. */
  readonly text: string;
  readonly isOn: boolean;
  /** Offset of the step in the text. */
  readonly from: number;
  /** Offsets of all its lines, with modifiers such as `for`. */
  readonly span: readonly [from: number, to: number];
  /** Edit that turns the step off or on; null if the text does not allow it. */
  readonly toggle: TextEdit | null;
}

export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Lists the steps that can be recognized. The text may have syntax errors. */
export function listScriptSteps(draft: string): ScriptStep[] {
  const text = alignWhitespace(draft);
  const document = parseDraft(text);
  return (['script', 'clicks'] as const).flatMap((section) => {
    const list = document.getIn([section], true);
    if (!isSeq(list)) return [];
    return list.items.flatMap((item, index) => {
      const step = isMap(item) ? stepOf(text, item) : null;
      return step === null ? [] : [{ ...step, section, index }];
    });
  });
}

/** Returns the edit that adds a script line after the one at the offset, or at the end of the script. `alice` stands for the first client. */
export function insertLineEdit(draft: string, offset: number, line: string): TextEdit {
  const text = alignWhitespace(draft);
  const document = parseDraft(text);
  const client = [document.getIn(['clients', 0, 'name']), document.getIn(['clients', 0])].find((name) => typeof name === 'string');
  const own = line.replace(/^alice:/, () => `${client ?? 'alice'}:`);
  const lineEnd = (at: number): number => `${text}\n`.indexOf('\n', text.slice(0, at).trimEnd().length);
  const at = (from: number, insert: string): TextEdit => ({ from, to: from, insert });
  const script = document.get('script', true);
  const ranges = isSeq(script) ? script.items.flatMap((item) => (isNode(item) && item.range ? [item.range] : [])) : [];
  const [start, end] =
    ranges.find(([from, to]) => offset >= text.lastIndexOf('\n', from) + 1 && offset <= lineEnd(to)) ?? ranges.at(-1) ?? [];
  if (start === undefined || end === undefined) return firstLineEdit(text, document.contents, own);
  if (isSeq(script) && script.flow === true) return at(end, `, { ${own} }`);
  const [indent = ''] = /^ */.exec(text.slice(text.lastIndexOf('\n', start) + 1)) ?? [];
  return at(lineEnd(end), `\n${indent}- ${own}`);
}

/** Returns the edit that gives a missing or empty script its first line. */
function firstLineEdit(text: string, root: unknown, line: string): TextEdit {
  const script = isMap(root) ? root.items.find((pair) => keyOf(pair) === 'script') : undefined;
  if (isMap(root) && root.flow === true) {
    const entry = `script: [{ ${line} }]`;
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

  // Only the key and an empty list are replaced, so that no text of the user's is lost, and a comment keeps the space before it.
  const [from, to] = rangeOf(script);
  const [empty = ''] = /^[^:]*:?(?:\s*\[\s*\])?/.exec(text.slice(from, to)) ?? [];
  return { from, to: from + empty.length, insert: entry };
}

function stepOf(text: string, map: YAMLMap): Omit<ScriptStep, 'section' | 'index'> | null {
  const pairs = map.items;
  const actor = actorKey(pairs.map(keyOf));
  const own = pairs.find((pair) => keyOf(pair) === actor);
  const [from, to] = own === undefined ? [-1, -1] : rangeOf(own);
  if (own === undefined || from === -1) return null;
  const off = pairs.find((pair) => keyOf(pair) === 'off');
  const isOn = off === undefined || !isScalar(off.value) || off.value.value !== 'true';
  return {
    text: text.slice(from, to).replace(/\s+/g, ' ').trim(),
    isOn,
    from,
    span: [map.range?.[0] ?? from, text.slice(0, map.range?.[1] ?? to).trimEnd().length],
    toggle: isOn ? disableStepEdit(text, map, off) : enableStepEdit(text, map, off),
  };
}

function keyOf({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : '';
}

/** Offsets from the key to the end of its value; -1 if the parser gives no position. */
function rangeOf({ key, value }: Pair): readonly [number, number] {
  if (!isScalar(key) || key.range === undefined || key.range === null) return [-1, -1];
  const end = (isScalar(value) || isMap(value) || isSeq(value)) && value.range ? value.range[1] : key.range[1];
  return [key.range[0], Math.max(end, key.range[1])];
}

function disableStepEdit(text: string, map: YAMLMap, off: Pair | undefined): TextEdit | null {
  if (off !== undefined) {
    const [from, to] = rangeOf(off);
    return from === -1 ? null : { from, to, insert: 'off: true' };
  }
  const first = map.items[0];
  const last = map.items.at(-1);
  if (first === undefined || last === undefined) return null;
  const [start] = rangeOf(first);
  const [, end] = rangeOf(last);
  if (start === -1) return null;
  if (map.flow === true) return { from: end, to: end, insert: ', off: true' };
  const column = start - (text.lastIndexOf('\n', start - 1) + 1);
  // Inserts after the end of the line, because a comment may follow the last value.
  const at = text.slice(0, end).trimEnd().length;
  const lineEnd = text.indexOf('\n', at) === -1 ? text.length : text.indexOf('\n', at);
  return { from: lineEnd, to: lineEnd, insert: `\n${' '.repeat(column)}off: true` };
}

/** Removes the key `off` with its separator. */
function enableStepEdit(text: string, map: YAMLMap, off: Pair | undefined): TextEdit | null {
  if (off === undefined) return null;
  const index = map.items.indexOf(off);
  const [from, to] = rangeOf(off);
  const next = map.items[index + 1];
  const before = map.items[index - 1];
  if (from === -1) return null;
  if (before === undefined) return next === undefined ? null : { from, to: rangeOf(next)[0], insert: '' };
  if (map.flow === true) return { from: rangeOf(before)[1], to, insert: '' };
  const lineStart = text.lastIndexOf('\n', from - 1);
  const lineEnd = text.indexOf('\n', to);
  return { from: lineStart, to: lineEnd === -1 ? text.length : lineEnd, insert: '' };
}
