// `PARENT/*` names the owner of the lowest child, in faults and in conditions.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

/**
 * Runs the lines after Alice, Bob, and Carol have queued up, with names that sort the other way. Returns the lines that
 * failed.
 */
function failuresOf(...lines: readonly string[]): string[] {
  const queue = [
    'alice: create /latch',
    'carol: create /latch/config',
    'alice: create -s -e /latch/z-',
    'bob: create -s -e /latch/m-',
  ];
  const script = ['until: all serving', ...queue, 'carol: create -s -e /latch/a-', ...lines]
    .map((line) => `  - ${line}\n`)
    .join('');
  const { expectations } = runToEnd(
    openRun(parseScenario(`name: x\nclients: [alice, bob, carol]\nscript:\n${script}`, 'x.yaml')),
  );
  return expectations.filter(({ ok }) => !ok).map(({ text }) => text);
}

test('a fault hits the owner of the child with the lowest sequence number', () => {
  const expire = ['expire: /latch/*', 'until: owner of /latch/* changes'];
  const left = ['wait: 1s', 'check: /latch/z-0000000001 missing on all', 'check: /latch/m-0000000002 missing on all'];
  expect(failuresOf(...expire, ...expire, ...left, 'check: /latch/a-0000000003 exists on all')).toEqual([]);
});

test('the owner stays the same when a later child goes', () => {
  expect(failuresOf('expire: bob', '{ until: owner of /latch/* changes, within: 2s }')).toEqual([
    expect.stringContaining('owner of'),
  ]);
});

test('a parent without ephemeral children has no such owner', () => {
  expect(failuresOf('expire: /zookeeper/*')).toEqual(['expire: /zookeeper/*']);
});
