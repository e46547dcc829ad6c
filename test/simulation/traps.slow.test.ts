// A warning about a trap names the lines to add, and adding them removes the problem.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

const ALICE = 'clients: [alice]';
const SERVING = 'until: all serving';

/** Returns the failures and warnings of a run, each after its quoted line. */
function listComplaints(head: string, script: readonly string[], seed = '1'): string[] {
  const { expectations, warnings } = runText(head, script, { seed }).result;
  const failures = expectations.flatMap(({ ok, text, mismatch }) => (ok ? [] : `"${text}": ${mismatch}`));
  return [...failures, ...warnings.map(({ text }) => text)];
}

/** Expects one warning, and none after following its advice. */
function followAdvice(head: string, script: readonly string[], seed: string, advice: RegExp) {
  const texts = listComplaints(head, script, seed);
  expect(texts).toEqual([expect.stringMatching(advice)]);
  const text = texts[0]!;
  const [, added = '', before] = /\. Add (.*) before (?:"(.*)"|it|this line)$/.exec(text) ?? [];
  const at = script.findLastIndex((line) => line === (before ?? /^"(.*?)"/.exec(text)![1]));
  const { result } = runText(head, script.toSpliced(at, 0, ...added.match(/(?<=")\w+: [^"]+/g)!), { seed });
  expect([...result.warnings, ...result.expectations.filter(({ ok }) => !ok)]).toEqual([]);
}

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
  const texts = listComplaints(ALICE, [SERVING, ...lines]);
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

test('a client that was still on a silent server is told to wait', () => {
  const head = 'clients: [{ name: alice, timeout: 30s }]';
  const script = [SERVING, 'power-loss: all', 'wait: 3s', 'start: all', SERVING, 'alice: create /a'];

  expect(listComplaints(head, script)).toEqual([
    expect.stringContaining('LOSS. Wait with "until: alice is connected"'),
  ]);
  expect(listComplaints(head, script.toSpliced(-1, 0, 'until: alice is connected'))).toEqual([]);
});
