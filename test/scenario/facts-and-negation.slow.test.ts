// Negated conditions, a znode's facts, expired sessions, and the names and sizes of operations.

import { describe, expect, test } from 'vitest';
import { explainLine } from '../../src/explain/line/explain-line.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { runText } from '../support/run-text.ts';

const HEAD = 'clients: [alice, bob, carol]';
const SETUP = [
  'until: all serving',
  ...['create -e /k v', 'create /lock', 'lock /lock', 'create /q', 'create /q/a'].map((command) => `alice: ${command}`),
  '{ alice: create -s /q/n- x, as: mine }',
  'bob: addWatch /k',
  '{ bob: lock /lock, async: true }',
  'alice: set /k w',
  'alice: set /k x',
  'until: carol is connected',
  'expire: carol',
  'wait: 1s',
];

const TRUE = `
  /k != v on all; /k has version 2; /k has version above 1 on all; /k has no children; /q has 2 children; /q has at least 2 children
  /q has child a; /q has children n-*, a; /q has child $mine; /k is ephemeral; /q is not ephemeral; $mine is persistent; $mine = x on all
  owner of /k is alice; owner of /k is not bob; owner of /q is nobody; owner of /lock/* is alice; alice holds /lock; alice, bob holds /k
  nobody holds /q; alice received no events; bob received exactly 2 events; bob received no events for /q; bob received NodeDeleted /k 0 times
  bob received NodeDataChanged /k 1 times; bob received NodeDataChanged /k at most 2 times; session of carol expired
  session of alice not expired; alice has expired below 1; carol has expired above 0; exactly 1 of all are LEADING; leader elected`;
const FALSE = `
  /k != x on all; /k != "x" on all; /k has version 1; /k has version below 2; /q has 1 child; /q has at most 1 children; /q has no children
  /q has children a; /q has child b; /q is ephemeral; /k is persistent; owner of /k is bob; owner of /lock is alice; owner of /k is not alice
  bob holds /lock; nobody holds /lock; bob received no events; bob received NodeDataChanged /k 0 times; alice received at least 1 event
  bob received NodeDataChanged /k exactly 1 times; session of alice expired; session of alice, carol expired; session of carol not expired
  no sessions expired; carol has expired below 1; at most 1 of all are FOLLOWING; $mine missing on all`;

const split = (text: string): string[] => text.trim().split(/; |\n +/);
const failures = (head: string, script: readonly string[]): string[] =>
  runText(head, script).result.expectations.flatMap(({ ok, text, found }) => (ok ? [] : `${text} -> ${found}`));

describe('a condition', () => {
  const holding = [...split(TRUE), ...split(FALSE).map((text) => `not ${text}`)];
  const failing = [...split(FALSE), ...split(TRUE).map((text) => `not ${text}`)];
  const under = (key: string, texts: readonly string[]): string => `${key}: ${JSON.stringify(texts)}`;

  test('that holds passes wherever conditions go', () => {
    const lines = holding.flatMap((text) => [
      JSON.stringify({ check: text }),
      JSON.stringify({ until: text, within: '1ms' }),
    ]);
    const { result } = runText([HEAD, under('expect', holding), under('eventually', holding)].join('\n'), [
      ...SETUP,
      ...lines,
    ]);
    expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
    expect(result.properties.find(({ id }) => id === 'I-APP')?.status).toBe('held');
  });

  test("that doesn't hold fails", () => {
    const { expectations } = runText(`${HEAD}\n${under('expect', failing)}`, SETUP).result;
    expect(expectations.filter(({ ok }) => !ok).map(({ text }) => text)).toEqual(failing);
  });

  test.for([
    ['bob received no events', 'bob had a watch from addWatch'],
    ['/k has version 1', "/k had been set 2 times, last by alice's set /k"],
    ['not /k = x on all', "/k had been set 2 times, last by alice's set /k"],
    ['bob holds /lock', "belonged to alice's session"],
    ['/q has no children', 'alice had created /q/a'],
    ['not /q exists on all', 'alice had created /q as a persistent znode'],
    ['no sessions expired', "carol's session"],
    ['session of alice expired', "servers still had alice's session"],
  ])('"%s" gets a cause', { tags: ['release'] }, ([text, cause]) => {
    const scenario = parseScenario(`${HEAD}\nscript:\n- ${SETUP.join('\n- ')}\nexpect:\n- ${text}`, 'x.yaml');
    const history = runToCompletion(explainLine(scenario, {}, runToEnd(openRun(scenario)).expectations));
    expect(history?.cause).toMatch(new RegExp(String(cause), 'i'));
  });
});

test('"not" denies the whole condition, and its failure points to "missing"', () => {
  const script = ['until: all serving', 'isolate: s1', 'alice: create /a', 'wait: 10ms'];
  const head = 'clients: [{ name: alice, servers: s3 }]';
  expect(failures(head, [...script, 'check: not /a exists on all'])).toEqual([]);
  expect(failures(head, [...script, 'check: not /a exists on s2, s3'])[0]).toContain('write "/a missing on s2, s3"');
});

test('a fact without "on" ignores servers that lag or are down, and "always" excuses a restart', () => {
  const script = [
    'until: all serving',
    'alice: create /a',
    'isolate: s1',
    'alice: set /a 1',
    'check: /a has version 1',
    'kill: all',
    'start: all',
  ];
  const { result } = runText('clients: [{ name: alice, servers: s3 }]\nalways: [/a is persistent]', script);
  expect([
    result.expectations.filter(({ ok }) => !ok),
    result.properties.find(({ id }) => id === 'I-APP')?.status,
  ]).toEqual([[], 'held']);
});

test('a client holds a lock only once its call has returned', () => {
  const handover = [
    '{ alice: unlock /lock, async: true }',
    'until: bob holds /lock',
    '{ bob: unlock /lock, expect: ok }',
  ];
  expect(failures(HEAD, [...SETUP, ...handover, 'check: nobody holds /lock'])).toEqual([]);
});

test.for(['1', '2', '3', '4'])('expired sessions are counted as the measurement counts them, with seed %s', (seed) => {
  const head = `seed: ${seed}\nclients: [{ name: app, count: 2, timeout: 4s, curator: true }]\nshow: [app expired]`;
  const script = [
    'until: all serving',
    'chaos: { every: 8s, faults: [cut-off, expire, partition, crash] }',
    'wait: 30s',
    'calm: all',
  ];

  const count = runText(head, script).result.measurements.find(({ name }) => name === 'app expired')?.value ?? NaN;
  const limits = [`app has expired below ${count + 1}`, `not app has expired below ${count}`];
  expect(failures(`${head}\nexpect: ${JSON.stringify(limits)}`, script)).toEqual([]);
});

test('a name stands for its path in commands, data, results, and experiments', () => {
  const script = [
    'until: all serving',
    '{ repeat: 2, do: [{ alice: create -s /n-, as: p$it, async: true }] }',
    'until: $p2 exists on all',
    '"alice": multi { create $p1/é $p2; delete $p2 }',
    '{ alice: get /n-0000000000/é, expect: /n-0000000001 }',
    '{ alice: "get ${p1}/é", expect: $p2 }',
    'check: / has children $p1, $kept',
  ];
  expect(failures('clients: [alice]\nvary: { kept: [zookeeper] }', script)).toEqual([]);
});

test('a name whose create failed makes its lines fail, even negated ones', () => {
  const script = [
    'until: all serving',
    '{ alice: create -s /no/n-, as: p, expect: NONODE }',
    'alice: delete $p',
    'check: [$p missing on all, not $p exists on all]',
  ];
  expect(failures(HEAD, script).map((text) => text.replace(/.* -> /, ''))).toEqual(
    Array(3).fill("$p has no path, because its create hasn't succeeded"),
  );
});

test('size pads the data', () => {
  const script = [
    'until: all serving',
    '{ alice: create /a x, size: 1KB }',
    '{ alice: stat /a, expect: dataLength = 1000 }',
  ];
  expect(failures(HEAD, [...script, '{ alice: set /a, size: 5B }', '{ alice: get /a, expect: ..... }'])).toEqual([]);
});

test("the narration doesn't print megabytes of padding", () => {
  const { narration } = runText(HEAD, ['until: all serving', '{ alice: create /a x, size: 900KB }', 'alice: get /a']);
  expect(narration).toContain('alice get /a → "x...(900 KB of padding)" (version 0)');
  expect(narration.join().length).toBeLessThan(10_000);
});

test.for(['not', 'for', 'ephemeral', 'persistent', 'size', 'nobody'])('a client named %s keeps its meaning', (name) => {
  const script = [
    'until: all serving',
    `{ ${name}: create -e /k $mine, expect: ok }`,
    '{ bob: create -e /b not, as: b }',
    `{ ${name}: get /k, expect: $mine }`,
    `check: [${name} is connected, /k is ${name}, /b is not ${name}, ${name} holds /k, not ${name} holds /b, /k = $mine on leader]`,
    `{ pause: ${name}, for: 1s }`,
    `until: ${name} is not paused`,
  ];
  expect(failures(`clients: [${name}, bob]`, script)).toEqual([]);
});

test('an expected result that starts with "not" stays data', () => {
  const script = ['until: all serving', `alice: create /k 'not NONODE'`, '{ alice: get /k, expect: not NONODE }'];
  const { expectations, warnings } = runText(HEAD, script).result;
  expect([expectations.every(({ ok }) => ok), warnings]).toEqual([true, []]);
  expect(runText(HEAD, script.with(1, 'alice: create /k v')).result.warnings[0]?.text).toContain('write "expect: ok"');
});

test('a failed comparison of servers says who has the role', () => {
  expect(failures(HEAD, ['until: all serving', 'check: s1 is leader'])).toEqual([
    'check: s1 is leader -> s3 is the leader',
  ]);
});

test.for([
  ['s2 is follower', 'FOLLOWING'],
  ['/k = "x" on all', 'quotes'],
])('"%s" gets a warning, because it reads as something else', ([text, advice]) => {
  expect(runText(HEAD, [...SETUP, `check: ${text}`]).result.warnings).toMatchObject([
    { kind: 'misread', text: expect.stringContaining(advice!) },
  ]);
});

test.for(['kill: leader', 'isolate: leader', 'kill: all, for: 1s'])(
  'a measurement counts an expiry that outlasts "%s"',
  (fault) => {
    const { result } = runText(
      'clients: [alice]\nuntil: 30s\nexpect: [session of alice expired, alice has expired above 0]',
      [
        'until: alice is connected',
        'workload: { clients: alice, do: [ls /], rate: 1/s }',
        'pause: alice',
        'until: leader noted session-expired',
        'wait: 300us',
        `{ ${fault} }`,
      ],
    );
    expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
  },
);

test('a valid line that probably means something else gets a warning', () => {
  const lines = ['until: all serving', '{ alice: get /a, expect: NoNode }'];
  expect(runText('clients: [alice]', lines).result.warnings.map(({ text }) => text.split('. ').at(-1))).toEqual([
    'Write "expect: NONODE"',
  ]);
});

test("a limit that was met isn't blamed for its line's failure", () => {
  const lines = [
    'workload: { clients: alice, do: [ls /], rate: 5/s }',
    'wait: 2s',
    'check: [alice has errors below 9, s1 is down]',
  ];
  const scenario = parseScenario(`clients: [alice]\nscript:\n${lines.map((line) => `- ${line}\n`).join('')}`, 'x.yaml');
  expect(runToCompletion(explainLine(scenario, {}, runToEnd(openRun(scenario)).expectations))?.mismatch).toMatch(
    /s1.*FOLLOWING/,
  );
});

test("a znode that isn't missing is reported with its data, or as existing if it has none", () => {
  const script = [
    'until: all serving',
    'alice: create /a x',
    'alice: create /b',
    'check: /a missing on leader',
    'check: /b missing on leader',
  ];
  expect(failures(HEAD, script)).toEqual([expect.stringMatching(/s\d: x$/), expect.stringMatching(/s\d: exists$/)]);
});
