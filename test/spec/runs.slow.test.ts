import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findFailingRun, WAIVERS, type SearchRecord } from '../../scripts/specification/failing-runs.ts';
import { sampleOf } from '../support/sample.ts';

const RUNS: Record<string, SearchRecord> = JSON.parse(readFileSync('web/pages/zab/runs.generated.json', 'utf8'));

// The searches that find nothing take minutes, so only `npm run spec -- runs` repeats those.
const FOUND = Object.entries(RUNS)
  .filter(([, { steps }]) => steps.length > 0)
  .toSorted(([, a], [, b]) => a.steps.length - b.steps.length);

test.for(sampleOf(FOUND, 5))('the search finds the stored run for %s again', ([id, { searches, steps }]) => {
  expect(findFailingRun(WAIVERS.get(id)!, searches.at(-1)!), 'run `npm run spec -- runs`').toEqual(steps);
});
