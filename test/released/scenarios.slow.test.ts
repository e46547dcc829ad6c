// Scripts that passed in a released version, and that newer features could read differently.

import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

function listUnmet(script: readonly string[], seed = '1') {
  const { result } = runText('clients: [alice, { name: app, count: 3 }]', ['until: all serving', ...script], { seed });
  return result.expectations.filter(({ ok }) => !ok);
}

test('a znode named * is missing before the script creates it and after it deletes it, whatever its siblings', () => {
  const missing = ['wait: 1s', 'check: /* missing on all'];
  expect(listUnmet(['alice: create /b', ...missing, 'alice: create /*', 'alice: delete /*', ...missing])).toEqual([]);
  expect(listUnmet(['alice: create -s /', ...missing])).toHaveLength(1);
});

test.for(['1', '2', '3'])(
  "a client's first connection misses no limit, unless a fault is in its way (seed %s)",
  (seed) => {
    const script = [
      'until: alice is connected',
      'workload: { clients: [alice, app], as: app, do: get /, rate: 50/s }',
      'wait: 50ms',
      'check: [app has outage below 5s, app has errors below 1]',
    ];
    expect(listUnmet(script, seed)).toEqual([]);
    expect(listUnmet(['cut-off: app2', ...script], seed)).toHaveLength(1);
  },
);
