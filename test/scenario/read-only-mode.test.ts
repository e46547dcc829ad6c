// Read-only mode: a server without a leader answers reads of clients that permit this.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

interface Options {
  readonly settings?: string;
  readonly preset?: string;
  readonly expect?: readonly string[];
}

const gives = (line: string, expected: string): string => `${line}\n    expect: ${expected}`;

/**
 * Runs a script in which s1 is cut off from the other servers. rita and walt can reach only s1, unless `servers` lists
 * more.
 */
function run(
  script: readonly string[],
  servers: string,
  { settings = '', preset = 'fixed', expect: ends = [] }: Options = {},
): RunResult {
  const listed = (lines: readonly string[]): string => lines.map((line) => `  - ${line}\n`).join('');
  const text = [
    'name: read-only mode',
    `preset: ${preset}`,
    `ensemble: { readOnlyModeEnabled: true${settings} }`,
    'clients:',
    '  - { name: alice, servers: [s3] }',
    `  - { name: rita, canBeReadOnly: true, servers: [${servers}], start: none }`,
    '  - { name: walt, servers: [s1], start: none }',
    'script:',
    listed([
      'until: all serving',
      gives('alice: create /a 1', '/a'),
      'until: same tree on all',
      'cut: s1 <> s2',
      'cut: s1 <> s3',
      'until: s1 is LOOKING\n    within: 20s',
      'wait: 3s',
      'start: [rita, walt]',
      ...script,
    ]),
    'expect:',
    listed(ends),
  ].join('\n');
  return runToEnd(
    openRun(parseScenario(ends.length === 0 ? text.replace('expect:\n', '') : text, 'read-only.yaml'), {
      seed: '1',
      guard: true,
    }),
  );
}

function faultsOf({ expectations, properties }: RunResult): string[] {
  const missed = expectations.filter(({ ok }) => !ok).map(({ text, found }) => `${text}: ${found}`);
  return [...missed, ...properties.filter(({ status }) => status === 'violated').map(({ id }) => id)];
}

test('a read-only server answers reads, returns NOTREADONLY otherwise, and rejects clients that are not read-only [SESS-36] [SESS-37] [PIPE-06] [ERR-26] [CFG-53]', () => {
  const script = [
    'until: rita is read-only\n    within: 5s',
    gives('rita: get /a', '1'),
    gives('rita: ls /', 'a, zookeeper'),
    gives('rita: create /b 1', 'NOTREADONLY'),
    gives('rita: sync /a', 'NOTREADONLY'),
    gives('rita: delete /a', 'NOTREADONLY'),
    gives('rita: close', 'ok'),
  ];
  const ends = ['{ trace: { note: client-state, at: walt, state: CONNECTED }, times: 0 }'];
  expect(faultsOf(run(script, 's1', { expect: ends }))).toEqual([]);
});

test('a read-only client finds a read-write server and starts a new session there [CLI-15] [CLI-16]', () => {
  const script = [
    'until: rita is read-only\n    within: 5s',
    'until: rita is connected to s2\n    within: 5s',
    gives('rita: set /a 2', 'ok'),
  ];
  const ends = [
    '{ trace: { note: client-state, at: rita, why: read-write-found }, times: 1 }',
    '{ trace: { note: client-session, at: rita, how: created }, times: 2 }',
  ];
  expect(faultsOf(run(script, 's1, s2', { expect: ends }))).toEqual([]);
});

test.for([
  ['3.8.0', '', 'not met'],
  ['3.8.0', ', localSessionsEnabled: true', 'met'],
  ['3.6.3', '', 'met'],
])('%s%s: the expectation of a read-only session is %s', ([preset = '', settings = '', outcome]) => {
  const missed = faultsOf(run(['until: rita is read-only\n    within: 5s'], 's1', { preset, settings }));
  expect(missed.length === 0 ? 'met' : 'not met').toBe(outcome);
});
