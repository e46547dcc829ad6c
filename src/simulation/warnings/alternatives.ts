/** Warns about a list after an operation's `expect` that passed, but checks less than it seems to. */

import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { adviseOnExpectedResult, RESULT_NAMES, statFieldIn } from '../../scenario/result-match.ts';
import type { ExpectationResult } from '../outcome.ts';
import { isTypo } from './typos.ts';
import type { RunWarning } from './warning.ts';

type OperationLine = Extract<ScriptLine, { readonly verb: 'operation' }>;

const ANY_ONE = 'a list after "expect" allows any one of its items';

export function alternativeWarnings({ lines }: Scenario, decided: readonly ExpectationResult[]): RunWarning[] {
  const passed = new Set(decided.flatMap(({ ok, place }) => (ok ? place : [])));

  return lines.flatMap((line) => {
    const { expect = [], place } = line;
    if (line.verb !== 'operation' || expect.length < 2 || !passed.has(place)) return [];

    // Such an item has a warning of its own.
    if (expect.some((item) => adviseOnExpectedResult(item) !== null)) return [];

    const text = describeMisspelledItem(line) ?? describeSplitResult(line);
    return text === null ? [] : { kind: 'misread', text, place };
  });
}

function describeMisspelledItem({ expect = [], operation }: OperationLine): string | null {
  const createdPath = operation.op.startsWith('create') && 'path' in operation ? [operation.path] : [];
  const possible = [...RESULT_NAMES, ...createdPath];

  for (const item of expect.filter((each) => !possible.includes(each))) {
    const meant = possible.find((each) => isTypo(item, each));
    if (meant !== undefined) return `"${item}" was compared with the result as plain text. Did you mean ${meant}?`;
  }
  return null;
}

function describeSplitResult({ expect = [] }: OperationLine): string | null {
  const details = expect.filter((item) => !RESULT_NAMES.includes(item));
  if (details.length > 0 && expect.includes('ok')) {
    return `${ANY_ONE}, and "ok" allows every success, so "${details[0]}" checks nothing`;
  }

  if (new Set(details.map(statFieldIn)).size > 1) {
    return `${ANY_ONE}, so only one of them had to hold. To check each, give it its own line`;
  }

  return null;
}
