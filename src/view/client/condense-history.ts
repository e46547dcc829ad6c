/**
 * Shortens a client's history. An application polls the same znodes or reconnects for hours, so repeats are counted
 * instead of listed.
 */

import { CLIENT_HISTORY_TEXT as WORDS } from '../../text/client-history.ts';
import type { NarrationLine } from './history.ts';

/** Maximum number of similar calls listed between two other lines of the history. */
const SIMILAR_CALLS_MAX = 3;

/** Lists the first of each kind of repeat. One line of kind `more`, at the end of the group, counts the rest. */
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
  const shown: NarrationLine[] = [];
  const calls = new Map<string, number>();
  const reasons = new Set<string>();
  let attempts = 0;
  const endGroup = (last: NarrationLine | undefined): void => {
    if (last === undefined) return;
    for (const [key, times] of calls) {
      if (times > SIMILAR_CALLS_MAX) shown.push(countLine(last, WORDS.again(key, times - SIMILAR_CALLS_MAX)));
    }

    if (attempts > reasons.size) shown.push(countLine(last, WORDS.failsAgain(attempts - reasons.size, reasons.size)));
    calls.clear();
    reasons.clear();
    attempts = 0;
  };

  for (const [i, line] of lines.entries()) {
    const key = groupKeyOf(line);
    if (line.kind === 'call') {
      calls.set(key, (calls.get(key) ?? 0) + 1);
      if ((calls.get(key) ?? 0) > SIMILAR_CALLS_MAX) continue;
    } else if (line.kind === 'attempt') {
      attempts += 1;
      if (reasons.has(key)) continue;
      reasons.add(key);
    } else endGroup(lines[i - 1]);
    shown.push(line);
  }

  endGroup(lines.at(-1));
  return shown;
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
