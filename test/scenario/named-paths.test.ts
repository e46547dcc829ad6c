// A path's name works wherever a path does, or the error says what to write instead.

import { expect, test } from 'vitest';
import { parseLiveLine, readClicks } from '../../src/simulation/parse-line.ts';
import { runText } from '../support/run-text.ts';

const CREATE = '{ alice: create -s -e /job-, as: mine }';
const run = (...lines: string[]) => runText('clients: [alice]', ['until: all serving', ...lines]);
const failures = (...lines: string[]) =>
  run(...lines).result.expectations.flatMap(({ ok, found }) => (ok ? [] : found));

test("a fault's path can be a name", () => {
  const fault = 'lose-reply: { client: alice, path: $mine }';

  expect(
    failures(CREATE, fault, '{ alice: set / x, expect: ok }', '{ alice: set $mine x, expect: CONNECTIONLOSS }'),
  ).toEqual([]);
  expect(failures('{ alice: create /no/parent, as: mine, expect: NONODE }', fault)).toEqual([
    expect.stringContaining('$mine has no path'),
  ]);
  expect(() => run(fault)).toThrow('no earlier create has "as: mine"');
});

test("a line that's added to a run knows the names so far", () => {
  const { ensemble } = run(CREATE, '{ alice: create /no/parent, as: orphan }');

  expect(parseLiveLine(ensemble, 'alice: set $mine hi', 'test')).toMatchObject({ pathNames: ['mine'] });
  expect(() => parseLiveLine(ensemble, 'alice: set $orphan hi', 'test')).toThrow('$orphan has no path');
});

test('clicks use the names of the script and of earlier clicks, in a link and in a file', () => {
  const lines = ['alice: create -s /n-, as: next', 'alice: set $next $mine'];
  const script = ['until: all serving', CREATE, 'wait: 4s', '{ alice: get /n-0000000001, expect: /job-0000000000 }'];
  const entries = readClicks(lines.map((line, i) => ({ at: (i + 2) * 1_000_000, after: 0, line: `{ ${line} }` })));
  const clicks = lines.map((line, i) => `{ ${line}, at: ${i + 2}s }`).join();

  for (const { result } of [
    runText('clients: [alice]', script, { entries }),
    runText(`clients: [alice]\nclicks: [${clicks}]`, script),
  ]) {
    expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
  }
});

test.each([
  ['pause: $mine', 'pause: /job-*'],
  ['workload: { clients: alice, do: set $mine x }', "$mine works only in a client's operation"],
  ['kill: $old', 'kill: old'],
  ['check: leader is $old', '"leader is old"'],
  ['alice: reconnect', 'open: alice'],
  ['check: session of alice is alive', '"session of alice not expired"'],
])('"%s" is refused with what to write instead', (line, advice) => {
  expect(() => run(CREATE, '{ pick: leader, as: old }', line)).toThrow(advice);
});

test('the suggested pattern finds the owner', () => {
  expect(failures(CREATE, 'pause: /job-*', 'check: alice is paused')).toEqual([]);
});

test('a misspelled path that makes a condition pass gets a warning', () => {
  const warnings = (...lines: string[]) =>
    run('alice: create /config', ...lines).result.warnings.map(({ text }) => text);

  for (const condition of [
    'alice received no events for /confg',
    'not alice received NodeDeleted /confg',
    '/confg missing on all',
  ]) {
    expect(warnings(`check: ${condition}`)).toEqual([expect.stringContaining('Did you mean /config?')]);
  }
  expect(
    warnings('check: [alice received no events for /config, /config2 missing on all, /config/a missing on all]'),
  ).toEqual([]);
  expect(warnings('alice: stat -w /confg', 'check: alice received no events for /confg')).toEqual([]);
});
