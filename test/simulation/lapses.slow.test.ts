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
  ['{ pause: s1, for: 1ms }, a: set /x 1', "NONODE, because /x doesn't exist"],
  ['workload: { clients: a, do: set /x $n, rate: 5/s, for: 1s }', "NONODE, because /x doesn't exist"],
  ['workload: { clients: a, as: w, do: create -s /q/i-, rate: 5/s, for: 1s }', "NONODE, because /q doesn't exist"],
  ['wait: 1s, disk: { server: s1, fail: fsync }', 'never fired, because the disk had no fsync to do'],
  ['{ disk: { server: s1, fail: delete }, for: 1s }, a: create /x', 'had no delete to do before it was cleared'],
  ['stall: { server: s1, thread: LearnerHandler }', 'there was no LearnerHandler while it lasted'],
  ['stall: { server: s1, thread: SendWorker, key: 9 }', 'there was no SendWorker with the key 9'],
  ['stall: { server: s2, thread: LearnerHandler, for: 1ms }, wait: 1s, kill: s3', 'there was no LearnerHandler'],
  ['drop: { type: REPLY }, wait: 5s', 'never fired'],
  ['hold: { type: OP }, wait: 5s', 'never fired'],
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
  'lose-request: a, { a: create /x, expect: CONNECTIONLOSS }, until: a is connected, a: set /x 1',
  'workload: { clients: a, do: [set /x$n 1, create /x$n], rate: 5/s, for: 1s }',
  'workload: { clients: a, do: get /x, rate: 5/s, for: 1s }',
  'disk: { server: s1, fail: fsync, times: 9 }, a: create /x',
  'disk: { server: s1, fail: truncate, optional: true }',
  'disk: { server: s1, full: true }',
  'stall: { server: s1, thread: SyncThread, for: 1ms }',
  'stall: { server: "s3, s1", thread: LearnerHandler, for: 1ms }',
  'stall: { server: s2, thread: LearnerHandler }, kill: s3',
  'stall: { server: s1, thread: LearnerHandler, optional: true }',
  'delay: { type: REPLY, op: ping, by: 1ms }, wait: 5s',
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

test('a counterexample of 0.17.0 still spends a fault on a ping', () => {
  const text = textOf('drop: { type: REPLY }, wait: 5s, { a: create /x, expect: ok }');

  expect(failuresOf(text)).toContain('no reply came');
  expect(failuresOf(`${text}\ntraceHash: 0123456789abcdef\ntraceVersion: 0.17.0`)).toBe('');
});

test.for([
  ['{ a: ls /, expect: [b, a] }', 'expect: "a, b"'],
  ['check: /x/ missing on all', '/x missing on all'],
  ['check: not /x//y exists on s1', 'not /x/y exists on s1'],
  ['chaos: { every: 2s }', 'add "wait: 20s"'],
  ['kill: leader, until: all serving', 'nothing starts a server after "kill: leader"'],
  ['{ pick: leader, as: old }, power-loss: old, until: all serving', 'would wait in vain'],
  ['stop: [s1, s2], start: s1, until: s2 serving', 'would wait in vain'],
] as const)('%s is refused', async ([lines, advice]) => {
  expect((await zablab(['run', '-'], { stdin: textOf(lines) })).err).toContain(advice);
});

test.for([
  ['chaos: { every: 2s }', 'until: 1s'],
  ['kill: leader, start: down, until: all serving', ''],
  ['{ kill: s1, for: 1s }, until: all serving', ''],
  ['kill: s1, until: all except s1 serving', ''],
  ['kill: a, until: all serving', ''],
  ['kill: s1, { until: all serving, measure: back, within: 1s }', ''],
  ['check: /x does not exist on all', ''],
] as const)('%s runs', async ([lines, head]) => {
  expect((await zablab(['run', '-', '--quiet'], { stdin: textOf(lines, head) })).code).toBe(0);
});

test('a full disk takes few events, and its server rejoins once it has space', () => {
  const lines =
    'disk: { server: s1, full: true }, a: create /x, wait: 20s, calm: all, { until: all serving, within: 1s }';
  const { ok, events } = runToEnd(openRun(parseScenario(textOf(lines), 't.yaml')));

  expect(ok).toBe(true);
  expect(events).toBeLessThan(6000);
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
