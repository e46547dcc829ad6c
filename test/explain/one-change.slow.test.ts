// A replay leaves out a fault and changes nothing else: the run keeps its length.

import { expect, test } from 'vitest';
import { explainScript } from './explain-script.ts';

test.each([
  [['{ disk: { server: s1, slow: 2 }, for: 10s }']],
  [['{ link: { from: s1, to: s2, latency: 3ms }, for: 10s }']],
  [['{ kill: s1, for: 10s }', 'until: s1 serving']],
])("a harmless fault isn't blamed for the time that it adds: %s", (lines) => {
  const rest = 'expect: [/e exists on s3]\nclients: [{ name: a, timeout: 6s, servers: s3 }]';

  expect(explainScript(rest, ['a: create -e /e', 'pause: a', ...lines]).remarks).toEqual([
    expect.stringMatching(/passes without line 4 \(pause\)\.$/),
  ]);
});

test("a harmful fault isn't cleared because the run would be too short without it", () => {
  const rest = 'expect: [a has confirmed above 60]\nclients: [{ name: a, timeout: 4s }]';
  const script = [
    'a: ls /',
    'workload: { clients: a, do: set / $n, rate: 5/s }',
    'wait: 1s',
    '{ isolate: leader, for: 12s }',
  ];

  expect(explainScript(rest, script).remarks).toEqual([
    'With this seed, line 7 passes without line 6 (isolate), in a run of the same length.',
  ]);
});

test.each([
  'kill: a',
  'cut-off: a',
  '{ pause: a, for: 2s }',
  'partition: [[s2, a]]',
  'cut: a <> s2',
  'kill: s2',
  'pause: s2',
  '{ kill: a, for: 1s }',
])('a line that expects an expiry shows "%s" in its history, and blames no fault', { tags: ['release'] }, (fault) => {
  for (const wait of ['wait: 5s', 'wait: 15s']) {
    const script = [
      'until: a is connected',
      fault,
      'disk: { server: s1, slow: 2 }',
      wait,
      'check: session of a expired',
    ];
    const { remarks, steps } = explainScript('clients: [{ name: a, timeout: 30s, servers: s2 }]', script);

    expect(steps.map(({ text }) => text).join()).toMatch(/killed|cut|paused|partitioned/);
    expect(remarks.at(-1)).toMatch(/^With this seed, line 7 also fails without any fault[,.]/);
  }
});

test('a failover that restarts the timeout of a dead client is named and blamed', () => {
  const script = ['a: create -e /e', 'kill: a', 'wait: 8s', 'kill: leader', 'wait: 7s', 'check: /e missing on leader'];
  const { cause, remarks } = explainScript('clients: [a]', script);

  expect(cause).toContain('a failover had reset its timeout');
  expect(remarks.at(-1)).toBe('With this seed, line 8 passes without line 6 (kill).');
});

test('a line that fails alike but for another reason gets only that verdict', () => {
  const script = ['a: create -e /e', 'expire: a', 'wait: 1s', 'b: delete /e', 'wait: 1s', 'check: /e exists on all'];

  expect(explainScript('clients: [a, b]', script).remarks).toEqual([
    'With this seed, line 8 also fails without any fault, but for another reason.',
  ]);
});

test.each([3, 5])(
  'with %i servers, an election that needs a follower of the paused leader waits for syncLimit',
  (servers) => {
    const script = ['wait: 1s', '{ kill: s2, for: 1s }', 'pause: leader', '{ until: new leader, measure: recovery }'];
    const { cause } = explainScript(`expect: [recovery below 2s]\nensemble: { servers: ${servers} }`, script);

    expect(cause).toMatch(/s: (8|9|10)\.\d+ s while the followers waited out syncLimit/);
  },
);

test('a replay lasts until the end of the run, even if its last event came earlier', () => {
  const clients = 'clients: [{ name: alice, servers: s1, timeout: 6s }]';
  const script = ['alice: create -e /a', 'wait: 1s', 'kill: alice', 'wait: 2s', '{ power-loss: s3, for: 4s }'];
  // A run with a click doesn't wait for the session's timeout.
  const click = 'clicks: [{ calm: all, at: 1ms }]';
  const { remarks } = explainScript(`${clients}\nexpect: [/a missing on s1]\n${click}`, script);

  expect(remarks).toContain('With this seed, line 9 passes without line 7 (power-loss), in a run of the same length.');
});

test("a client whose connection is about to end isn't said to stay on its server", () => {
  const script = [
    'kill: s2',
    'until: a is connected to s1',
    'start: s2',
    'until: all serving',
    'pause: s1',
    'check: a is connected to s2',
  ];

  expect(explainScript('clients: [{ name: a, servers: [s1, s2] }]', script).cause).toBe(
    'a was connected to s1, but s1 was paused.',
  );
});
