/** Adds lines to a script and leaves the rest of the user's text as it is, with its comments and layout. */

import { isMap, isNode, isSeq, type YAMLSeq } from 'yaml';
import type { SourceLocation } from '../../scenario/input-error.ts';
import { parseDraft } from '../../scenario/yaml-text.ts';

/** A place where lines can be added. */
export interface ScriptSlot {
  readonly offset: number;
  /** Where the item after the slot begins and ends. */
  readonly item: readonly [number, number];
  /** Spaces before each dash; null in a list with brackets. */
  readonly indent: string | null;
  readonly isRepeated: boolean;
}

const MARK = '# added by the sweep';

/** Returns the slot before each line, including those inside a `repeat`. */
export function listScriptSlots(text: string): ScriptSlot[] {
  const script = readScript(text);
  return script === null ? [] : slotsIn(text, script, false);
}

export function formatInsertion({ indent }: ScriptSlot, lines: readonly string[]): string {
  const inBraces = (line: string): string => (line.startsWith('{') ? line : `{ ${line} }`);
  return lines.map((line) => (indent === null ? ` ${inBraces(line)},` : `- ${line} ${MARK}\n${indent}`)).join('');
}

/** Returns the text to insert for a new last line; null without a script. */
export function planLastLine(text: string, line: string): { readonly offset: number; readonly added: string } | null {
  const last = listScriptSlots(text).findLast(({ isRepeated }) => !isRepeated);
  if (last === undefined) return null;

  const end = text.slice(0, last.item[1]).trimEnd().length;
  if (last.indent === null) return { offset: end, added: `, { ${line} }` };
  return { offset: end + text.slice(end).search(/\n|$/), added: `\n${last.indent}- ${line} ${MARK}` };
}

export function offsetAt(text: string, { line, column }: SourceLocation): number {
  return text.split('\n', Math.max(0, line - 1)).reduce((offset, each) => offset + each.length + 1, column - 1);
}

export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

function readScript(text: string): YAMLSeq | null {
  const script = parseDraft(text).get('script', true);
  return isSeq(script) ? script : null;
}

function slotsIn(text: string, { items, srcToken }: YAMLSeq, isRepeated: boolean): ScriptSlot[] {
  if (srcToken?.type !== 'block-seq' && srcToken?.type !== 'flow-collection') return [];
  const isBlock = srcToken.type === 'block-seq';
  const separators = srcToken.items.flatMap(({ start }) =>
    start.filter(({ type }) => type === 'seq-item-ind' || type === 'comma'),
  );
  const offsets = isBlock
    ? separators.map(({ offset }) => offset)
    : [srcToken, ...separators].map(({ offset }) => offset + 1);
  return items.flatMap((node, i) => {
    const offset = offsets[i];
    if (offset === undefined || !isNode(node) || !node.range) return [];

    const indent = isBlock ? text.slice(text.lastIndexOf('\n', offset) + 1, offset) : null;
    const body = isMap(node) && node.has('repeat') ? node.get('do', true) : null;
    const slot: ScriptSlot = { offset, item: [node.range[0], node.range[1]], indent, isRepeated };
    return [slot, ...(isSeq(body) ? slotsIn(text, body, true) : [])];
  });
}
