// Experiments on scenarios whose clients run programs.

import { expect, test } from 'vitest';
import type { ExperimentJson } from '../../src/cli/experiment/experiment-json.ts';
import { zablab } from '../support/command-line.ts';

test("a program's work has no lost writes, and a run's command repeats it with its options", async () => {
  const { out } = await zablab('run apps/lock --set findOwnZnode=false --seeds 1..2 --jobs 1 --json'.split(' '));
  const { units, runs } = JSON.parse(out) as ExperimentJson;
  const { replay, traceHash, measurements } = runs[1]!;
  expect(measurements).toHaveProperty('turns outage');
  expect(Object.keys({ ...units, ...measurements }).join()).not.toMatch(/lost|unknown/);
  expect(replay).toContain('--set findOwnZnode=false');
  expect(JSON.parse((await zablab([...replay.split(' ').slice(1), '--json'])).out)).toMatchObject({ traceHash });
});
