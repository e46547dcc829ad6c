// Lab 7: a correct log gets full marks in two languages. Common mistakes are detected, and misbehaving programs get an
// explanation.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeLogLab } from '../../src/cli/workers/log-grader.ts';
import type { Grade } from '../../src/lab/grade.ts';
import { checkProgram } from '../../src/lab/replicated-log/check-program.ts';
import { gradeLogSteps, LOG_LAB } from '../../src/lab/replicated-log/log-lab.ts';
import { generateRunPlan } from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { edited, type Edits } from './log/edits.ts';
import { inProcess } from './log/in-process.ts';

const PYTHON = readFileSync('test/lab/log/reference.py', 'utf8');
const TYPESCRIPT = readFileSync('test/lab/log/reference.ts', 'utf8');

/** Its runs have few crashes. After each one, a process has to start, which takes longer than anything else. */
const SEED = 13;

/** The first three steps have requests, restarts, and messages between servers, which is all that a process sees. */
const STEPS = sampleOf([1, 2, 3, 4, 5, 6, 7], 3);
const FULL_POINTS = repeats(100, 30);

/** Grades a submission that runs in real processes. */
async function graded(file: string, source: string, steps = STEPS): Promise<Grade> {
  const result = await gradeLogLab({ lab: 'log', file, source, scenarios: [], seed: SEED, seeds: 1, steps }, () => {});
  if ('grade' in result) return result.grade;
  throw new Error(result.notJudged);
}

const whyOf = ({ marks }: Pick<Grade, 'marks'>): string =>
  marks.flatMap(({ why, story = '' }) => [...why, story]).join('\n');

test('Raft gets full points in Python and TypeScript when run as processes', { tags: ['release'] }, async () => {
  expect(await graded('log.py', PYTHON)).toMatchObject({ points: FULL_POINTS, of: FULL_POINTS });
  expect(await graded('log.ts', TYPESCRIPT)).toMatchObject({ points: FULL_POINTS, of: FULL_POINTS });
});

test('each starter runs and gets no points', async () => {
  const steps = sampleOf(STEPS, 1);
  for (const ending of ['.py', '.ts']) {
    const starter = await graded(
      `log${ending}`,
      readFileSync(`docs/labs/07-a-log-of-your-own/starter${ending}`, 'utf8'),
      steps,
    );
    expect(starter.marks.map(({ points }) => points)).toEqual(steps.map(() => 0));
    expect(whyOf(starter)).toMatch(/c\d got no reply/);
  }
});

test('the same seed gives the same run', () => {
  for (const step of [2, 5, 6]) {
    const hashes = [1, 2].map(() => executePlan(generateRunPlan(step, 3), inProcess(TYPESCRIPT)).hash);
    expect(hashes[0]).toBe(hashes[1]);
  }
});

test('a failure is reported with its smallest failing run', () => {
  const programs = inProcess(edited(TYPESCRIPT, [['    persist({ vote: [term, who] });\n', '']]));
  const lab = { ...LOG_LAB, steps: sampleOf(LOG_LAB.steps, 3) };

  // A script would find it too, but a random run has more to remove.
  const programCheck = checkProgram({ used: programs, fresh: programs }, lab, 2, 1, { suspect: 2 });
  let next = programCheck.next();
  while (next.done !== true) next = programCheck.next();
  const marks = gradeLogSteps(next.value);
  const why = whyOf({ marks });
  expect(why).toMatch(/election safety.*\ns\d and s\d both became leader of epoch \d+[\s\S]*crashes/);
  expect(/\(seed (\d+)\)/.exec(why)?.[1]).toBe(/, seed (\d+), minimized/.exec(why)?.[1]);
  expect(marks[2]?.diagram).toMatch(/^<svg [\s\S]*class="arrow [\s\S]*election safety violated[\s\S]*<\/svg>\n$/);
});

const REQUESTED = '        n, value = self.done';

test.for<[string, string, RegExp]>([
  ['prints', 'print("hello")', /printed `hello`, which is not a JSON object/],
  [
    'ends',
    'r["nothing"]',
    /^Exception \(seed[^]*threw `KeyError: 'nothing'`[^]*Traceback[^]*s1 throws .*\(log\.py:\d+, called from/,
  ],
  ['floods', 'for i in range(100000): log("x" * 50)', /printed more than 1000000 bytes/],
  ['sends to nobody', 'send("s9", 1)', /"to" must be one of s1/],
])('a program that %s gets no points and an explanation', { tags: ['release'] }, async ([, line, says]) => {
  const grade = await graded('log.py', edited(PYTHON, [[REQUESTED, `        ${line}\n${REQUESTED}`]]));
  expect(grade.points).toBe(0);
  expect(whyOf(grade)).toMatch(says);
});

test('a program that never replies times out ungraded', async () => {
  const source = edited(PYTHON, [[REQUESTED, `        import time\n        time.sleep(600)\n${REQUESTED}`]]);
  await expect(graded('log.py', source)).rejects.toThrow(/in step 1, seed 13: s1 .* 5 s/);
});

test('a program that keeps global state is rerun in fresh processes', { tags: ['release'] }, async () => {
  const counts: Edits = [
    ['class Server:', 'SEEN = []\n\n\nclass Server:'],
    ['        self.log = []\n', '        SEEN.append(me)\n        log(len(SEEN))\n        self.log = []\n'],
  ];
  const { marks, points } = await graded('log.py', edited(PYTHON, counts), sampleOf(STEPS, 2));
  expect([points, marks.at(-1)?.title]).toEqual([
    repeats(100, 15),
    expect.stringContaining('keeps state across restarts'),
  ]);
});
