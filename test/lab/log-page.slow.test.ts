// Lab 7 in the page: the same program runs in a sandbox instead of a separate process.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateRunPlan } from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { openLogPrograms } from '../../src/lab/sandbox/log-programs.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { repeats, sampleOf } from '../support/sample.ts';
import { inProcess } from './log/in-process.ts';

const REFERENCE = readFileSync('test/lab/log/reference.ts', 'utf8');
const STARTER = readFileSync('docs/labs/07-a-log-of-your-own/starter.ts', 'utf8');

test('a run in the sandbox has the same hash as one outside it', async () => {
  const programs = openLogPrograms(await loadSandbox(), REFERENCE, 'log.ts');
  for (const step of [2, 6]) {
    expect(executePlan(generateRunPlan(step, 3), programs)).toMatchObject({
      hash: executePlan(generateRunPlan(step, 3), inProcess(REFERENCE)).hash,
      violation: null,
    });
  }
});

const STEPS = [1, 2, 3, 4, 5, 6, 7];

/** CI grades only the steps up to `lastStep`. */
const graded = (source: string, lastStep = 1, seed = 13) =>
  gradeInSandbox({
    lab: 'log',
    file: 'log.ts',
    source,
    scenarios: [],
    seed,
    seeds: 1,
    steps: sampleOf(STEPS, lastStep),
  });

test('the sandbox grades correct, incorrect, and invalid programs', async () => {
  const points = repeats(100, 15);
  expect(await graded(REFERENCE, 2)).toMatchObject({ points, of: points });
  const [starter] = (await graded(STARTER)).marks;
  expect(starter?.story).toMatch(/s1 receives .* from c\d[^]* rejects/);
  expect(starter?.storySteps?.at(-1)).toMatchObject({ role: 'failure', isFolded: false, place: { file: 'log.ts' } });
  const endless = STARTER.replace('refuse(request);', 'for (;;);');
  expect((await graded(endless)).marks[0]?.why.join(' ')).toContain('infinite loop');
  expect((await graded('const')).marks).toMatchObject([{ title: 'the file loads', points: 0 }]);
  expect((await graded('let x = 1;')).marks[0]?.why[0]).toContain('the loop');
});

test('the sandbox minimizes and draws a failure with several servers', { tags: ['release'] }, async () => {
  const forgets = REFERENCE.replace('    persist({ vote: [term, who] });\n', '');
  expect(forgets).not.toBe(REFERENCE);
  const { marks } = await graded(forgets, 3, 2);
  const shown = marks.find(({ diagram }) => diagram !== undefined);
  expect(shown?.why.join(' ')).toContain('election safety');
  expect(shown?.diagram).toMatch(/^<svg [\s\S]*class="arrow [\s\S]*election safety violated[\s\S]*<\/svg>\n$/);
});

test.for([
  ['refuse(request);', 'console.log(request);', /log.ts:41:1: console.log\(\) prints.* Use log\(\)/],
  ['class Server {', 'console.info(1); class Server {', /log.ts:23:1: .*console.info\(\) prints/],
  ['class Server {', 'const buffer = []; class Server {', /syntax error/],
  [/^import .*/m, '', /the main loop needs this line/],
] as const)(
  'an edit that breaks the saved file fails in the sandbox too: %s to %s',
  async ([before, after, message]) => {
    expect((await graded(STARTER.replace(before, after))).marks[0]?.why.join(' ')).toMatch(message);
  },
);

test("standard error and a student's own loop are allowed", async () => {
  const source = REFERENCE.replace(
    /^(.* the loop\n)[^]*/m,
    "console.error(1);\n$1import { createInterface } from 'node:readline';",
  );
  expect(source).toContain('node:readline');
  expect(
    executePlan(generateRunPlan(1, 3), openLogPrograms(await loadSandbox(), source, 'log.ts')).violation,
  ).toBeNull();
});
