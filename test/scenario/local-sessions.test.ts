// Local sessions, which only their own server knows: their permitted operations, and what upgrades them to global
// sessions.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

interface Options {
  readonly home: string;
  readonly upgrades?: boolean;
  readonly expect?: readonly string[];
}

/** Runs a script with alice's session on the server `home`. With seed 1, s3 leads. */
function run(
  script: readonly string[],
  { home, upgrades = false, expect: ends = ['same tree on all'] }: Options,
): RunResult {
  const listed = (lines: readonly string[]): string => lines.map((line) => `  - ${line}\n`).join('');
  const text = [
    'name: local sessions',
    `ensemble: { localSessionsEnabled: true, localSessionsUpgradingEnabled: ${upgrades}, fourLetterWhitelist: '*' }`,
    `clients: [{ name: alice, servers: [${home}], timeout: 6s, start: none }]`,
    'script:',
    listed(['until: all serving', 'start: alice', 'until: alice is connected', ...script]),
    'expect:',
    listed(ends),
  ].join('\n');
  return runToEnd(openRun(parseScenario(text, 'local-sessions.yaml'), { seed: '1', guard: true }));
}

function faultsOf({ expectations, properties }: RunResult): string[] {
  const missed = expectations.filter(({ ok }) => !ok).map(({ text, found }) => `${text}: ${found}`);
  return [...missed, ...properties.filter(({ status }) => status === 'violated').map(({ id }) => id)];
}

const gives = (line: string, expected: string): string => `${line}\n    expect: ${expected}`;

for (const home of ['s1', 's3']) {
  test(`a local session on ${home} can write but cannot create an ephemeral znode without an upgrade [SESS-29] [SESS-30] [ERR-27]`, () => {
    const script = [
      gives('alice: create /a 1', '/a'),
      gives('alice: create -e /b 1', 'EPHEMERALONLOCALSESSION'),
      gives('alice: create -s -e /b 1', 'EPHEMERALONLOCALSESSION'),
      gives('alice: set /a 2', 'ok'),
      gives('alice: get /a', '2'),
      gives('alice: close', 'ok'),
    ];
    const ends = [
      'same tree on all',
      '{ trace: { note: session-opened }, times: 0 }',
      '{ trace: { note: local-session, what: closed }, times: 1 }',
    ];
    expect(faultsOf(run(script, { home, expect: ends }))).toEqual([]);
  });

  test(`an ephemeral znode upgrades a local session on ${home} once and is deleted when it ends [SESS-31] [CFG-11]`, () => {
    const script = [
      gives('alice: create -e /a 1', '/a'),
      gives('alice: create -e /b 1', '/b'),
      'wait: 9s', // Longer than the session timeout, so pings must reach the leader.
      gives('alice: get /b', '1'),
      'kill: alice',
      'wait: 12s',
    ];
    const ends = [
      '{ trace: { note: local-session, what: upgraded }, times: 1 }',
      '{ trace: { note: session-opened, at: s2 }, times: 1 }',
      '{ trace: { note: session-closed, at: s2 }, times: 1 }',
      'same tree on all',
    ];
    expect(faultsOf(run(script, { home, upgrades: true, expect: ends }))).toEqual([]);
  });

  test(`${home} expires its own local sessions without committing a transaction`, () => {
    const script = ['wait: 9s', gives('alice: ls /', 'zookeeper'), 'kill: alice', 'wait: 12s'];
    const ends = [
      `{ trace: { note: local-session, what: expired, at: ${home} }, times: 1 }`,
      `{ trace: { note: local-session, what: closed, at: ${home} }, times: 1 }`,
      '{ trace: { note: committed }, times: 0 }',
    ];
    expect(faultsOf(run(script, { home, expect: ends }))).toEqual([]);
  });
}
