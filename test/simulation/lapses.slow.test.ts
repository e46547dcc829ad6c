// What a script says, but didn't happen, is no pass.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runVariant } from '../../src/search/sweep/variant.ts';
import { describeFailures } from '../../src/simulation/failure-text.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';

const textOf = (lines: string, head = ''): string => `${head}\nclients: [a]\nscript: [until: a is connected, ${lines}]`;

function failuresOf(text: string, options: RunOptions = {}): string {
  const run = openRun(parseScenario(text, 't.yaml'), options);
  return describeFailures(run, runToEnd(run)).join('\n');
}

const UNFIRED = 'hold: { type: TRUNC }';

test.for([
  [UNFIRED, 'never fired, because nothing matched it'],
  ['lose-reply: { path: /y }, a: create /x', 'never fired'],
  ['a: create /x/y', `NONODE, because /x doesn't exist. Add "a: create /x" before it`],
  ['a: set /x 1', "NONODE, because /x doesn't exist"],
  ['a: deleteall /x', "NONODE, because /x doesn't exist"],
  ['a: "multi { create /y; delete /x }"', "NONODE, because /x doesn't exist"],
  ['{ a: delete /x, async: true }', 'NONODE'],
] as const)('%s fails the run, unless lapses are excused', ([lines, found]) => {
  expect(failuresOf(textOf(lines))).toContain(found);
  expect(failuresOf(textOf(lines), { excusesLapses: true })).toBe('');
  expect(failuresOf(textOf(lines, 'traceHash: 0123456789abcdef'))).toBe('');
});

test.for([
  'hold: { type: TRUNC, optional: true }',
  'delay: { type: PROPOSAL, by: 1ms }, a: create /x',
  '{ a: set /x 1, expect: NONODE }',
  'a: get /x',
  'a: "multi { check -v 0 /x }"',
  'a: create /x, a: create /x',
  'a: create /x, a: delete /x, a: set /x 1, a: create /x/y',
  '{ pause: s1, for: 1ms }, a: set /x 1',
])('%s passes', (lines) => {
  expect(failuresOf(textOf(lines))).toBe('');
});

test("a sweep doesn't count a fault that its own change kept from firing", () => {
  const text = textOf('delay: { type: PROPOSAL, to: s1, write: /x, by: 1ms }, until: a is connected, a: create /x');
  const added = 'kill: s1, wait: 3s, ';
  const variant = runVariant(parseScenario(text, 't.yaml'), [{ offset: text.indexOf('delay'), added }], {});

  expect(failuresOf(text)).toBe('');
  expect(failuresOf(variant.text)).toContain('never fired');
  expect(variant).toMatchObject({ status: 'checked', failures: [] });
});

test('a fault that outlasts the limit of one hour fails the run, unless it has its own end', () => {
  const text = 'start: none\nscript: [{ cut: s1 > s2, for: 90min }]';

  expect(failuresOf(text)).toMatch(/cut: s1 > s2.*limit of one hour.*until: 3h/);
  expect(failuresOf(`${text}\nuntil: 2h`)).toBe('');
  expect(failuresOf(text.replace('90min', '59min'))).toBe('');
});

test('explain says why a fault never fired', async () => {
  const { err } = await zablab(['explain', '-'], { stdin: textOf(UNFIRED) });
  expect(err).toContain('never fired, because nothing matched it');
});

test('a run waits for a workload only while its client is up', () => {
  const workload = 'workload: { clients: a, do: get /, rate: 1/s, for: 20s }';
  const endOf = (lines: string): number => runToEnd(openRun(parseScenario(textOf(lines), 't.yaml'))).virtualUs;

  expect(failuresOf(textOf(`${workload.replace('20s', '2h')}, wait: 1s, kill: a`))).toBe('');
  expect(endOf(`${workload}, wait: 1s, kill: a, wait: 1s, start: a`)).toBeGreaterThan(20_000_000);
  expect(endOf(`${workload}, wait: 1s, { pause: a, for: 1s }`)).toBeGreaterThan(20_000_000);
});
