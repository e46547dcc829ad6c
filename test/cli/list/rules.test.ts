import { expect, test } from 'vitest';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { LAYERS, RULES } from '../../generated/rules.ts';

test('every decision is listed with a description, and every plan with the steps that it uses', () => {
  for (const layer of LAYERS) {
    expect(RULES.flatMap((rule) => (rule.layer === layer ? [rule.name] : [])).toSorted()).toEqual(
      Object.keys(BUG_FREE_DECISIONS[layer]).toSorted(),
    );
  }

  expect(RULES.filter(({ description }) => description === '').map(({ name }) => name)).toEqual([]);
  const plans = RULES.filter(({ steps }) => steps !== null);
  expect(plans.length).toBeGreaterThan(5);
  for (const { fixed, steps } of plans) expect(steps).toEqual(expect.arrayContaining(fixed?.match(/[\w-]+/g) ?? []));
});
