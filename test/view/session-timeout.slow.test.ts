// The account of a session's timeout agrees with the moment at which the leader expires it.

import { expect, test } from 'vitest';
import { notesOf } from '../../src/actions/note.ts';
import { drawBelow, makeKey } from '../../src/base/random.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { makeCauseEvidence, recordCauseEvidence } from '../../src/view/causes/evidence.ts';
import { explainExpiry } from '../../src/view/causes/session-expiry.ts';
import { findSessionTimeout } from '../../src/view/causes/session-timeout.ts';
import { explainScript } from '../explain/explain-script.ts';
import { runText } from '../support/run-text.ts';
import { repeats } from '../support/sample.ts';

const TICK_US = 2_000_000;

function listExpiries(head: string, lines: readonly string[]) {
  const evidence = makeCauseEvidence();
  const expiries: { at: number; timeout: ReturnType<typeof findSessionTimeout>; text: string }[] = [];

  runText(head, ['until: all serving', 'a: create -e /e', ...lines], {}, (ensemble) => {
    recordCauseEvidence(evidence, ensemble);
    const { id: event, at, node } = ensemble.world.record;
    for (const { session } of notesOf(ensemble.world.record).filter((note) => note.type === 'session-expired')) {
      const { facts, steps } = explainExpiry(
        ensemble,
        { event, at, node, session },
        evidence,
        makeNameLookup(ensemble),
      );
      const text = [...facts, ...steps.map((step) => step.text)].join('\n');
      expiries.push({ at, timeout: findSessionTimeout(ensemble, evidence, session, event, node), text });
    }
  });
  return expiries;
}

const LINES = [
  'restart: leader',
  'restart: { server: s1, maxSessionTimeout: 5s }',
  'restart: { server: s3, minSessionTimeout: 16s }',
  '{ kill: all, for: 15s }',
  '{ isolate: leader, for: 12s }',
  '{ cut-off: a, for: 7s }',
  'disconnect: a',
  'kill: a',
];

test('a session expires within a tick of the end of the timeout in force', () => {
  const starts = new Set<string>();

  for (let seed = 0; seed < repeats(200, 30); seed++) {
    const draw = (i: number, below: number): number => drawBelow(makeKey(String(seed)), 0, i, below);
    const lines = [0, 2, 4].flatMap((i) => [
      LINES[draw(i, LINES.length)]!,
      `wait: ${[900, 3000, 7000][draw(i + 1, 3)]}ms`,
    ]);

    for (const { at, timeout } of listExpiries(`clients: [a]\nseed: ${seed}`, [...lines, 'kill: a', 'wait: 30s'])) {
      const start = timeout.contact ?? timeout.takeover;
      // Otherwise it has run since the session's creation.
      if (start === null) continue;

      const lateUs = at - start.at - timeout.timeoutMs! * 1000;
      expect(
        lateUs >= 0 && lateUs <= TICK_US + 1000,
        `seed ${seed}: ${lines.join()} ${JSON.stringify(timeout)} ${at}`,
      ).toBe(true);

      starts.add(`${timeout.contact === null ? 'takeover' : 'contact'} ${timeout.timeoutMs}`);
    }
  }
  expect([...starts]).toEqual(expect.arrayContaining(['takeover 10000', 'contact 10000', 'contact 16000']));
});

test('a leader that wins again has restarted the timeout', () => {
  const [expiry] = listExpiries('clients: [{ name: a, servers: s1 }]', [
    'kill: a',
    'wait: 8s',
    'restart: leader',
    'wait: 15s',
  ]);

  expect(expiry?.text).toMatch(/Its timeout started again at 10\.\d+ s, 11\.4 s earlier, when s3 began epoch 2/);
});

test('a session that moves gets the timeout of its new connection', () => {
  const lines = [
    'restart: { server: s1, maxSessionTimeout: 8s }',
    'until: a is connecting',
    'until: a is connected',
    'kill: a',
    'wait: 12s',
  ];
  const head = 'clients: [{ name: a, servers: s1, timeout: 30s }]';

  expect(listExpiries(head, lines)[0]?.text).toMatch(
    /s3 got its last heartbeat .* timeout is 8 s[^]*a has reconnected to s1/,
  );
  expect(explainScript(head, ['a: create -e /e', ...lines, 'check: /e exists on s3']).cause).toContain('timeout 8 s');
});

test('the narration and Why? say that the client gave up, and Why? lists each restart once', () => {
  const lines = ['{ restart: all, for: 30s }', 'wait: 50s'];
  const { cause, steps } = explainScript('clients: [a]', ['a: create -e /e', ...lines, 'check: /e exists on all']);

  expect(listExpiries('clients: [a]', lines)[0]?.text).toContain('a had already given up');
  expect(cause).toContain('expired after a had given up on it (no server answered in time: no server was running)');
  expect(steps.filter(({ text }) => text.includes('clients before 3.9.3 keep trying'))).toHaveLength(1);
  expect(steps.filter(({ text }) => text.includes('s3 goes down')).length).toBeLessThanOrEqual(1);
});

test('a session that outlasts a pause gives the timeout that it was granted', () => {
  const head = 'ensemble: { minSessionTimeout: 20s }\nclients: [{ name: a, timeout: 4s }]';
  const { cause } = explainScript(head, [
    'a: ls /',
    '{ pause: a, for: 7s }',
    'wait: 8s',
    'check: session of a expired',
  ]);

  expect(cause).toContain('timeout 20 s, which the servers granted instead of 4 s');
});
