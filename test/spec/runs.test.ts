// The runs that the Zab page plays. runs.slow.test.ts searches for them again.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { SearchRecord } from '../../scripts/specification/failing-runs.ts';
import { PHASES } from '../../src/spec/step.ts';
import { CONDITIONS, CORRECT_RUN, playRun, SUGGESTED } from '../../web/pages/zab/conditions.ts';
import { NO_RUN_NOTES } from '../../web/text/zab.ts';

const RUNS: Record<string, SearchRecord> = JSON.parse(readFileSync('web/pages/zab/runs.generated.json', 'utf8'));
const WITH_RUN = CONDITIONS.filter(({ id }) => RUNS[id]!.steps.length > 0);

test('the correct run follows the rules, keeps the guarantees, and fires every rule outside reconfiguration', () => {
  const { steps, forbidden } = playRun(CORRECT_RUN);
  expect([forbidden, steps.flatMap(({ broken }) => broken)]).toEqual([0, []]);
  expect(new Set(steps.map(({ firing }) => firing.rule))).toEqual(
    new Set(PHASES.slice(0, -1).flatMap(({ rules }) => rules)),
  );
});

test.for(WITH_RUN)(
  'the run for $id breaks only that condition, and a guarantee only at its end',
  ({ id, rule, text }) => {
    const { steps, harm } = playRun(RUNS[id]!.steps);
    expect(steps.map(({ firing }) => firing.call)).toEqual(RUNS[id]!.steps);
    const failed = steps.flatMap(({ firing }) =>
      firing.conditions.flatMap((each) => (each.holds ? [] : [`${firing.rule}: ${each.text}`])),
    );
    expect([...new Set(failed)]).toEqual([`${rule}: ${text}`]);
    expect(steps.findIndex(({ broken }) => broken.length > 0)).toBe(steps.length - 1);
    expect(harm).not.toBe('nothing');
  },
);

test('every condition has a record, the suggested ones have runs, and exactly those without a run have a note', () => {
  expect(Object.keys(RUNS)).toEqual(CONDITIONS.map(({ id }) => id));
  expect(WITH_RUN.map(({ id }) => id)).toEqual(expect.arrayContaining([...SUGGESTED]));
  expect(Object.keys(NO_RUN_NOTES).sort()).toEqual(
    CONDITIONS.flatMap((each) => (WITH_RUN.includes(each) ? [] : [each.id])).sort(),
  );
});
