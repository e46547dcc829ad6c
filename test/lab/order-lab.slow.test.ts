// Lab 2: every plan that acknowledges something too early is detected. The two independent steps may be in either
// order.

import { expect, test } from 'vitest';
import { findScriptedHarm } from '../../src/lab/hidden-runs.ts';
import { STEP_ORDER_LAB } from '../../src/lab/order-lab.ts';
import type { NewLeaderStep } from '../../src/zookeeper/zab/plan-steps.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { gradeOf, solutionOf } from './solutions.ts';

const RUNS = repeats(24, 6);
const RIGHT = ['snapshot', 'append-synced', 'fsync', 'write-current-epoch', 'ack'] as const;
const planText = (steps: readonly string[]): string => `[${steps.map((step) => `'${step}'`).join(', ')}]`;
const withPlan = (steps: readonly string[]): string => solutionOf('order', [[planText(RIGHT), planText(steps)]]);

test('the reference solution gets full points', async () => {
  expect(await gradeOf('order', solutionOf('order'), RUNS)).toMatchObject({ points: 100, hidden: { held: RUNS } });
});

test('a plan that appends the missed writes before the snapshot passes the hidden runs', async () => {
  const { hidden } = await gradeOf(
    'order',
    withPlan(['append-synced', 'snapshot', 'fsync', 'write-current-epoch', 'ack']),
    RUNS,
  );
  expect(hidden).toMatchObject({ held: RUNS });
});

const ordersOf = (steps: readonly NewLeaderStep[]): NewLeaderStep[][] =>
  steps.length === 0
    ? [[]]
    : steps.flatMap((step, i) => ordersOf(steps.toSpliced(i, 1)).map((rest) => [step, ...rest]));

test('whatever the secret, one round of hidden runs exposes every unsafe plan', () => {
  const isSafe = (steps: readonly NewLeaderStep[]): boolean =>
    steps.slice(3).join() === 'write-current-epoch,ack' && steps.indexOf('append-synced') < steps.indexOf('fsync');
  const fixedRuns = STEP_ORDER_LAB.grounds.flatMap((ground) =>
    typeof ground === 'function' && ground(1) === ground(2) ? ground(1) : [],
  );
  const isExposed = (steps: readonly NewLeaderStep[]): boolean =>
    fixedRuns.some(
      (text) =>
        findScriptedHarm(text, {
          wrapDecisions: (table) => ({ ...table, zab: { ...table.zab, newLeaderPlan: steps } }),
        }) === 'unsafe',
    );
  expect(sampleOf(ordersOf(RIGHT), 12).filter((steps) => isExposed(steps) === isSafe(steps))).toEqual([]);
});

/** Each mistake with a seed whose hidden run shows it. */
test.for([
  [8, ['write-current-epoch', 'snapshot', 'append-synced', 'fsync', 'ack'], '`write-current-epoch` before `fsync`'],
  [8, ['snapshot', 'append-synced', 'write-current-epoch', 'fsync', 'ack'], '`write-current-epoch` before `fsync`'],
  [10, ['append-synced', 'fsync', 'write-current-epoch', 'snapshot', 'ack'], '`write-current-epoch` before `snapshot`'],
  [1, ['snapshot', 'append-synced', 'ack', 'fsync', 'write-current-epoch'], '`ack` before `fsync`'],
  [3, ['snapshot', 'append-synced', 'fsync', 'ack', 'write-current-epoch'], '`ack` before `write-current-epoch`'],
  [1, ['snapshot', 'fsync', 'append-synced', 'write-current-epoch', 'ack'], '`fsync` before `append-synced`'],
] as const)('seed %i exposes an unsafe plan: %s', async ([seed, steps, says]) => {
  const { marks, hidden } = await gradeOf('order', withPlan(steps), 1, seed);
  expect(hidden?.failed.length).toBeGreaterThan(0);
  expect(marks.flatMap(({ why }) => why).join('\n')).toContain(says);
});

test('answers about step pairs are graded correctly even when the submitted plan is unsafe', async () => {
  const late = ['snapshot', 'append-synced', 'write-current-epoch', 'ack', 'fsync'];
  const right = await gradeOf('order', withPlan(late), 1);
  expect(right.marks.at(-1)).toMatchObject({ points: 20, why: [] });
  const { marks } = await gradeOf('order', withPlan(late).replaceAll('matters: true', 'matters: false'), 1);
  expect(marks.at(-1)).toMatchObject({
    points: 5,
    why: expect.arrayContaining([expect.stringContaining('`ack` before `fsync`: ')]),
  });
});
