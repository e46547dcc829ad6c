// Single runs of the hunting strategies.

import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';

test('a run with recipes passes I-MUTEX, I-RECIPE, and I-LIVE, even if a lock is still held', () => {
  const { properties, violations } = runHuntPlan(makeHuntPlan('episodes', '10'), BUG_FREE_DECISIONS);
  expect(violations).toEqual([]);
  for (const id of ['I-MUTEX', 'I-RECIPE', 'I-LIVE']) {
    expect(properties.find((each) => each.id === id)?.status, id).toBe('held');
  }
});

test("a request while the only running server is loading its data doesn't abort a hunt", () => {
  expect(runHuntPlan(makeHuntPlan('mixed', '73024855'), BUG_FREE_DECISIONS).violations).toEqual([]);
});

test('a learner that outdated votes sent to the wrong leader may leave it, even while another leader serves', () => {
  expect(runHuntPlan(makeHuntPlan('themes', '730005713'), BUG_FREE_DECISIONS).violations).toEqual([]);
});

test("a request processor that fails after its follower has rejoined doesn't end the new role", () => {
  expect(runHuntPlan(makeHuntPlan('themes', '770000275'), BUG_FREE_DECISIONS).violations).toEqual([]);
});
