/**
 * The lines of an experiment as its author wrote them: with their variables, and before `repeat` and groups are
 * unrolled.
 */

import { formatInlineValue } from '../scenario/inline-value.ts';
import { actorKey } from '../scenario/modifiers.ts';
import { isRecord, valueAt, type YamlPath } from '../scenario/yaml-text.ts';

export interface WrittenLine {
  /** The same in every setting, unlike a line's number or text. */
  readonly key: string;
  readonly section: 'script' | 'events' | 'expect';
  readonly text: string;
  /** Its verb, client, or group; '' under `expect`. */
  readonly actor: string;
  /** Number of `repeat` lines around it. */
  readonly depth: number;
}

export function keyOfPath(path: YamlPath): string {
  return path.join('.');
}

export function keyOfWatchEvents(lineKey: string): string {
  return `${lineKey}.events`;
}

export function listWrittenLines(plain: unknown): WrittenLine[] {
  const expectations = pathsUnder(plain, ['expect']).map((path): WrittenLine => {
    const text = formatInlineValue(valueAt(plain, path)).replace(/^\{ (.*) \}$/, '$1');
    return { key: keyOfPath(path), section: 'expect', text, actor: '', depth: 0 };
  });
  return [...listScriptLines(plain, ['script'], 0), ...expectations];
}

function listScriptLines(plain: unknown, at: YamlPath, depth: number): WrittenLine[] {
  return pathsUnder(plain, at).flatMap((path) => {
    const line = valueAt(plain, path);
    const actor = isRecord(line) ? actorKey(Object.keys(line)) : undefined;
    const text =
      actor === undefined ? formatInlineValue(line) : `${actor}: ${formatInlineValue(valueAt(line, [actor]))}`;
    return [
      { key: keyOfPath(path), section: 'script', text, actor: actor ?? '', depth },
      ...listScriptLines(plain, [...path, 'do'], depth + 1),
    ];
  });
}

/** A `repeat` of one line needs no list. */
function pathsUnder(plain: unknown, at: YamlPath): YamlPath[] {
  const value = valueAt(plain, at);
  if (Array.isArray(value)) return value.map((_, i) => [...at, i]);
  return isRecord(value) ? [at] : [];
}
