// The history of one client over all its connections: its calls with their replies, the events that it missed, and the
// client that replaced it.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { withSimpleTiming } from '../../src/scenario/timing.ts';
import { parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { openRun, type Run } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import {
  makeClientActivityLog,
  recordClientActivity,
  type ClientActivityLog,
} from '../../src/view/client/activity-log.ts';
import { condenseHistory } from '../../src/view/client/condense-history.ts';
import { clientHistory, type NarrationLine } from '../../src/view/client/history.ts';
import { expectTexts, withoutFigures } from '../support/messages.ts';

function bookOf(run: Run): ClientActivityLog {
  run.ensemble.world.traced = true;
  const book = makeClientActivityLog();
  advanceSimulation(openSimulation(run, (ensemble) => recordClientActivity(book, ensemble)));
  return book;
}

function narrationTexts(book: ClientActivityLog, name: string, ...kinds: readonly string[]): string[] {
  return (clientHistory(book, name) ?? []).filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text);
}

test("a disconnected lock holder's history says what it missed and who took the lock", async () => {
  const text = `
name: leader
clients: [alice, bob]
script:
  - until: all serving
  - alice: create /config 1
  - alice: create -e /leader alice
  - pause: alice
  - bob: set /config 2
  - until: /leader missing on all
  - bob: create -e /leader bob
  - resume: alice
  - wait: 5s
`;

  const book = bookOf(openRun(parseScenario(text, 'leader.yaml')));
  await expectTexts('view/client-history.txt', {
    alice: narrationTexts(book, 'alice', 'call', 'missed', 'successor').map(withoutFigures),
  });

  expect(clientHistory(book, '/leader')).toEqual(clientHistory(book, 'alice'));
  const [expiry] = clientHistory(book, 'alice')?.filter(({ kind }) => kind === 'expiry') ?? [];
  expect(expiry?.reasons).toContain('alice is paused');
  expect(clientHistory(book, 'carol')).toBeNull();
});

test("a real client's history spans its connections and shows the next in line taking over", () => {
  const { scenario, options } = parseScenarioOrRecording(
    readFileSync('test/kept/lock-expired.ndjson', 'utf8'),
    'session',
  );

  const book = bookOf(openRun(scenario, options));
  const history = clientHistory(book, '0x1a29812e1fc0000') ?? [];
  expect(history.filter(({ text }) => text.startsWith('connects to')).length).toBeGreaterThan(1);
  expect(narrationTexts(book, '0x1a29812e1fc0000', 'successor')).toEqual([
    expect.stringMatching(/^127\.0\.0\.1:\d+ .* \/lock\/a347\w+0000000001$/),
  ]);

  expect(clientHistory(book, '127.0.0.1:51806')).toEqual(history);
});

test('a polling application has a short history that includes each new error', () => {
  const call = (at: number, text: string): NarrationLine => ({ event: at, at, kind: 'call', text, reasons: [] });
  const polls = Array.from({ length: 50 }, (_, i) =>
    call(i, i === 40 ? 'get /a → CONNECTIONLOSS (3 ms)' : 'get /a → "1" (version 0) (20 µs)'),
  );
  const lost: NarrationLine = { event: 60, at: 60, kind: 'news', text: 'loses its connection', reasons: [] };
  expect(
    condenseHistory([...polls, lost, call(61, 'get /a → "1" (version 0) (20 µs)')]).map(
      ({ at, text }) => `${at} ${text}`,
    ),
  ).toEqual([
    '0 get /a → "1" (version 0) (20 µs)',
    '1 get /a → "1" (version 0) (20 µs)',
    '2 get /a → "1" (version 0) (20 µs)',
    '40 get /a → CONNECTIONLOSS (3 ms)',
    '49 get /a 46 more times',
    '60 loses its connection',
    '61 get /a → "1" (version 0) (20 µs)',
  ]);
});

test('a count of calls has the time of the last one that it counts', () => {
  const call = (at: number): NarrationLine => {
    const text = at < 5 ? 'set /a → ok (3 ms)' : 'set /a → no reply';
    return { event: at, at, kind: 'call', text, reasons: [] };
  };
  const history = condenseHistory([0, 1, 2, 3, 4, 5, 6].map(call));
  expect(history.slice(3).map(({ at, text }) => `${at} ${text}`)).toEqual([
    '4 set /a 2 more times',
    '5 set /a → no reply',
    '6 set /a → no reply',
  ]);
});

function condensedHistory(settings: string, script: string): string[] {
  const book = bookOf(
    openRun(
      parseScenario(`name: reasons\n${settings}\nscript: [until: all serving, wait: 3s, ${script}]`, 'reasons.yaml'),
    ),
  );
  return condenseHistory(clientHistory(book, 'alice') ?? []).map(({ text }) => text);
}

test.each([
  [
    'a connection limit',
    'ensemble: { servers: 1, maxCnxns: 1 }\nclients: [alice, bob]',
    'kill: alice, until: bob is connected, start: alice, wait: 8s',
    /^can't connect to s1 because s1 already has 1 connection \(maxCnxns\)\n\d+ more attempts to connect fail for the same reason/m,
  ],
  [
    'a server that lost data',
    'ensemble: { servers: 1 }\nclients: [alice]',
    'alice: create /a, kill: s1, wipe: s1, start: s1, wait: 4s',
    /^can't connect to s1 because it has seen zxid 0.2, but s1 is only at 0.0$/m,
  ],
  [
    'a request that is too long',
    'ensemble: { servers: 1, jute.maxbuffer: 1024 }\nclients: [alice]',
    `alice: create /a ${'x'.repeat(1024)}, wait: 1s`,
    /^is disconnected because its request has 1,0\d\d bytes, which exceeds jute.maxbuffer \(1,024\)$/m,
  ],
  [
    'a crash before a quick restart',
    'clients: [{ name: alice, servers: [s1] }]',
    'kill: s1, start: s1, wait: 1s',
    /^is disconnected because s1 was killed$/m,
  ],
  [
    'a forced expiry',
    'clients: [alice]',
    'alice: create /a, expire: alice, wait: 3s',
    /^s3 proposes to expire .* because an `expire` fault forced it$/m,
  ],
])('a history names %s', (_, settings, script, expected) => {
  expect(condensedHistory(settings, script).join('\n')).toMatch(expected);
});

test("a write's outcome is unknown only if it was sent", () => {
  const script =
    'alice: create /a, kill: s1, until: alice is connecting, alice: create /b, start: s1, until: alice is connected';
  const history = condensedHistory(
    'ensemble: { servers: 1 }\nclients: [alice]',
    `${script}, pause: s1, alice: create /c`,
  );
  expect(history.flatMap((text) => /^create (\S+) → CONNECTIONLOSS \((.*?)\)/.exec(text)?.slice(1) ?? [])).toEqual([
    '/b',
    'never sent',
    '/c',
    'outcome unknown',
  ]);
});

test('the expiry of a session that no client received names neither an owner nor a timeout', () => {
  const text = /# two-sites.yaml\n([^]*?)```/.exec(readFileSync('docs/scenario-format.md', 'utf8'))?.[1] ?? '';

  // The partition mustn't wait for the clients' sessions.
  const early = text.replace('partition: [west]', '{ partition: [west], at: 0s }');
  const [expiry] = bookOf(openRun(parseScenario(withSimpleTiming(early), 'two-sites.yaml'))).expiries;
  expect(expiry?.reasons.slice(0, 2)).toEqual([
    'No client in this run has ever received the session.',
    's3 has had no heartbeat since it started tracking the session.',
  ]);
});

test('a history can have more different calls than a function can have arguments', { tags: ['release'] }, () => {
  const calls = Array.from({ length: 200_000 }, (_, at): NarrationLine => {
    return { event: at, at, kind: 'call', text: `get /${at}/a → no reply`, reasons: [] };
  });
  const lost: NarrationLine = { event: 2e5, at: 2e5, kind: 'news', text: 'loses its connection', reasons: [] };
  expect(condenseHistory([...calls, lost])).toHaveLength(200_001);
});

test("an isolated leader's expiry has no effect", () => {
  const text = `
name: void expiry
ensemble: { servers: 5 }
clients: [{ name: alice, timeout: 40s }]
script: [until: all serving, alice: create -e /a 1, isolate: leader, expire: alice, wait: 35s, alice: get /a]
`;

  const history = clientHistory(bookOf(openRun(parseScenario(text, 'void.yaml'))), 'alice') ?? [];
  expect(history.filter(({ kind }) => kind === 'expiry')).toEqual([]);
  expect(history.flatMap(({ reasons }) => reasons)).toContain('The expiry is never committed, so it has no effect.');
  expect(history.findLast(({ kind }) => kind === 'call')?.text).toMatch(/^get \/a → "1"/);
});
