// A situation counts only if ZooKeeper's own code passes it, so one that it fails would silently test nothing.

import { expect, test } from 'vitest';
import { ROUND_RUNS } from '../../src/lab/hidden-settings.ts';
import type { HiddenRunSetting } from '../../src/lab/lab.ts';
import { LOCK_LAB } from '../../src/lab/lock-lab.ts';
import { FIXED_SCENARIOS, sweepRequests } from '../../src/lab/lock/hidden-scenarios.ts';
import { passesWithRecipe } from '../../src/lab/lock/judge.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { openSubmission } from '../../src/lab/submission.ts';
import { SYNC_LAB } from '../../src/lab/sync-lab.ts';
import { VOTE_LAB } from '../../src/lab/vote-lab.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { repeats } from '../support/sample.ts';
import { solutionOf } from './solutions.ts';

const SEEDS = Array.from({ length: repeats(8, 1) }, (_, i) => 2 ** 39 + i);
const textsOf = (grounds: readonly HiddenRunSetting[]): string[] =>
  grounds.flatMap((ground) => (typeof ground === 'function' ? SEEDS.map((seed) => ground(seed)) : []));

test.for([VOTE_LAB, SYNC_LAB])(
  "lab $number: practice meets every situation, and ZooKeeper's code passes it",
  { tags: ['release'] },
  ({ grounds }) => {
    expect(grounds.length).toBeLessThanOrEqual(ROUND_RUNS);
    expect(textsOf(grounds).filter((text) => !runToEnd(openRun(parseScenario(text, 'hidden.yaml'))).ok)).toEqual([]);
  },
);

test("lab 4: ZooKeeper's recipe passes every run with a lagging server", async () => {
  const source = solutionOf('lock');
  const submission = openSubmission(LOCK_LAB, source, (await loadSandbox()).open(source, 'lock.ts'));
  const lagging = textsOf([...FIXED_SCENARIOS, ...sweepRequests(submission)]).filter((text) => text.includes('stall'));
  expect(lagging.length).toBeGreaterThan(4);
  expect(lagging.filter((text) => !passesWithRecipe(LOCK_LAB, text))).toEqual([]);
});
