/** Lists the script lines and clicks of a scenario's text, each with the edit that turns it off or on. */

import { isMap, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml';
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

export function keyOf({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : '';
}

/** Offsets from the key to the end of its value; -1 if the parser gives no position. */
export function rangeOf({ key, value }: Pair): readonly [number, number] {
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
