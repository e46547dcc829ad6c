/**
 * Shortens a client's history. An application polls the same znodes or reconnects for hours, so repeats are counted
 * instead of listed.
 */

import { CLIENT_HISTORY_TEXT as WORDS } from '../../text/client-history.ts';
import type { NarrationLine } from './history.ts';

/** Maximum number of similar calls listed between two other lines of the history. */
const SIMILAR_CALLS_MAX = 3;

/** Lists the first of each kind of repeat. One line of kind `more`, at the time of the last, counts the rest. */
export function condenseHistory(lines: readonly NarrationLine[]): readonly NarrationLine[] {
  return foldCallsAndAttempts(foldReconnects(lines));
}

/** Folds consecutive connections in which the same things happen, and which are lost for the same reason. */
function foldReconnects(lines: readonly NarrationLine[]): readonly NarrationLine[] {
  const groups: { readonly key: string; readonly cycles: NarrationLine[][] }[] = [];
  let start = 0;
  for (const [i, { kind }] of lines.entries()) {
    if (kind !== 'loss' && i < lines.length - 1) continue;
    const cycle = lines.slice(start, i + 1);
    const key = [...new Set(cycle.map(groupKeyOf))].join('\n');
    const last = groups.at(-1);
    if (last?.key === key) last.cycles.push(cycle);
    else groups.push({ key, cycles: [cycle] });
    start = i + 1;
  }
  return groups.flatMap(({ cycles }) => {
    const [first = [], ...rest] = cycles;
    const last = rest.at(-1)?.at(-1);
    return last === undefined || rest.length === 1
      ? cycles.flat()
      : [...first, countLine(last, WORDS.losesAgain(rest.length))];
  });
}

/** Lists each reason for a failed attempt once, and the first few calls of each kind. */
function foldCallsAndAttempts(lines: readonly NarrationLine[]): readonly NarrationLine[] {
  const shown: NarrationLine[][] = [];
  let start = 0;
  for (const [i, line] of lines.entries()) {
    if (line.kind === 'call' || line.kind === 'attempt') continue;
    shown.push(foldGroup(lines.slice(start, i)), [line]);
    start = i + 1;
  }

  return [...shown, foldGroup(lines.slice(start))].flat();
}

function foldGroup(lines: readonly NarrationLine[]): NarrationLine[] {
  const kinds = Map.groupBy(lines, groupKeyOf);
  const attempts = lines.filter(({ kind }) => kind === 'attempt');
  const reasons = new Set(attempts.map(groupKeyOf)).size;

  return lines.flatMap((line) => {
    const key = groupKeyOf(line);
    const similar = kinds.get(key) ?? [];
    if (line.kind === 'call') {
      if (similar.slice(0, SIMILAR_CALLS_MAX).includes(line)) return [line];
      return line === similar.at(-1) ? [countLine(line, WORDS.again(key, similar.length - SIMILAR_CALLS_MAX))] : [];
    }

    const repeats = line === attempts.at(-1) ? attempts.length - reasons : 0;
    return [
      ...(line === similar[0] ? [line] : []),
      ...(repeats > 0 ? [countLine(line, WORDS.failsAgain(repeats, reasons))] : []),
    ];
  });
}

function countLine({ event, at }: NarrationLine, text: string): NarrationLine {
  return { event, at, kind: 'more', text, reasons: [] };
}

/**
 * Returns what similar lines have in common. For a call, that's its command, its error, and its path without a final
 * number.
 */
function groupKeyOf({ kind, text }: NarrationLine): string {
  if (kind !== 'call') return kind === 'connect' ? kind : text;
  const [command = '', ...rest] = text.split(' ');
  const path =
    rest
      .find((word) => word.startsWith('/'))
      ?.replace(/:$/, '')
      .replace(/\d+$/, '*') ?? '';

  const [, error] = / → ([A-Z]+|no reply)(?: \([^()]*\))*$/.exec(text) ?? [];
  return `${command} ${path}`.trim() + (error === undefined ? '' : ` → ${error}`);
}
