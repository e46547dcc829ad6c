// Runs the scripts that the manual shows without a whole scenario. package.slow.test.ts runs the whole ones.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';
import { blocksOf, PAGES } from './blocks.ts';

const problemsOf = ({ warnings, expectations, violation }: RunResult) => [
  ...warnings,
  ...expectations.filter(({ ok }) => !ok),
  ...(violation === null ? [] : [violation]),
];

const FRAGMENTS = PAGES.flatMap((page) =>
  blocksOf(page)
    .filter(({ language, file, code }) => language === 'yaml' && file === null && /^(script|clicks):/m.test(code))
    .map(({ code }, i) => ({ page, number: i + 1, code })),
);

test.for(FRAGMENTS)('fragment $number of $page runs without a warning', ({ page, code }) => {
  const missing = ['name: fragment', 'clients: [alice]'].filter(
    (line) => !new RegExp(`^${line.split(' ')[0]}`, 'm').test(code),
  );
  expect(problemsOf(runToEnd(openRun(parseScenario([...missing, code].join('\n'), page))))).toEqual([]);
});

test("each row of the guide's table of faults runs without a warning", () => {
  const rows = readFileSync('docs/scenarios.md', 'utf8').match(/^\|.*`.*/gm) ?? [];
  expect(rows.length).toBeGreaterThan(5);
  for (const row of rows) {
    const lines = [...row.matchAll(/`(.*?)`/g)].flatMap(([, line = '']) => [line, 'wait: 1s']);
    expect(
      problemsOf(runText('clients: [alice]', ['until: all serving', 'alice: create -e /active', ...lines]).result),
      row,
    ).toEqual([]);
  }
});

test('the script for a real application works on a simulated client', () => {
  const lines = blocksOf('docs/reference/clients.md')
    .find(({ file }) => file === 'split-brain.yaml')!
    .code.match(/(?<=^- ).*/gm)!;
  expect(
    problemsOf(runText('clients: [{ name: w, servers: s1 }]', ['until: w is connected', ...lines]).result),
  ).toEqual([]);
});
