// A client with `registers` creates its ephemeral znode once in each session.

import { expect, test } from 'vitest';
import { isRegistrationCall } from '../../src/zookeeper/client/registration.ts';
import { runText } from '../support/run-text.ts';
import { sampleOf } from '../support/sample.ts';

const HEAD = 'clients: [{ name: a, timeout: 4s, registers: /app/online/$client }, b]';
const REGISTERED = ['until: /app/online/a exists on all', 'wait: 100ms'];
const IS_OWNED = 'check: owner of /app/online/a is a';

/** Runs a script that must pass, and lists the registration's requests and outcomes. */
function run(script: readonly string[], head = HEAD, seed = '1') {
  const { result, notes } = runText(head, script, { seed });
  expect([result.violation, ...result.expectations.filter(({ ok }) => !ok)]).toEqual([null]);

  const replies = notes
    .filter((note) => note.type === 'client-returned')
    .filter(({ call }) => isRegistrationCall(call));
  expect(new Set(replies.map(({ call }) => call)).size).toBe(replies.length);
  return {
    requests: replies.map(({ operation, error }) => `${operation.op} ${error}`),
    outcomes: notes.flatMap((note) => (note.type === 'client-registration' ? note.is : [])),
  };
}

test('it creates the znode and its parents, and sends nothing more, even after a failover', () => {
  const { requests, outcomes } = run([
    ...REGISTERED,
    'check: /app/online is persistent',
    'kill: leader',
    'wait: 6s',
    'b: ls /',
    IS_OWNED,
  ]);
  expect(requests).toEqual(['exists NONODE', 'create OK', 'exists NONODE', 'create OK', 'create OK']);
  expect(outcomes).toEqual(['registered']);
});

test('after a lost reply, it recognizes its own znode', () => {
  const lose = 'lose-reply: { client: a, op: create }';
  const { requests, outcomes } = run([...REGISTERED, 'a: close', lose, 'open: a', 'wait: 6s', IS_OWNED]);
  expect(requests.slice(-5)).toEqual([
    'create CONNECTIONLOSS',
    'exists OK',
    'exists OK',
    'create NODEEXISTS',
    'exists OK',
  ]);
  expect(outcomes).toEqual(['registered', 'registered']);
});

test('after a quick restart, it waits for the old session’s znode without polling', () => {
  const { requests, outcomes } = run([
    ...REGISTERED,
    'kill: a',
    'start: a',
    'wait: 1s',
    'disconnect: a',
    'wait: 7s',
    IS_OWNED,
  ]);
  expect(requests.slice(7)).toEqual([
    'create NODEEXISTS',
    'exists OK',
    'getData OK',
    'exists OK',
    'exists OK',
    'create OK',
  ]);
  expect(outcomes).toEqual(['registered', 'held', 'registered']);
});

test('it reports a refusal once, and tries again on its next connection', () => {
  const refuse = [...REGISTERED, 'b: setAcl /app/online world:anyone:ra', 'a: close', 'open: a', 'wait: 3s'];
  const { outcomes } = run([
    ...refuse,
    'b: setAcl /app/online world:anyone:cdrwa',
    'disconnect: a',
    'wait: 3s',
    IS_OWNED,
  ]);
  expect(outcomes).toEqual(['registered', 'failed', 'registered']);
});

test.for(sampleOf(['1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '11', '12'], 2))(
  'each member is back after chaos (seed %s)',
  (seed) => {
    const head =
      'clients: [{ name: m, count: 2, timeout: 2s, curator: true, registers: "/online/${client}" }]\nensemble: { tickTime: 200ms }';
    const owned = ['m1', 'm2'].map((name) => `check: owner of /online/${name} is ${name}`);
    const faults = '[crash, partition, disconnect, cut-off, expire, lose-reply, lose-request]';
    run([`chaos: { every: 700ms, faults: ${faults} }`, 'wait: 8s', 'calm: all', 'wait: 10s', ...owned], head, seed);
  },
);

test.for([
  ['online', 'must be the path of a znode'],
  ['/', 'must be the path of a znode'],
  ['/online/', 'must be the path of a znode'],
  ['/online/$n', 'the only variable'],
] as const)('"registers: %s" is an error', ([path, message]) => {
  expect(() => runText(`clients: [{ name: a, registers: ${path} }]`, ['wait: 1s'])).toThrow(message);
});

test('a misspelled path is still found before the run', () => {
  expect(() => runText(HEAD, ['until: /app/onlin/a exists on all'])).toThrow('/app/online/a');
});
