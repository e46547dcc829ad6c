import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateRunPlan, PRACTICE_SEEDS, seedsForStep } from '../../../src/lab/replicated-log/plan.ts';
import { RESTART_RUNS } from '../../../src/lab/replicated-log/scripted-restarts.ts';
import { SCRIPTED_RUNS } from '../../../src/lab/replicated-log/scripted-runs.ts';
import { FIRST_SEARCH_SEED } from '../../../src/lab/replicated-log/search/cases.ts';
import { LOG_LAB_STEPS } from '../../../src/lab/replicated-log/steps.ts';

test.for([0, 7, 2 ** 40 - 1])('practice runs from seed %d play every scene of every step', (first) => {
  for (const [i, scenes] of SCRIPTED_RUNS.entries()) {
    const played = seedsForStep(i + 1, first, PRACTICE_SEEDS).flatMap((seed) => generateRunPlan(i + 1, seed).script ?? []);
    expect(new Set(played.filter(({ search }) => search === undefined))).toEqual(new Set([...scenes, ...(RESTART_RUNS[i + 1] ?? [])]));
  }
});

test.for([
  [3, 10_701_121_488_517, 'a vote request arrives after another candidate has won'],
  [6, 10_701_121_488_517, 'a leader is reelected, and acks from its earlier epoch arrive'],
  [7, 10_701_121_488_517, 'a server crashes while it compacts its log'],
  [6, 15_112_148_851_701, 'a follower restarts right after it acks entries that replace 1 of its own'],
] as const)('a printed seed keeps its run: step %d, seed %d', ([step, seed, about]) => {
  expect(generateRunPlan(step, seed).script?.about).toBe(about);
});

test("the handout says how many runs there are, not counting the search's", () => {
  const count = (runs: number): number =>
    LOG_LAB_STEPS.flatMap((_, i) => seedsForStep(i + 1, 0, runs)).filter((seed) => seed < FIRST_SEARCH_SEED).length;
  const handout = readFileSync('docs/labs/07-a-log-of-your-own/handout.md', 'utf8');
  expect(handout).toContain(`${count(2 * PRACTICE_SEEDS)} hidden runs`);
  expect(handout).toContain(`and ${count(PRACTICE_SEEDS)} runs`);
});
