// Lab 7 in the page: the same program runs in a sandbox instead of a separate process.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateRunPlan } from '../../src/lab/replicated-log/plan.ts';
import { executePlan } from '../../src/lab/replicated-log/run.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { openLogPrograms } from '../../src/lab/sandbox/log-programs.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { inProcess } from './log/in-process.ts';

const REFERENCE = readFileSync('test/lab/log/reference.ts', 'utf8');
const STARTER = readFileSync('docs/labs/07-a-log-of-your-own/starter.ts', 'utf8');

test('a run in the sandbox has the same hash as one outside it', async () => {
  const programs = openLogPrograms(await loadSandbox(), REFERENCE, 'log.ts');
  for (const step of [2, 6])
    expect(executePlan(generateRunPlan(step, 3), programs)).toMatchObject({
      hash: executePlan(generateRunPlan(step, 3), inProcess(REFERENCE)).hash,
      violation: null,
    });
});

const graded = (source: string) => gradeInSandbox({ lab: 'log', file: 'log.ts', source, scenarios: [], seed: 13, seeds: 1 });

test('the sandbox grades correct, incorrect, and invalid programs', async () => {
  expect(await graded(REFERENCE)).toMatchObject({ points: 100, of: 100 });
  const forgets = REFERENCE.replace('    persist({ vote: [term, who] });\n', '');
  expect(forgets).not.toBe(REFERENCE);
  const { marks } = await gradeInSandbox({ lab: 'log', file: 'log.ts', source: forgets, scenarios: [], seed: 2, seeds: 1 });
  const shown = marks.find(({ diagram }) => diagram !== undefined);
  expect(shown?.why.join(' ')).toContain('election safety');
  expect(shown?.diagram).toMatch(/^<svg [\s\S]*class="arrow"[\s\S]*election safety violated[\s\S]*<\/svg>\n$/);
  expect((await graded(STARTER)).marks[0]?.story).toMatch(/s1 receives .* from c\d[^]* rejects/);
  const endless = STARTER.replace('refuse(request);', 'for (;;);');
  expect((await graded(endless)).marks[0]?.why.join(' ')).toContain('infinite loop');
  expect((await graded('const')).marks).toMatchObject([{ title: 'the file loads', points: 0 }]);
  expect((await graded('let x = 1;')).marks[0]?.why[0]).toContain('the loop');
});

test.for([
  ['refuse(request);', 'console.log(request);', /log.ts:41:1: console.log\(\) prints.* Use log\(\)/],
  ['class Server {', 'console.info(1); class Server {', /log.ts:23:1: .*console.info\(\) prints/],
  ['class Server {', 'const buffer = []; class Server {', /syntax error/],
  [/^import .*/m, '', /the main loop needs this line/],
] as const)('an edit that breaks the saved file fails in the sandbox too: %s to %s', async ([before, after, message]) => {
  expect((await graded(STARTER.replace(before, after))).marks[0]?.why.join(' ')).toMatch(message);
});

test("standard error and a student's own loop are allowed", async () => {
  const source = REFERENCE.replace(/^(.* the loop\n)[^]*/m, "console.error(1);\n$1import { createInterface } from 'node:readline';");
  expect(source).toContain('node:readline');
  expect(executePlan(generateRunPlan(1, 3), openLogPrograms(await loadSandbox(), source, 'log.ts')).violation).toBeNull();
});
