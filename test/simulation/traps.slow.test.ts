// A warning about a trap names the lines to add, and adding them removes the problem.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';
import { sampleOf } from '../support/sample.ts';

const SEEDS = sampleOf(['1', '2', '3', '4', '5', '6', '7', '8'], 2);
const APP = 'clients: [{ name: app, count: 3, timeout: 6s }]';
const ALICE = 'clients: [alice]';
const SERVING = 'until: all serving';

/** Expects one warning, follows its advice, and returns the corrected run. */
function followAdvice(head: string, script: readonly string[], seed: string, advice: RegExp) {
  const { warnings } = runText(head, script, { seed }).result;
  expect(warnings.map(({ text }) => text)).toEqual([expect.stringMatching(advice)]);
  const { text } = warnings[0]!;
  const [, added = '', before] = /\. Add (.*) before (?:"(.*)"|it|this line)$/.exec(text) ?? [];
  const at = script.findLastIndex((line) => line === (before ?? /^"(.*?)"/.exec(text)![1]));
  const { result } = runText(head, script.toSpliced(at, 0, ...added.match(/(?<=")\w+: [^"]+/g)!), { seed });
  expect([...result.warnings, ...result.expectations.filter(({ ok }) => !ok)]).toEqual([]);
  return result;
}

test.for([
  ['pause: app', 'wait: 12s', 'resume: app'],
  ['stop: all', 'wait: 12s', 'start: all'],
  ['cut-off: app', 'wait: 12s', 'let-back: app'],
])('%s before the first session gets a wait, and then the sessions expire', (lines) => {
  for (const seed of SEEDS) {
    const fixed = followAdvice(
      `show: [app expired]\n${APP}`,
      [SERVING, ...lines, 'wait: 5s'],
      seed,
      /Add "until: app is connected"/,
    );
    expect(fixed.measurements.find(({ name }) => name === 'app expired')?.value).toBe(3);
  }
});

test('the wait for a session goes before the outage that keeps the client from connecting', () => {
  followAdvice(
    ALICE,
    [SERVING, 'kill: all', 'wait: 1s', 'pause: alice'],
    '1',
    /"until: alice is connected" before "kill: all"/,
  );
});

const STRAND = [SERVING, '{ pick: leader, as: old }', 'wait: 1s', 'isolate: old', 'until: leader is not old'];

test.for([
  [[...STRAND, 'heal: all'], /"until: old is FOLLOWING"/],
  [
    [SERVING, 'wait: 1s', 'pause: leader', 'until: new leader', 'wait: 1s', 'resume: all'],
    /"until: voters except leader is FOLLOWING"/,
  ],
  [
    [
      SERVING,
      'pause: follower',
      '{ kill: leader, as: old }',
      'start: old',
      'until: new leader',
      'wait: 1s',
      'resume: all',
    ],
    /"until: all has currentEpoch 2"/,
  ],
] as const)('a wait that a server in an old epoch meets gets the wait that was meant (%#)', ([lines, advice]) => {
  const met = SEEDS.filter(
    (seed) => runText('ensemble: { tickTime: 3s }', [...lines, SERVING], { seed }).result.warnings.length > 0,
  );
  expect(met).not.toEqual([]);
  for (const seed of met) followAdvice('ensemble: { tickTime: 3s }', [...lines, SERVING], seed, advice);
});

test.for([
  [ALICE, ['cut-off: alice', SERVING, 'let-back: alice', 'until: alice is connected']],
  [ALICE, [SERVING, 'kill: leader', 'alice: ls /']],
  [ALICE, [SERVING, 'partition: [[s1], [s2, s3, alice]]', 'wait: 1s']],
  [
    `show: [app expired]\n${APP}`,
    [SERVING, 'link: { from: app1, to: s1, latency: 5ms }', 'until: app is connected', 'kill: follower', 'wait: 3s'],
  ],
  [
    'clients: [{ name: alice, start: none }]\nshow: [alice expired]',
    [SERVING, 'kill: follower', 'start: alice', 'wait: 3s'],
  ],
  ['', [...STRAND, 'until: old serving']],
  ['', [SERVING, '{ kill: leader, as: old }', 'until: new leader', 'start: old', SERVING]],
] as const)('a script that means what it says gets no such warning (%#)', ([head, script]) => {
  for (const seed of SEEDS) {
    expect(runText(head, script, { seed }).result.warnings.filter(({ kind }) => kind === 'too-early')).toEqual([]);
  }
});

const COMMANDS = [
  'lock P',
  'elect P',
  'offer P x',
  'take P',
  'enter P 1',
  'create P/k',
  'create -e -s P/k',
  'create -c P/k',
];

test.for(COMMANDS)('%s names its missing parent, and the lines that create it', (command) => {
  for (const path of ['/orders', '/orders/eu/new']) {
    followAdvice(
      ALICE,
      [SERVING, `alice: ${command.replace('P', path)}`],
      '1',
      /because \/orders doesn't exist\. Add "alice: create \/orders"/,
    );
  }
});

test.for([
  [['alice: "multi { create /a; create /a/b/c }"'], /\/a\/b doesn't exist/],
  [['alice: create /a/b', 'alice: create /a'], /Move this line below "alice: create \/a"$/],
  [['alice: create /a', 'alice: delete /a', 'alice: lock /a'], /\/a doesn't exist\. If that's intended/],
  [['alice: create /q', 'alice: take /q'], /NONODE\. If that's intended/],
] as const)('%s gets no advice to create what the script creates', ([lines, expected]) => {
  const texts = runText(ALICE, [SERVING, ...lines]).result.warnings.map(({ text }) => text);
  expect(texts).toEqual([expect.stringMatching(expected)]);
  expect(texts[0]).not.toContain('Add "');
});

test.for([
  ['', 'kill: s1, s2'],
  ['', 'cut-off: alice'],
  [', servers: [s1]', 'kill: s1'],
] as const)("a client that can't connect isn't told to wait (%#)", ([keys, fault]) => {
  const script = [SERVING, 'until: alice is connected', fault, 'wait: 7s', 'alice: ls /'];
  const { warnings } = runText(`clients: [{ name: alice, timeout: 10s${keys} }]`, script).result;
  expect(warnings.map(({ text }) => text)).toEqual([expect.stringMatching(/before it was sent\. If that's intended/)]);
});
