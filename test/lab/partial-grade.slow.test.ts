// A grade with too few runs says so wherever its score appears, and an interrupted one never passes for a whole one.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { studentPackageJson } from '../../src/cli/lab/package.ts';
import { findPartialGrade } from '../../src/lab/partial-grade.ts';
import { memoryTerminal, runInTerminal, zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { solutionOf } from './solutions.ts';

const WARNING = 'partial grade: only 1 of the 40 runs that a whole grade needs';

function submit(lab: string): string {
  const folder = newFolder();
  writeFileSync(join(folder, `${lab}.ts`), solutionOf(lab));
  return folder;
}

test('the terminal and every export say so, also for a saved grade, and the points and the exit code stay', async () => {
  const [folder, out] = [submit('vote'), newFolder()];
  const formats = ['csv', 'junit', 'gradescope', 'moodle'];
  const grade = (...flags: string[]) =>
    zablab(['lab', 'grade', folder, '--lab', 'vote', '--runs', '1', '--out', out, ...flags]);

  const first = await grade('--github', ...formats.flatMap((format) => [`--${format}`, join(out, format)]));
  expect(first.code).toBe(0);
  expect(first.out).toContain(`vote: 100 of 100 (${WARNING})\n`);
  expect(first.out).toContain(
    `::warning title=Partial grade::${WARNING}\n::notice title=Autograding complete::Points 100/100\n`,
  );

  for (const format of formats) expect(readFileSync(join(out, format), 'utf8'), format).toContain(WARNING);
  expect(readFileSync(join(out, 'csv'), 'utf8')).toContain(`,vote,100,100,${WARNING},\r\n`);
  const junit = readFileSync(join(out, 'junit'), 'utf8');
  expect(junit).toMatch(/<property name="vote\.[^"]*" value="partial grade.*<system-out>vote\..*: partial grade/s);
  expect(junit).toMatch(/<testcase .*>\n +<system-out>partial grade.*<\/system-out>\n +<\/testcase>/);
  expect(junit).not.toMatch(/<testcase .*partial grade/);

  expect((await grade('--quiet')).out).toBe(`vote: 100 of 100 (${WARNING})\n`);
  expect(JSON.parse((await grade('--json')).out).submissions[0].partial).toEqual({ runs: 1, runsNeeded: 40 });
});

test("lab 4 counts the situations of the student's own lock", async () => {
  const { out } = await zablab([
    'lab',
    'grade',
    submit('lock'),
    '--lab',
    'lock',
    '--runs',
    '1',
    '--secret',
    'winter',
    '--json',
  ]);
  const fixedOnly = findPartialGrade(requireLab('lock', 'test'), 1, { hidden: null });
  expect(JSON.parse(out).submissions[0].partial.runsNeeded).toBeGreaterThan(fixedOnly!.runsNeeded);
});

test.for(['happen', 'vote', 'order', 'sync', 'lock', 'repair', 'find', 'log'])(
  "a student's npm test of %s is whole",
  (id) => {
    const lab = requireLab(id, 'test');
    const [, runs = '400'] = /--runs (\d+)/.exec(JSON.stringify(studentPackageJson(lab, false, true))) ?? [];
    expect(findPartialGrade(lab, Number(runs), { hidden: null })).toBeNull();
    expect(findPartialGrade(lab, 2, { hidden: null }) === null).toBe(id === 'happen' || id === 'find');
  },
);

test.for(['docs/labs.md', 'docs/grading.md'])(
  'the first grade in %s has the fewest runs that make it whole',
  (page) => {
    const [, runs] = /^\$ npx zablab lab grade .*--runs (\d+)/m.exec(readFileSync(page, 'utf8')) ?? [];
    expect(findPartialGrade(requireLab('vote', 'test'), 1, { hidden: null })?.runsNeeded).toBe(Number(runs));
  },
);

test('an interrupted grading leaves every export alone, and says so', async () => {
  const [folder, out] = [newFolder(), newFolder()];
  for (const student of ['ann', 'bob']) {
    mkdirSync(join(folder, student));
    writeFileSync(join(folder, student, 'vote.ts'), solutionOf('vote'));
  }

  const earlier = Object.entries({
    csv: 'student,lab,points,of',
    junit: '<testsuites/>',
    moodle: 'Identifier,Full name,Grade,',
    words: '# Written answers',
  });
  const fileOf = (format: string): string => join(out, format === 'moodle' ? 'moodle.csv' : format);
  for (const [format, text] of earlier) writeFileSync(fileOf(format), text);
  const flags = earlier.flatMap(([format]) => [`--${format}`, fileOf(format)]);
  const ran = await zablab(['lab', 'grade', folder, '--runs', '1', '--jobs', '1', ...flags], { interruptAfter: 0 });

  expect(ran).toMatchObject({ code: 130, err: expect.stringMatching(/nothing was written to .*csv/) });
  for (const [format, text] of earlier) expect(readFileSync(fileOf(format), 'utf8'), format).toBe(text);
});

test("a grade that ends after Ctrl-C is neither saved nor exported, because the student's compiler got it too", async () => {
  const out = newFolder();
  const terminal = { ...memoryTerminal({ out: '', err: '' }), signal: AbortSignal.abort() };
  const flags = ['--lab', 'vote', '--runs', '1', '--out', out, '--gradescope', join(out, 'results.json')];
  const code = await runInTerminal(['lab', 'grade', submit('vote'), ...flags], terminal);
  expect([code, readdirSync(out)]).toEqual([130, []]);
});
