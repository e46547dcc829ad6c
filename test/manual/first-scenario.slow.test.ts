// The scenario that readers copy first must not depend on its seed or its timing.

import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { blocksOf } from './blocks.ts';

const PAGES = ['README.md', 'docs/tutorial.md'];
const SCENARIOS = new Set(
  PAGES.flatMap((page) => blocksOf(page).flatMap(({ file, code }) => (file?.endsWith('.yaml') === true ? code : []))),
);

test.for(['', 'ensemble: { tickTime: 3s }', 'preset: 3.9.5'])(
  'the first scenario passes 20 seeds with "%s"',
  (keys) => {
    expect(SCENARIOS.size).toBeGreaterThan(0);
    const problems = [...SCENARIOS].flatMap((code) => {
      const scenario = parseScenario(`${code}${keys}\n`, 'quorum.yaml');
      return Array.from({ length: 20 }, (_, i) => String(i + 1)).flatMap((seed) => {
        const { ok, warnings } = runToEnd(openRun(scenario, { seed }));
        return ok && warnings.length === 0 ? [] : { seed, ok, warnings };
      });
    });
    expect(problems).toEqual([]);
  },
);
