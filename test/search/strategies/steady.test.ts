import { expect, test } from 'vitest';
import { faultEffectOf } from '../../../src/actions/action-effect.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { DEFAULT_STRATEGY, makeHuntPlan } from '../../../src/search/strategies/strategy.ts';

test('a steady run is long, has no faults, and exercises I-CAUSE', () => {
  const { acts, virtualUs, violations, properties } = runHuntPlan(makeHuntPlan('steady', '1'), BUG_FREE_DECISIONS);
  expect(acts.filter(({ action }) => faultEffectOf(action) === 'fault')).toEqual([]);
  expect(virtualUs).toBeGreaterThan(12_000_000);
  expect(violations).toEqual([]);
  expect(properties.find(({ id }) => id === 'I-CAUSE')?.status).toBe('held');
});

test('the default hunt includes steady runs', () => {
  expect(Array.from({ length: 80 }, (_, seed) => makeHuntPlan(DEFAULT_STRATEGY, String(seed)).strategy)).toContain(
    'steady',
  );
});
