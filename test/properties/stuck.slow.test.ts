// Tests I-STUCK with servers that want every voter's ack or vote, and with correct ones that something holds up.

import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { addCustomMutation } from '../../src/mutations/custom-mutations.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const everyVoter = (sids: readonly number[], voters: readonly number[]) => voters.every((sid) => sids.includes(sid));
const { id: UNANIMOUS } = addCustomMutation(
  { id: 'unanimous', edits: [{ layer: 'zab', set: 'containsQuorum', to: everyVoter }] },
  '',
  BUG_FREE_DECISIONS,
);

/** Alice is on the follower s1, and s3 leads. */
function report(lines: string, mutations: string[] = [], head = '', settings = '') {
  const text = `name: test
check: I-STUCK
${head}
ensemble: { tickTime: 200ms, syncLimit: 15, maxNotificationInterval: 1s, ${settings} }
clients: [{ name: alice, servers: s1, timeout: 4s }]
script: [until: all serving, alice: create /a, ${lines}]`;
  return runToEnd(openRun(parseScenario(text, 'test.yaml'), { mutations })).properties.find(
    ({ id }) => id === 'I-STUCK',
  );
}

const WRITE = '{ alice: set /a 1, async: true }, wait: 1500ms';

test.for([
  'hold: { type: ACK, from: s2 }',
  'isolate: s2',
  'pause: s2',
  'stall: { server: s2, thread: SyncThread }',
  'disk: { server: s2, slow: 10000 }',
])('a request must be answered while only a spare server has "%s"', (fault) => {
  expect(report(`${fault}, ${WRITE}`, [UNANIMOUS])?.violation).toMatchObject({
    kind: 'unanswered',
    operands: { client: 'alice', sid: 1 },
  });
  expect(report(`${fault}, ${WRITE}`)?.violation).toBeNull();
});

test.for([
  'pause: s1',
  'cut: s1 > s3',
  'cut-off: alice',
  'disk: { server: s1, slow: 10 }',
  'hold: { type: ACK, from: s1 }',
])('a request must be answered once "%s" has ended', (fault) => {
  const lines = `pause: s2, { alice: set /a 1, async: true }, { ${fault}, for: 200ms }, wait: 1800ms`;
  expect(report(lines, [UNANIMOUS])?.violation).toMatchObject({ kind: 'unanswered' });
});

test.for([
  ['network: { loss: 0.1% }', 'network: { loss: 0% }'],
  ['network: { latency: 45ms }', 'network: { latency: 5ms }'],
])('"%s" excuses a whole run, but "%s" does not', (heads) => {
  const kinds = heads.map((head) => report(`pause: s2, ${WRITE}`, [UNANIMOUS], head)?.violation?.kind);
  expect(kinds).toEqual([undefined, 'unanswered']);
});

test.for([
  ['syncLimit: 1', undefined],
  ['syncLimit: 14', 'unanswered'],
])('after a restart with "%s", a stuck request is reported as %s', ([setting, kind]) => {
  const lines = `restart: { server: s2, ${setting} }, until: all serving, until: alice is connected, pause: s2, ${WRITE}`;
  expect(report(lines, [UNANIMOUS])?.violation?.kind).toBe(kind);
});

test.for([
  ['pause: s2', undefined],
  ['{ pause: s2, for: 1s }', 'no-leader'],
  ['restart: { server: s2, voters: [s1, s2, s3] }', undefined],
  ['restart: s2', 'no-leader'],
])('after "%s", a stuck election is reported as %s', ([line, kind]) => {
  expect(report(`kill: alice, kill: s3, ${line}, wait: 20s`, [UNANIMOUS])?.violation?.kind).toBe(kind);
});

test('a limit on requests excuses no wait while nothing else is answered', () => {
  const { violation } = report(`pause: s2, ${WRITE}`, [UNANIMOUS], '', 'request_throttle_max_requests: 5')!;
  expect(violation).toMatchObject({ kind: 'unanswered' });
});

test('a quorum must elect a leader while the other server stays down', () => {
  expect(report('kill: s3, wait: 20s', [UNANIMOUS])?.violation).toMatchObject({
    kind: 'no-leader',
    operands: { sids: [1, 2] },
  });
  expect(report('kill: s3, wait: 20s')?.violation).toBeNull();
});

test.for([
  'kill: s1',
  'pause: s1',
  'pause: s3',
  'pause: alice',
  'cut: s1 > s3',
  'cut: s3 > s1',
  'cut-off: alice',
  'power-loss: s1',
  'stall: { server: s3, thread: PrepRequestProcessor }',
  'stall: { server: s1, thread: CommitProcessor }',
  'hold: { type: COMMIT, to: s1 }',
  'hold: { type: REPLY, client: alice }',
  'delay: { type: ACK, from: s1, by: 1s }',
  'disk: { server: s1, slow: 10000 }',
  'network: { latency: 300ms }',
])('a bare quorum may keep a request waiting after "%s"', (fault) => {
  expect(report(`kill: s2, ${fault}, ${WRITE}`)?.violation).toBeNull();
});

test.for([
  'kill: s2',
  'pause: s2',
  'cut: s1 > s2',
  'hold: { type: NOTIFICATION, times: 1000 }',
  'disk: { server: s2, full: true }',
  'disk: { server: s2, fail: rename, times: 1000 }',
])('an election may fail after "%s"', (fault) => {
  expect(report(`${fault}, kill: s3, wait: 20s`)?.violation).toBeNull();
});

test.for([
  'isolate: s2',
  'cut: s3 > s2',
  'hold: { type: NOTIFICATION, to: s2, times: 1000 }',
  'dns: { server: s3, resolves: false }, dns: { server: s1, resolves: false }',
  'stall: { server: s3, thread: Listener }',
  'link: { from: s2, to: s3, loss: 99% }',
])('a restarted server may stay without a leader after "%s"', (fault) => {
  expect(report(`kill: s2, ${fault}, start: s2, wait: 30s`)?.violation).toBeNull();
});
