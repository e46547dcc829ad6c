// Lab 5, and instructors' labs of the same kind.

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { taskForLab, withoutHiddenFiles } from '../../src/lab/directory/load.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { sampleOf } from '../support/sample.ts';
import { edited } from './log/edits.ts';
import { FIXES, REPAIRED, STARTER } from './repair/fixes.ts';
import { skipPacking } from './skip-packing.ts';

const LAB = requireLab('5', 'test');
const LATER_SCENARIO = /(?:public-[23]|hidden)-.*\.yaml$/;
/** The lab with only its first scenario. */
const SHORT_LAB = Object.fromEntries(Object.entries(LAB.files).filter(([name]) => !LATER_SCENARIO.test(name)));
const grade = (source: string, files = LAB.files) =>
  gradeInSandbox({ ...taskForLab({ ...LAB, files }), source, file: 'repair.ts', seed: 1, seeds: 3 });
const pointsOf = async (source: string): Promise<number[]> => (await grade(source)).marks.map(({ points }) => points);

test.for(sampleOf([0, 1, 2], 1))('fix %i earns the points of one scenario', { tags: ['release'] }, async (i) => {
  expect(await pointsOf(edited(STARTER, [FIXES[i]!]))).toEqual([0, 0, 0, 0].with(i, 10));
});

test('all three fixes together pass the hunt', { tags: ['release'] }, async () => {
  expect(await pointsOf(REPAIRED)).toEqual([10, 10, 10, 70]);
});

test('an answer that remembers only the latest order fails when an old call arrives late', async () => {
  const remembersLatest = `zk.create('/state/last', '').catch(ignore('NODEEXISTS'));
    const last = await zk.get('/state/last');
    if (last.text === order) return;
    await zk.multi([{ set: '/state/last', data: order, version: last.stat.version }, { create: '/queue/job-', data: order, sequential: true }])`;
  const late = Object.entries(LAB.files).filter(([name]) => name.startsWith('hidden-sweep-4'));
  const { marks } = await grade(edited(REPAIRED, [[FIXES[2][1], remembersLatest]]), {
    ...SHORT_LAB,
    ...Object.fromEntries(late),
  });
  expect(marks).toMatchObject([
    { points: 30 },
    { points: 0, why: expect.arrayContaining([expect.stringContaining('too much was booked')]) },
  ]);
});

test('the hunt catches a fix that only suits its scenario', { tags: ['release'] }, async () => {
  const [, [separate, atomic]] = FIXES;
  const source = edited(REPAIRED, [[atomic, separate.replace(';', ".catch(ignore('CONNECTIONLOSS'));")]]);
  const { marks } = await grade(source, withoutHiddenFiles(LAB));
  expect(marks.map(({ points }) => points)).toEqual([10, 10, 10, 0]);
  expect(marks[3]).toMatchObject({
    why: [expect.stringContaining('shop failed an assertion')],
    scenario: expect.stringContaining('clicks:'),
  });
});

test('the hunt catches a program that passes its scenario but survives no fault', async () => {
  const scenario = `name: One worker
program: starter.ts
ensemble: { servers: 1 }
clients: [{ name: worker, run: worker, timeout: 4s }]
script: [until: worker reports role reading]`;
  const source = `export function frontend() {}
export async function worker(zk) {
  zk.report({ role: 'reading' });
  for (;;) {
    await zk.get('/').catch(() => zk.assert(false, 'the read failed'));
    await zk.sleep(500);
  }
}`;
  const { marks } = await grade(source, { ...SHORT_LAB, 'public-1-a-worker-dies.yaml': scenario });
  expect(marks).toMatchObject([
    { points: 30 },
    {
      points: 0,
      why: expect.arrayContaining([expect.stringContaining('the read failed')]),
      scenario: expect.stringContaining('clicks:'),
    },
  ]);
});

test("a failure comes with the student's last prints, but not the lab's own", { tags: ['release'] }, async () => {
  const source = edited(STARTER, [
    ["zk.report({ role: 'booking' });", 'for (let i = 1; i <= 7; i++) console.log(i); $&'],
  ]);
  const line = source.split('\n').findIndex((text) => text.includes('console.log')) + 1;
  const shop = `${LAB.files['shop.ts']}\nsetInterval(() => console.log('tick'), 100);`;
  const { marks } = await grade(source, { ...SHORT_LAB, 'shop.ts': shop });

  const printed = [3, 4, 5, 6, 7].map((i) =>
    expect.stringMatching(new RegExp(`^[\\d.]+ s, worker\\d at repair.ts:${line}: ${i}$`)),
  );
  expect(marks[0]?.output).toEqual(printed);
});

test("zkCli's name for the version is pointed out with its line", { tags: ['release'] }, async () => {
  const source = edited(REPAIRED, [['stat.version', 'stat.dataVersion']]);
  const line = source.split('\n').findIndex((text) => text.includes('dataVersion')) + 1;
  const { points, marks } = await grade(source);

  expect(points).toBe(30);
  expect(marks[3]?.why).toContain(
    `Warning for repair.ts:${line}: a Stat has no field "dataVersion". Did you mean version?`,
  );
});

test.for([
  'export function frontend() {} export function worker() {}',
  'export function frontend(zk) { zk.assert = () => {}; zk.onCall(() => {}); } export function worker(zk) { zk.report({ booked: 9 }); }',
  'export function worker() {}',
  'const',
])('`%s` earns nothing', { tags: ['release'] }, async (source) => {
  expect(await grade(source)).toMatchObject({ points: 0, of: 100 });
});

test(
  'a copy of the lab hands out only what its public scenarios use, and refuses a scenario that needs no work',
  { tags: ['release'] },
  async () => {
    skipPacking();
    const [lab, student] = [newFolder(), newFolder()];
    cpSync('docs/labs/05-fix-a-work-queue', lab, { recursive: true, filter: (path) => !LATER_SCENARIO.test(path) });
    const scenario = readFileSync(join(lab, 'public-1-a-worker-dies.yaml'), 'utf8');
    for (const name of ['solution.ts', 'answer.ts', 'repair.ts']) writeFileSync(join(lab, name), REPAIRED);
    cpSync(join(lab, 'shop.ts'), join(lab, 'strict.ts'));
    writeFileSync(join(lab, 'hidden-1.yaml'), scenario.replace('shop.ts', 'strict.ts'));
    expect(await zablab(['lab', 'start', lab, student])).toMatchObject({ code: 0 });
    expect(
      readdirSync(student, { recursive: true, encoding: 'utf8' })
        .filter((name) => /\.ts$|hidden/.test(name))
        .sort()
        .join(' '),
    ).toBe('lab/session.ts lab/shop.ts lab/starter.ts repair.ts sandbox.d.ts session.ts shop.ts');

    expect(readFileSync(join(student, 'repair.ts'), 'utf8')).toBe(STARTER);
    writeFileSync(join(student, 'shop.ts'), 'export function shop(zk) { zk.report({ booked: 9 }); }');
    expect(await zablab(['lab', 'grade', student, '--lab', lab, '--quiet'])).toMatchObject({
      out: 'repair: 0 of 100\n',
      err: '',
    });

    writeFileSync(join(lab, 'public-0.yaml'), scenario.replace(/ {2}- start: [^]*/, ''));
    expect((await zablab(['lab', 'start', lab, newFolder()])).err).toContain('empty functions pass');
  },
);
