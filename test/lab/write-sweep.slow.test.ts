// The grader repeats an application's scenario with a fault at each write.

import { expect, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { embedApplication } from '../../src/lab/application/files.ts';
import { findFailure } from '../../src/lab/application/grade.ts';
import { sweepWrites } from '../../src/lab/application/sweep.ts';
import { taskForLab } from '../../src/lab/directory/load.ts';
import type { PublicScenario } from '../../src/lab/grade.ts';
import { isApplicationLab } from '../../src/lab/lab.ts';
import { gradeInSandbox, loadInterpreters } from '../../src/lab/sandbox/grade-task.ts';
import { CORRECT, UNSAFE } from './repair/designs.ts';

const LAB = requireLab('5', 'test');
if (!isApplicationLab(LAB)) throw new Error('lab 5 is an application');
await loadInterpreters(LAB);

/** A scenario with one process, which allows these faults. */
const scenarioOf = (faults: string): string => `program: starter.ts
ensemble: { servers: 1 }
clients: [{ name: worker, run: worker, timeout: 4s, faults: [${faults}] }]
script: [until: worker reports role done]`;

const programOf = (body: string): string => `export function frontend() {}
export async function worker(zk) { ${body}; zk.report({ role: 'done' }); }`;

const clicksOf = ({ text }: PublicScenario): string => /^clicks:\n((?: .*\n)*)/m.exec(text)?.[1] ?? '';

const sweep = (faults: string, body: string): string[] =>
  sweepWrites({
    file: 'own.yaml',
    text: embedApplication(LAB, { file: 'own.yaml', text: scenarioOf(faults) }, programOf(body)),
  }).map(clicksOf);

const skipsOf = (body: string): number[] =>
  sweep('lose-request', body).map((clicks) => Number(/skip: (\d+)/.exec(clicks)?.[1]));

test('a write gets every fault, but one that changes nothing is only lost and delayed', () => {
  const runs = sweep(
    'lose-request, lose-reply, pause, expire, crash',
    "await zk.create('/a'); await zk.create('/a').catch(() => {})",
  );
  const verbs = runs.map((clicks) => [...clicks.matchAll(/s, ([\w-]+):/g)].map(([, verb]) => verb).join());
  expect(verbs).toEqual(['lose-request', 'lose-reply', 'delay', 'expire', 'kill,start', 'lose-request', 'delay']);
});

test('reads are left out, and so are writes that differ from an earlier one only in numbers', () => {
  const body =
    "await zk.get('/'); for (const n of [1, 2]) await zk.create('/a' + n); for (const s of ['on', 'off']) await zk.set('/a1', s)";
  expect(skipsOf(body)).toEqual([0, 2, 3]);
});

test('a program that makes up names is swept at its first 12 writes', () => {
  expect(skipsOf("for (const name of 'ghijklmnopqrst') await zk.create('/' + name)")).toHaveLength(12);
});

/** Grades a program with one scenario, which is both public and swept. Returns the progress that was reported, too. */
async function gradeProgram(body: string, seeds: number) {
  const scenario = scenarioOf('lose-request, lose-reply');
  const files = { 'lab.yaml': 'id: own\ntitle: Own', 'public-1.yaml': scenario, 'hidden-sweep-1.yaml': scenario };
  const task = { ...taskForLab({ ...LAB, files }), source: programOf(body), file: 'own.ts', seed: 1, seeds };
  const progress: number[] = [];
  const { marks } = await gradeInSandbox(task, (runs) => progress.push(runs) > 0);
  return { marks, progress };
}

test('a failure in the sweep costs the hidden points even without random runs, and is saved with its fault', async () => {
  const { marks } = await gradeProgram("await zk.create('/a')", 0);
  expect(marks).toMatchObject([
    { points: 30 },
    { points: 0, scenario: expect.stringContaining('lose-request: { client: worker') },
  ]);
});

test.for([
  [3, [0, 0, 0, 0, 1, 2]],
  [5, [0, 0, 1, 1, 2, 3, 4]],
] as const)('two runs of the sweep replace a random one, up to half of %i', async ([seeds, expected]) => {
  const { progress } = await gradeProgram(
    "for (const path of ['/x', '/y']) await zk.create(path).catch(() => {})",
    seeds,
  );
  expect(progress).toEqual(expected);
});

test.for(Object.entries(UNSAFE))('lab 5 fails a queue that %s', { tags: ['release'] }, ([, { source, run, fault }]) => {
  const hidden = [...LAB.hunted, ...LAB.swept].find(({ file }) => file.includes(run))!;
  const scenario = { file: hidden.file, text: embedApplication(LAB, hidden, source) };
  const runs =
    fault === undefined ? [scenario] : sweepWrites(scenario).filter((each) => clicksOf(each).includes(fault));

  const failures = runs.flatMap((each) => findFailure(LAB, each)?.why ?? []);
  expect(failures).toContainEqual(expect.stringContaining('shop failed an assertion'));
});

test.for(Object.entries(CORRECT))(
  'lab 5 gives full points to a queue that %s',
  { tags: ['release'] },
  async ([, source]) => {
    expect(await gradeInSandbox({ ...taskForLab(LAB), source, file: 'repair.ts', seed: 1, seeds: 4 })).toMatchObject({
      points: 100,
    });
  },
);
