// varied-pairs.slow.test.ts and lasting.slow.test.ts compare the lists of faults with what runs inject.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findCoverageGaps } from '../../../src/search/hunt/coverage-gaps.ts';
import { DRAWN_FAULTS, UNDRAWN_CONDITIONS, UNDRAWN_FAULTS } from '../../../src/search/strategies/drawn-faults.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';

test('the reference names exactly what hunts never draw', () => {
  const page = readFileSync('docs/reference/hunts.md', 'utf8');
  expect(page).toContain(`| Faults | ${UNDRAWN_FAULTS.map((verb) => `\`${verb}\``).join(', ')} |`);
  expect(page.toLowerCase()).toContain(`| ${UNDRAWN_CONDITIONS.join(', ').toLowerCase()} |`);
});

test('no drawn ensemble has a weight of 0', () => {
  const heads = Array.from({ length: 300 }, (_, i) => makeHuntPlan('varied', String(i + 1)).head);
  const weights = heads.flatMap(({ ensemble }) =>
    Object.entries(ensemble).filter(([key]) => key.startsWith('weight.')),
  );
  expect(Math.min(...weights.map(([, weight]) => Number(weight)))).toBe(1);
});

test("coverage tells a hunt without faults from a saved one that didn't record them", () => {
  expect(findCoverageGaps(new Set(['setting servers = 3', 'verb start']))?.faults).toEqual(DRAWN_FAULTS);
  expect(findCoverageGaps(new Set(['setting servers = 3']))).not.toHaveProperty('faults');
});
