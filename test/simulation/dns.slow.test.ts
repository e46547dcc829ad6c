import { expect, test } from 'vitest';
import { drawBelow, makeKey } from '../../src/base/random.ts';
import { activeFaults } from '../../src/view/stage/faults.ts';
import { runText } from '../support/run-text.ts';

const lose = (server: string): string => `dns: { server: ${server}, resolves: false }`;
const restore = (server: string): string => `dns: { server: ${server}, resolves: true }`;

function run(script: readonly string[], ensemble = '', seed = '1') {
  const made = runText(
    `ensemble: { ${ensemble} }\nclients: [{ name: alice, servers: s2 }]`,
    ['until: all serving', ...script],
    {
      seed,
      check: ['I-CAUSE'],
    },
  );
  expect([made.result.violation, ...made.result.expectations.filter(({ ok }) => !ok)], script.join('; ')).toEqual([
    null,
  ]);
  return made;
}

test('running servers keep the address that they have, but a restarted one has none', () => {
  const { narration, ensemble } = run([
    lose('s3'),
    'break: s1 - s3',
    'wait: 3s',
    'check: all serving',
    'kill: s1',
    'start: s1',
    'wait: 3s',
    'check: s1 is LOOKING',
  ]);
  expect(narration).toContain("s1 can't connect to s3 because its host name doesn't resolve");
  expect(activeFaults(ensemble)).toMatchObject([{ kind: 'dns', detail: 's3' }]);
});

test('a client looks the name up for every attempt', () => {
  const { notes } = run([
    'until: alice is connected',
    lose('s2'),
    'disconnect: alice\n  async: true',
    'wait: 3s',
    restore('s2'),
    'until: alice is connected',
  ]);
  expect(notes).toContainEqual(expect.objectContaining({ type: 'client-attempt-failed', why: 'unknown-host' }));
});

const RESTART_WITHOUT_NAME = ['kill: s1', lose('s1'), 'start: s1', 'wait: 6s'];

test("a server that can't resolve its own name exits after three attempts, one second apart [CNX-16]", () => {
  const { notes } = run([...RESTART_WITHOUT_NAME, 'check: s1 is down']);
  const attempts = notes.filter(({ type }) => type.startsWith('bind-'));
  expect(attempts.map(({ atUs }) => Math.round((atUs - attempts[0]!.atUs) / 1e6))).toEqual([0, 1, 2, 3]);
});

test.each(['electionPortBindRetry: 0', 'quorumListenOnAllIPs: true'])(
  'with %s, it joins once its name is back',
  (setting) => {
    run([...RESTART_WITHOUT_NAME, restore('s1'), '{ until: all serving, within: 1min }'], setting);
  },
);

test("a server that wins an election can't lead without its name", () => {
  const { narration } = run([
    lose('s2'),
    'kill: s3',
    'wait: 3s',
    'check: no leader',
    'calm: all',
    '{ until: all serving, within: 1min }',
  ]);
  expect(narration).toContain("s2 steps down because it can't bind its quorum port");
});

test('a client named dns takes precedence over the verb', () => {
  expect(runText('clients: [dns]', ['until: dns is connected', '{ dns: create /a, expect: /a }']).result.ok).toBe(true);
});

test('the ensemble recovers from any mix of lost names and restarts', () => {
  for (let seed = 0; seed < 12; seed++) {
    const key = makeKey(String(seed));
    const script = Array.from({ length: 8 }, (_, i) => {
      const server = `s${1 + drawBelow(key, 1, i, 3)}`;
      const lines = [[lose(server)], [restore(server)], [`kill: ${server}`, `start: ${server}`]][
        drawBelow(key, 2, i, 3)
      ]!;
      return [...lines, `wait: ${drawBelow(key, 3, i, 1500)}ms`];
    });
    // A server may exit just after the first `calm`, if it had already made its last attempt to bind.
    run(
      [...script.flat(), 'calm: all', 'wait: 2s', 'calm: all', '{ until: all serving, within: 2min }'],
      'tickTime: 500ms',
      String(seed),
    );
  }
});
