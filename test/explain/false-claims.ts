// Checks what an answer claims about other runs, by editing the scenario's text and running it again.

import { faultEffectOf } from '../../src/actions/action-effect.ts';
import { notesOf } from '../../src/actions/note.ts';
import type { LineHistory } from '../../src/explain/line/explain-line.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { followLines } from '../../src/simulation/line-observer.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

export const resultsOf = (text: string, seed?: string) =>
  runToEnd(openRun(parseScenario(text, 't'), seed === undefined ? {} : { seed })).expectations;

/** Replaces a fault with a line that does nothing, so that the other lines keep their numbers and names. */
export function withoutLines(text: string, numbers: readonly number[]): string {
  const blank = (line: string): string =>
    line.replace(/^ {2}- \{ [\w-]+: (.*), as: (\w+) \}$/, '  - { pick: $1, as: $2 }');
  return text
    .split('\n')
    .map((line, i) => (!numbers.includes(i + 1) ? line : blank(line) === line ? '  - wait: 0s' : blank(line)))
    .join('\n');
}

function listFaultLines(text: string): number[] {
  const scenario = parseScenario(text, 't');
  const numbers: number[] = [];
  const follow = followLines(scenario.lines, (line, note) => {
    const isFault =
      note.type === 'acted' && (faultEffectOf(note.action) === 'fault' || note.action.type === 'disconnect-client');
    if (isFault) numbers.push(line.place.line);
  });

  runToEnd(openRun(scenario), ({ world }) => void (notesOf(world.record).length > 0 && follow(world.record)));
  return numbers;
}

/** Returns the claims that a rerun contradicts. */
export function listFalseClaims(text: string, { place, remarks }: LineHistory): string[] {
  if (remarks.some((each) => /keep their timing|same length/.test(each)) || /\b(repeat|chaos)\b/.test(text)) return [];

  const fails = (edited: string, seed?: string): boolean =>
    resultsOf(edited, seed).some((each) => !each.ok && each.place.line === place.line);
  return remarks.filter((remark) => {
    const named = [...remark.matchAll(/line (\d+) \(/g)].map(([, line]) => Number(line));
    if (/also fails without (any fault|line)|fails differently/.test(remark)) {
      const faults = remark.includes('any fault') ? listFaultLines(text).filter((line) => line !== place.line) : named;
      return !fails(withoutLines(text, faults), /with seed (\d+)/.exec(remark)?.[1]);
    }

    if (remark.includes(' together')) {
      return fails(withoutLines(text, named)) || named.some((line) => !fails(withoutLines(text, [line])));
    }

    if (remark.includes('passes without')) return named.some((line) => fails(withoutLines(text, [line])));
    if (!remark.includes('would have passed') || !text.split('\n')[place.line - 1]!.includes('within')) return false;
    return fails(text.replace(/within: \w+/, 'within: 5min'));
  });
}
