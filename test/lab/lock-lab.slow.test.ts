// Lab 4: locks are graded by what they do when requests are lost, sessions expire, and servers lag.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradingReportJson } from '../../src/cli/lab/json.ts';
import { embedStudentCode } from '../../src/lab/embed-code.ts';
import { withoutRepeatedErrors } from '../../src/lab/grade.ts';
import { PRACTICE_RUNS, type JudgedFailure } from '../../src/lab/lab.ts';
import { LOCK_LAB } from '../../src/lab/lock-lab.ts';
import { FIXED_SCENARIOS, sweepRequests } from '../../src/lab/lock/hidden-scenarios.ts';
import { findLockFailure, passesWithRecipe } from '../../src/lab/lock/judge.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { openSubmission, type Submission } from '../../src/lab/submission.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { everyNth, repeats, sampleWhere } from '../support/sample.ts';
import { CORRECT, STUCK, UNSAFE, WASTEFUL } from './lock/variants.ts';
import { gradeOf, solutionOf } from './solutions.ts';

const sandbox = await loadSandbox();
const submit = (source: string): Submission => openSubmission(LOCK_LAB, source, sandbox.open(source, 'lock.ts'));

/** The first failure in the hidden runs whose names contain `run`. */
function findFailure(source: string, run: string): JudgedFailure | null {
  const submission = submit(source);
  const grounds = [...FIXED_SCENARIOS, ...sweepRequests(submission)];
  for (const seed of [0, 1, 2, 3]) {
    for (const ground of grounds) {
      const text = typeof ground === 'function' ? ground(seed) : '';
      const failure = text.includes(run) ? findLockFailure(submission, text, 'hidden.yaml') : null;
      if (failure !== null && passesWithRecipe(LOCK_LAB, text)) return failure;
    }
  }
  return null;
}

test('the reference solution gets full points', async () => {
  const runs = repeats(45, 3);
  expect(await gradeOf('lock', solutionOf('lock'), runs)).toMatchObject({ points: 100, hidden: { held: runs } });
});

const CORRECT_LOCKS = Object.entries(CORRECT).map(([name, source], i) => ({ name, source, i }));

test.for(everyNth(CORRECT_LOCKS, 4, 1))(
  'a correct lock gets full points: $name',
  { tags: ['release'] },
  async ({ source, i }) => {
    expect(await gradeOf('lock', source, repeats(100, 3), 6 * i)).toMatchObject({ points: 100 });
  },
);

test.for(Object.entries(UNSAFE))(
  'an unsafe lock keeps none of the hidden points: %s',
  { tags: ['release'] },
  ([, [run, source, says]]) => {
    expect(findFailure(source, run)).toMatchObject({
      share: 0,
      seen: [expect.stringMatching(says), expect.stringContaining(run)],
    });
  },
);

test.for(Object.entries(STUCK))(
  'a lock that gets stuck keeps half of them: %s',
  { tags: ['release'] },
  ([, [run, source, says]]) => {
    expect(findFailure(source, run)).toMatchObject({
      share: 0.5,
      seen: [expect.stringMatching(says), expect.stringContaining(run)],
    });
  },
);

/** CI keeps the herds, which are the hardest to notice, a lock that polls, and one that's late. */
const WASTEFUL_LOCKS = sampleWhere(Object.entries(WASTEFUL), ([name]) =>
  /watches the holder|although it has a watch|through its watch/.test(name),
);

test.for(WASTEFUL_LOCKS)('a wasteful lock loses 10 points: %s', { tags: ['release'] }, async ([, [source, says]]) => {
  const { marks, points } = await gradeOf('lock', source, repeats(50, 1));
  expect([points, marks.filter(({ why }) => why.length > 0)]).toMatchObject([
    90,
    [{ why: [expect.stringMatching(says)], scenario: expect.any(String) }],
  ]);
});

test('the worst failure decides the points, and its saved run shows it', async () => {
  const source = STUCK['ignores Expired']![1].replace(
    /await zk\.multi\([^]*?\]\);/,
    'await zk.sync(own); await zk.get(own); await zk.set(path, data);',
  );

  const { marks, hidden } = await gradeOf('lock', source, 8);
  expect(hidden?.failed.map(({ error }) => error === null)).toEqual([true, false, false]);
  expect(marks[5]).toMatchObject({
    points: 0,
    why: [expect.stringContaining('after losing the lock'), expect.stringContaining('write is on the way')],
  });

  submit(source);
  expect(runToEnd(openRun(parseScenario(marks[5]!.scenario!, 'run.yaml'))).violation?.violation?.event).toBe(
    marks[5]!.event,
  );
});

test('a full practice meets every situation, however many requests the lock makes', { tags: ['release'] }, async () => {
  const source = CORRECT['syncs before every call, backs off, and retries its write']!;
  const runs = FIXED_SCENARIOS.length + sweepRequests(submit(source)).length;
  const task = { lab: 'lock', source, file: 'lock.ts', scenarios: [], seed: 0, seeds: PRACTICE_RUNS, isPractice: true };
  expect(runs).toBeGreaterThan(PRACTICE_RUNS);
  expect((await gradeInSandbox(task)).hidden).toMatchObject({ runs, held: runs });
});

test('a lock that lets nobody in earns nothing for being safe', { tags: ['release'] }, async () => {
  const { marks, points } = await gradeOf(
    'lock',
    solutionOf('lock', [['if (before === undefined) return own;', '']]),
    1,
  );
  expect([points, marks[5]?.why[0]]).toEqual([0, expect.stringContaining('`acquire` is stuck')]);
});

test('`run` explains a lock that made more requests than the recipe would have', async () => {
  const source = solutionOf('lock', [
    ['await patiently(() => zk.sync(root));', ''],
    ['const mine =', 'await patiently(() => zk.sync(root)); const mine ='],
  ]);

  const text = `
clients: [{ name: alice, servers: 's1, s2', timeout: 30s }]
script:
  - until: all serving
  - alice: create /lock
  - move: { client: alice, to: s1 }
  - wait: 100ms
  - stall: { server: s2, thread: CommitProcessor, for: 3s }
  - lose-reply: { client: alice, op: create }
  - { alice: lock /lock, within: 10s }
  - alice: unlock /lock
`;

  const file = join(newFolder(), 'lagging.yaml');
  writeFileSync(file, embedStudentCode(text, file, { id: 'lock' }, source));
  expect(await zablab(['run', file])).toMatchObject({
    code: 1,
    out: expect.stringContaining('I-RECIPE (recipes keep their guarantees) violated'),
  });
});

test('a grade folder from 0.6.0 is graded again, and its runs still open', async () => {
  const saved = newFolder();
  cpSync('test/kept/lab/lock-grades-0.6.0', saved, { recursive: true });
  expect(JSON.parse(readFileSync(join(saved, 'dee-lock.json'), 'utf8'))).toMatchObject({ marks: { length: 7 } });
  const argv = [
    'lab',
    'grade',
    'test/kept/lab/lock-class',
    '--runs',
    '5',
    '--secret',
    'winter',
    '--jobs',
    '1',
    '--out',
    saved,
    '--json',
  ];

  expect(gradingReportJson.parse(JSON.parse((await zablab(argv)).out)).submissions).toMatchObject([
    { marks: { length: 8 } },
  ]);

  const { code, out } = await zablab(['run', 'test/kept/lab/lock-grades-0.6.0/dee-lock-4.yaml']);
  expect([code, out]).toEqual([1, expect.stringContaining('after losing the lock')]);
});

test('a call to a method that Client lacks is named once for each of its two lines, with a suggestion', async () => {
  const { marks } = await gradeOf('lock', solutionOf('lock').replaceAll('zk.children(', 'zk.getChildren('), 1);
  expect(withoutRepeatedErrors(marks).flatMap(({ why }) => why.filter((line) => line.includes('lock.ts')))).toEqual([
    expect.stringMatching(/:73:.*Client has no method getChildren. Did you mean children/),
    expect.stringContaining(':50:'),
  ]);
});
