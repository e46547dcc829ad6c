// Every user starts at seed 1. `npm run hunt:release` covers more seeds before a release.

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { makeSeedRunner, runSeedRange, type HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { DEFAULT_STRATEGY } from '../../../src/search/strategies/strategy.ts';
import { repeats } from '../../support/sample.ts';

const FIXED: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: DEFAULT_STRATEGY,
  properties: [],
  ensemble: null,
};

// Varied runs, lasting faults, and walks only begin with the third chunk.
test("a plain hunt's first three chunks violate nothing", () => {
  const alarms = [...runSeedRange(FIXED, 1, 48)].filter(({ find, result }) => find !== null || result.isUndecided);
  expect(alarms.map(({ seed, find }) => `seed ${seed}: ${find?.property ?? 'no end'}`)).toEqual([]);
});

const SEEDS = repeats(500, 2);

test(`the release script raises no alarm in the first ${SEEDS} seeds`, { tags: ['release'] }, () => {
  const argv = [
    'scripts/release-hunts.mjs',
    '--fixed',
    `1..${SEEDS}`,
    '--release',
    'none',
    '--apps',
    'none',
    '--jobs',
    '1',
  ];
  const { status, stdout } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
  expect(stdout).toMatch(new RegExp(`: ${SEEDS} runs .*\\nNo alarms`));
  expect(status).toBe(0);
});

test('a run that sends requests right after setting a counter has a counterexample', () => {
  const { find } = makeSeedRunner({ ...FIXED, mutations: ['sequence-number-sticks'], strategy: 'full' })(54);
  expect(find?.repro).toContain('set-counter');
});
