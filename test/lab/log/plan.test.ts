import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateRunPlan, PRACTICE_SEEDS, seedsForStep } from '../../../src/lab/replicated-log/plan.ts';
import { RESTART_RUNS } from '../../../src/lab/replicated-log/scripted-restarts.ts';
import { SCRIPTED_RUNS } from '../../../src/lab/replicated-log/scripted-runs.ts';
import { FIRST_SEARCH_SEED } from '../../../src/lab/replicated-log/search/cases.ts';
import { FIRST_SIZED_SEED, measuringSeeds, sizedSeeds } from '../../../src/lab/replicated-log/sized-runs.ts';
import type { RunOutcome } from '../../../src/lab/replicated-log/state.ts';
import { LOG_LAB_STEPS } from '../../../src/lab/replicated-log/steps.ts';

test.for([0, 7, 2 ** 40 - 1])('practice runs from seed %d play every scene of every step', (first) => {
  for (const [i, scenes] of SCRIPTED_RUNS.entries()) {
    const seeds = seedsForStep(i + 1, first, PRACTICE_SEEDS).filter((seed) => seed < FIRST_SIZED_SEED);
    const played = seeds.flatMap((seed) => generateRunPlan(i + 1, seed).script ?? []);
    expect(new Set(played.filter(({ search }) => search === undefined))).toEqual(
      new Set([...scenes, ...(RESTART_RUNS[i + 1] ?? [])]),
    );
  }
});

test.for([
  [3, 10_701_121_488_517, 'a vote request arrives after another candidate has won'],
  [6, 10_701_121_488_517, 'a leader is reelected, and acks from its earlier epoch arrive'],
  [7, 10_701_121_488_517, 'a server crashes while it compacts its log'],
  [6, 15_112_148_851_701, 'a follower restarts right after it acks entries that replace 1 of its own'],
  [6, 40_000_000_000_000, 'a client fills the log'],
  [5, 40_214_885_104_803, 'a new leader finds conflicting entries on a follower, after a client has filled the log'],
] as const)('a printed seed keeps its run: step %d, seed %d', ([step, seed, about]) => {
  expect(generateRunPlan(step, seed).script?.about).toBe(about);
});

/** The scripts of a step for a program that compacts at this write. */
function sizedScripts(step: number, first: number, write: number, rounds: number) {
  const plan = generateRunPlan(step, measuringSeeds(step, first)[0]!);
  const measured = {
    plan,
    entries: [],
    attempts: [{ n: write, entries: 0 }],
    firstCompaction: 0,
  } as unknown as RunOutcome;
  return sizedSeeds(measured, first, rounds).map((seed) => generateRunPlan(step, seed).script!);
}

test.for([5, 6])(
  "practice has every sized script of step %d that a longer grade has, and they don't make too many writes",
  (step) => {
    expect(new Set(sizedScripts(step, 0, 1, 1).map(({ cues }) => JSON.stringify(cues))).size).toBe(
      SCRIPTED_RUNS[step - 1]!.length,
    );

    for (const write of [1, 26, 51, 101, 500]) {
      const practice = sizedScripts(step, 0, write, 1);
      expect(sizedScripts(step, 2 ** 40 - 1, write, 2)).toEqual([...practice, ...practice]);

      const puts = practice.flatMap(({ cues }) =>
        cues.flatMap((cue) => (cue.do === 'ask' && cue.op === 'put' ? cue.count : [])),
      );
      expect(puts).toHaveLength(practice.length);
      expect(puts.reduce((sum, count) => sum + count)).toBeLessThanOrEqual(200);
    }
  },
);

test("the handout says how many runs there are, not counting the search's and the sized ones", () => {
  const count = (runs: number): number =>
    LOG_LAB_STEPS.flatMap((_, i) => seedsForStep(i + 1, 0, runs)).filter((seed) => seed < FIRST_SEARCH_SEED).length;
  const handout = readFileSync('docs/labs/07-a-log-of-your-own/handout.md', 'utf8');
  expect(handout).toContain(`${count(2 * PRACTICE_SEEDS)} hidden runs`);
  expect(handout).toContain(`and ${count(PRACTICE_SEEDS)} runs`);
});
