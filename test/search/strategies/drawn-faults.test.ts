// varied-pairs.slow.test.ts compares the lists of faults with what runs inject.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenarioDocument } from '../../../src/scenario/parse-scenario.ts';
import { findCoverageGaps } from '../../../src/search/hunt/coverage-gaps.ts';
import { DRAWN_FAULTS, UNDRAWN_CONDITIONS, UNDRAWN_FAULTS } from '../../../src/search/strategies/drawn-faults.ts';
import { makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { scenarioServers } from '../../../src/simulation/ensemble-spec.ts';

test('the reference names exactly what hunts never draw', () => {
  const page = readFileSync('docs/reference/hunts.md', 'utf8');
  expect(page).toContain(`| Faults | ${UNDRAWN_FAULTS.map((verb) => `\`${verb}\``).join(', ')} |`);
  expect(page.toLowerCase()).toContain(`| ${UNDRAWN_CONDITIONS.join(', ').toLowerCase()} |`);
});

test('no drawn ensemble has a server ID above 127 or a weight of 0', () => {
  const heads = Array.from({ length: 300 }, (_, i) => makeHuntPlan('varied', String(i + 1)).head);
  const sids = heads.flatMap((head) => scenarioServers(parseScenarioDocument({ name: 'drawn', ...head })).map(({ sid }) => sid));
  const weights = heads.flatMap(({ ensemble }) => Object.entries(ensemble).filter(([key]) => key.startsWith('weight.')));
  expect(Math.max(...sids)).toBeLessThanOrEqual(127);
  expect(Math.min(...weights.map(([, weight]) => Number(weight)))).toBe(1);
});

test("coverage tells a hunt without faults from a saved one that didn't record them", () => {
  expect(findCoverageGaps(new Set(['setting servers = 3', 'verb start']))?.faults).toEqual(DRAWN_FAULTS);
  expect(findCoverageGaps(new Set(['setting servers = 3']))).not.toHaveProperty('faults');
});
