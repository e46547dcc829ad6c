// Lab 0: each goal can be reached with the number of lines that the lab states, and only with lines in the right place.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeOf, solutionOf } from './solutions.ts';

test('the reference solution gets full points', async () => {
  expect(await gradeOf('happen', solutionOf('happen'), 1)).toMatchObject({ points: 100, of: 100 });
});

test("a partition without groups gets an example, and the handout's partition causes a stale read", async () => {
  const withLine = async (line: string) =>
    (await gradeOf('happen', solutionOf('happen', [['- hold: { type: COMMIT, to: s1 }', line]]), 1)).marks[2];
  expect((await withLine('- partition: s3'))?.why.join()).toMatch(
    /^happen\.yaml:\d+:\d+: .*list of groups.* For example: partition: \[\[s3\]/,
  );
  const [shown = ''] = /- partition: .*/.exec(readFileSync('docs/labs/00-make-it-happen/handout.md', 'utf8')) ?? [];
  expect(await withLine(shown)).toMatchObject({ points: 25 });
});

test('the grader explains an extra line, a missed goal, an invalid line, and a missing answer', async () => {
  const source = solutionOf('happen', [
    ['- pause: leader', '- pause: leader\n  - wait: 1ms'],
    ['{ type: PROPOSAL, to: s1 }', '{ type: PROPOSAL, to: s2 }'],
    ['- hold: { type: COMMIT, to: s1 }', '- hald: s1'],
    ['public-5-cut-it-off', 'public-6'],
  ]);
  const { marks } = await gradeOf('happen', source, 1);
  expect(marks.map(({ points, why }) => [points, why.join()])).toEqual([
    [20, expect.stringContaining('2 lines, but it can be done in 1')],
    [0, expect.stringContaining('1.3 not in log of s1')],
    [0, expect.stringMatching(/^happen\.yaml:\d+:\d+: .*"hald"/)],
    [0, expect.stringContaining('public-5-cut-it-off')],
  ]);
});

test('an empty answer runs, and reaches no goal', async () => {
  const { marks } = await gradeOf('happen', solutionOf('happen').replaceAll(/:\n(?: .*\n)+/g, ': []\n'), 1);
  expect(marks.filter(({ points, event }) => points > 0 || event === undefined)).toEqual([]);
});
