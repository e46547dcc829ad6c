// Finds the decision that causes a violation. A run that drops the bug at this decision is correct; one that drops it a
// decision later is not.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { differenceAtDecisiveEvent } from '../../src/explain/divergence/decisive-difference.ts';
import { findFirstDifference } from '../../src/explain/divergence/first-difference.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const read = (name: string) => {
  const file = `scenarios/bugs/${name}.yaml`;
  return parseScenario(readFileSync(file, 'utf8'), file);
};

test('ZOOKEEPER-4643: the decisive difference is on the server killed between saving its epoch and its log', () => {
  const [first, decisive] = [
    findFirstDifference(read('zookeeper-4643')),
    differenceAtDecisiveEvent(read('zookeeper-4643')),
  ];
  if (first === null || decisive === null) throw new Error('no difference');

  const { mutated, fixed } = decisive;
  expect(decisive.event).toBeGreaterThan(first.event);
  expect([first.mutated.event?.at, mutated.event?.at]).not.toContain(undefined);
  expect(mutated.event).toMatchObject({ node: 0, effect: { type: 'create', file: 'currentEpoch.tmp' } });
  expect(fixed.event).toMatchObject({ node: 0, effect: { type: 'create', file: 'log.100000003' } });
  const violated = [mutated, fixed].map(({ result }) =>
    result.properties.filter(({ status }) => status === 'violated').map(({ id }) => id),
  );
  expect(violated).toEqual([['I-LOSS'], []]);

  // Both runs have the same past up to this event. It includes the first difference from the run without the bug.
  expect(mutated.before.world.hash).toEqual(fixed.before.world.hash);
});

test('ZOOKEEPER-4394: the decisive difference is the COMMIT that finds no pending proposal', () => {
  const decisive = differenceAtDecisiveEvent(read('zookeeper-4394'));
  expect(decisive?.mutated.event?.input).toMatchObject({ packet: { type: 'COMMIT' } });
});

test("there's no decisive difference if the fix helps at any point or if nothing is violated", () => {
  expect(differenceAtDecisiveEvent(read('zookeeper-1343'))).toBeNull();
  expect(differenceAtDecisiveEvent(read('zookeeper-4643'), { mutations: [] })).toBeNull();
});
