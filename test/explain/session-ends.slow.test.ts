// Conditions, measurements, and Why? agree on how each session ended.

import { expect, test } from 'vitest';
import { sessionRecordOf } from '../../src/actions/script-memory.ts';
import { drawBelow, makeKey } from '../../src/base/random.ts';
import { runText } from '../support/run-text.ts';
import { explainScript } from './explain-script.ts';

const HEAD = 'clients: [{ name: a, timeout: 4s }]';
const LINES = [
  '{ pause: a, for: 7s }',
  '{ cut-off: a, for: 7s }',
  '{ kill: a, for: 1s }',
  '{ kill: all, for: 7s }',
  '{ isolate: leader, for: 14s }',
  '{ pause: leader, for: 7s }',
  'expire: a',
  '{ a: close, async: true }',
  'open: a',
];

test('after any faults, the record agrees with what the servers applied and the clients concluded', () => {
  const ends = new Set<string | null>();

  for (let seed = 0; seed < 40; seed++) {
    const draw = (i: number, below: number): number => drawBelow(makeKey(String(seed)), 0, i, below);
    const lines = [0, 2, 4].flatMap((i) => [
      LINES[draw(i, LINES.length)]!,
      `wait: ${[1, 3000, 9000][draw(i + 1, 3)]}ms`,
    ]);

    const { ensemble, notes } = runText(HEAD, [
      'until: a is connected',
      ...lines,
      'wait: 30s',
      'restart: s1',
      'wait: 3s',
    ]);

    // What s1 replays or receives at the end is the committed history.
    const restart = notes.findLastIndex(({ type }) => type === 'node-up');
    const applied = notes.flatMap((note, i) =>
      note.type === 'delivered' && (note.via === 'commit' || note.via === 'sync' || i > restart) ? note.txn : [],
    );
    const { known, expiries } = sessionRecordOf(ensemble.world);

    for (const { session, end } of known.filter(({ client }) => client !== null)) {
      const close = applied.find((txn) => txn.session === session && txn.body.type === 'closeSession');
      const expected = close && (close.cxid === 0 ? 'expired' : 'closed');
      const isGivenUp = notes.some((note) => note.type === 'client-expired' && note.session === session);
      const count = expiries.filter((each) => each.session === session).length;

      expect([end, count], lines.join()).toEqual([expected ?? null, expected === 'expired' || isGivenUp ? 1 : 0]);
      ends.add(end);
    }
  }
  expect(ends).toEqual(new Set(['closed', 'expired', null]));
});

test("a session that its client closes hasn't expired, even if a deposed leader timed it out", () => {
  const head = 'ensemble: { syncLimit: 10 }\nclients: [{ name: a, timeout: 10s, servers: s1 }]';
  const script = [
    'until: a is connected',
    'isolate: s3',
    'restart: [s1, s2]',
    'until: s3 noted session-expired',
    'a: close',
    'wait: 1s',
  ];

  expect(explainScript(head, [...script, 'check: session of a expired']).cause).toBe('a closed its session.');
});

test('a local session can expire, or be closed', () => {
  const head = `${HEAD}\nensemble: { localSessionsEnabled: true }`;
  const causeAfter = (line: string, check: string) =>
    explainScript(head, ['a: ls /', line, 'wait: 9s', `check: ${check}`]).cause;

  expect(causeAfter('kill: a', 'no sessions expired')).toBe("a's session (timeout 4 s) expired while a was down.");
  expect(causeAfter('a: close', 'session of a expired')).toBe('a closed its session.');
});

test.each([
  ['{ kill: all, for: 9s }', /^a had given up on its session .*: no server was running/],
  ['{ pause: leader, for: 8s }', /a was healthy and connected to s1, because the leader, s3, had been paused/],
])('every way to forbid an expiry gets the same cause after %s', { tags: ['release'] }, (fault, cause) => {
  const head = `clients: [{ name: a, timeout: 4s${fault.includes('pause') ? ', servers: s1' : ''} }]`;
  const script = ['until: a is connected', fault, 'wait: 20s'];

  for (const condition of [
    'no sessions expired',
    'session of a not expired',
    'not session of a expired',
    'a has expired below 1',
  ]) {
    const why = explainScript(head, [...script, `check: ${condition}`]);
    expect(why.cause).toMatch(cause);
    expect(why.steps.map(({ text }) => text).join()).not.toContain('last message');
  }
});

test("a workload's expiries get that cause too", () => {
  const script = ['until: a is connected', 'workload: { clients: a, do: get /, rate: 1/s }', 'kill: all', 'wait: 9s'];

  expect(explainScript(HEAD, [...script, 'check: a has expired below 1']).cause).toMatch(
    /^1 session expired: .* no server was running/,
  );
});

test('every way to ask for an expiry is explained through the client that a fault hit', () => {
  const script = ['until: a, b are connected', 'kill: b', 'wait: 1s'];

  for (const condition of [
    'session of b expired',
    'not no sessions expired',
    'b has expired above 0',
    'not session of b not expired',
  ]) {
    expect(explainScript('clients: [a, b]', [...script, `check: ${condition}`]).cause).toContain(
      "hadn't expired yet although b was down",
    );
  }
});

test("a missing expiry is explained through the session that's running out, and not through its successor", () => {
  const { cause } = explainScript(HEAD, ['a: ls /', 'open: a', 'wait: 2s', 'check: session of a expired']);

  expect(cause).toContain("hadn't expired yet although a had stopped using it");
});

test("a wait that an earlier session's expiry satisfies gets a warning, whose advice waits for the next", () => {
  const first = [
    'until: a is connected',
    'expire: a',
    'until: session of a expired',
    'wait: 2s',
    'open: a',
    'a: ls /',
    'pause: a',
  ];

  const early = runText(HEAD, [...first, 'until: session of a expired']);
  const advised = runText(HEAD, [...first, 'until: a has expired above 1']);

  expect(early.result.warnings.map(({ text }) => text)).toEqual([
    expect.stringMatching(/earlier session.*a has expired above 1/),
  ]);

  expect(advised.result.warnings).toEqual([]);
  expect(sessionRecordOf(advised.ensemble.world).expiries).toHaveLength(2);
});

test.for(['isolate: a', 'pause: a', 'kill: all'])(
  'a closed client and its expired session have one cause after "%s"',
  { tags: ['release'] },
  (fault) => {
    const script = ['a: ls /', `{ ${fault}, for: 9s }`, 'wait: 20s'];
    const whyOf = (line: string) => explainScript('clients: [{ name: a, timeout: 4s }]', [...script, line]).cause;
    const cause = whyOf('check: session of a not expired');

    expect(cause).toMatch(/session \(timeout 4 s\)/);
    expect(whyOf('check: a is connected')).toBe(cause);
    expect(whyOf('{ a: ls /, expect: ok }')).toBe(cause);
  },
);

test("a cut that was over before the last heartbeat isn't why the leader missed it", () => {
  const { cause } = explainScript('clients: [{ name: a, timeout: 4s, servers: s1 }]\ntiming: simple', [
    'until: a is connected',
    '{ drop: { type: PING, from: s1 }, for: 8s }',
    'wait: 1s',
    '{ cut: s1 <> s3, for: 10ms }',
    'wait: 7s',
    'check: no sessions expired',
  ]);
  expect(cause).toContain("didn't get its heartbeats in time");
  expect(cause).not.toContain('cut off');
});
