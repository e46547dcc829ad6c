// A student's own test retries the last failure first, and keeps it until it passes.

import { appendFileSync, cpSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { gradingReportJson } from '../../src/cli/lab/json.ts';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { embedApplication } from '../../src/lab/application/files.ts';
import { taskForLab } from '../../src/lab/directory/load.ts';
import type { GradedItem } from '../../src/lab/grade.ts';
import { isApplicationLab } from '../../src/lab/lab.ts';
import { findLastFailure, type LastFailure } from '../../src/lab/last-failure.ts';
import { gradeInSandbox } from '../../src/lab/sandbox/grade-task.ts';
import { zablab, type Ran } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { solutionOf } from './solutions.ts';

const KEPT_RUN = 'runs/ann-quorum-1.yaml';
const RECORD = 'runs/.ann-quorum.last-failure';
const CORRECT = 'export const containsQuorum = (sids, voters) => sids.length > voters.length / 2;';
const FAILS_WITH_FIVE = CORRECT.replace('=> ', "=> voters.length === 5 ? (console.log('five'), false) : ");
const NO_QUORUM = 'export const containsQuorum = () => 1 < 0;';

/** Enters a student's directory whose last failure has five servers. The lab's only scenario has three. */
function enterPractice(): void {
  const [before, folder] = [process.cwd(), newFolder()];
  cpSync('test/kept/lab/practice-0.13.0', folder, { recursive: true });
  process.chdir(`${folder}/ann`);
  onTestFinished(() => process.chdir(before));
}

function grade(source: string, ...flags: string[]): Promise<Ran> {
  writeFileSync('quorum.ts', source);
  return zablab(['lab', 'grade', '.', '--lab', '../lab', '--runs', '1', '--out', 'runs', ...flags]);
}

async function retry(id: string, source: string, failure: LastFailure): Promise<GradedItem | undefined> {
  const task = { ...taskForLab(requireLab(id, 'test')), source, file: `${id}.ts`, seed: 0, seeds: 1, retry: failure };
  return (await gradeInSandbox(task)).marks[0];
}

test('a failure that still happens comes first with its prints, and stands beside full marks until it passes', async () => {
  enterPractice();
  const saved = readFileSync(KEPT_RUN, 'utf8');

  const failing = await grade(FAILS_WITH_FIVE);
  expect(failing.code).toBe(0);
  expect(failing.out).toMatch(
    /^The run that failed last time still fails:[^]*printed:\s+five[^]*: (\d+) of \1\n +The run that failed last time still fails/,
  );

  expect(readFileSync(KEPT_RUN, 'utf8')).toBe(saved);

  const passing = await grade(CORRECT);
  expect(passing.out).toMatch(/^The run that failed last time passes now\./);
  expect([existsSync(KEPT_RUN), existsSync(RECORD)]).toEqual([false, false]);
});

test.for(['', '# mine\n'])('a last failure that passes leaves a copy only if it was edited: %j', async (edit) => {
  enterPractice();
  rmSync(KEPT_RUN);
  await grade(NO_QUORUM);
  appendFileSync(KEPT_RUN, edit);

  // After this, the saved grade doesn't have the run.
  await grade('const');
  await grade(CORRECT);
  expect([existsSync(KEPT_RUN), existsSync(`${KEPT_RUN}.orig`)]).toEqual([false, edit !== '']);
});

test("the last failure outlasts a change of the directory's name", async () => {
  enterPractice();
  process.chdir('..');
  renameSync('ann', 'homework');
  process.chdir('homework');
  expect((await grade(CORRECT)).out).toMatch(/^The run that failed last time passes now\./);
  expect(existsSync(RECORD)).toBe(false);
});

test("another failure doesn't take the last one's name, and the JSON stays one document", async () => {
  enterPractice();
  const saved = readFileSync(KEPT_RUN, 'utf8');

  const report = gradingReportJson.parse(JSON.parse((await grade(NO_QUORUM, '--json')).out));
  expect(report.retry).toMatchObject({ file: KEPT_RUN, passed: false });
  expect(readFileSync(KEPT_RUN, 'utf8')).toBe(saved);
  expect(readFileSync('runs/ann-quorum-1-new.yaml', 'utf8')).toContain('studentFile: ../quorum.ts');
  expect(report.submissions[0]?.marks[0]?.scenario).not.toContain('studentFile');
});

test('a damaged failure gives way to a new one, whose run is then told only once', async () => {
  enterPractice();
  writeFileSync(KEPT_RUN, 'script: [');
  expect((await grade(NO_QUORUM)).err).toMatch(/can't be retried\. runs.ann-quorum-1\.yaml:1/);

  const { out } = await grade(NO_QUORUM);
  expect(out.match(/still fails|was called with|the run above/g)).toEqual([
    'still fails',
    'was called with',
    'the run above',
  ]);
});

test("a syntax error keeps the last failure, and an instructor's grade ignores it", async () => {
  enterPractice();
  const { out, err } = await grade('const');
  expect(out).toMatch(/^quorum: 0 of/);
  expect(err).toMatch(/^Warning: The run that failed last time can't be retried\. quorum\.ts:1/);
  expect([existsSync(KEPT_RUN), existsSync(RECORD)]).toEqual([true, true]);

  expect((await grade(NO_QUORUM, '--secret', 'winter')).out).not.toContain('failed last time');
  expect(readFileSync(KEPT_RUN, 'utf8')).not.toContain('studentFile');
});

test("lab 7's last failure is retried by its seed, but only with its step", async () => {
  const starter = requireLab('log', 'test').files['starter.py']!;
  enterPractice();
  writeFileSync('log.py', starter);
  const gradeStep = async (step: string): Promise<string> =>
    (await zablab(['lab', 'grade', '.', '--lab', 'log', '--step', step, '--runs', '1', '--out', 'runs'])).out;

  expect(await gradeStep('1')).toMatch(
    /^The run that failed last time still fails:\n.*seed 7\b[^]*still fails \(--step 1 --seed 7\)/,
  );

  expect(await gradeStep('2')).toMatch(/^log: 0 of/);
  expect(JSON.parse(readFileSync('runs/.ann-log.last-failure', 'utf8'))).toMatchObject({ step: 2 });
});

test("a script that ZooKeeper's own code fails too doesn't count against correct code", async () => {
  const scenario = 'script: [{ until: leader is s1, within: 1s }]';
  expect(await retry('vote', solutionOf('vote'), { title: 'practice', scenario })).toMatchObject({ points: 1 });
});

test('a kept counterexample no longer expects its violation', () => {
  const scenario = 'traceHash: 0123456789abcdef\nscript: [wait: 1s]\nexpect: [violates: I-LOSS]';
  expect(findLastFailure([{ title: 'a', points: 0, of: 1, why: [], scenario }])?.scenario).not.toContain('violates');
});

test("a question's run is judged by that question", async () => {
  const starter = requireLab('lock', 'test').files['starter.ts']!;
  expect(await retry('lock', starter, { title: 'no herd effect', scenario: 'script: [wait: 1ms]' })).toMatchObject({
    points: 0,
  });
});

test("an application's failure runs the latest file", async () => {
  const lab = requireLab('repair', 'test');
  if (!isApplicationLab(lab)) throw new Error('lab 5 is an application');

  const text = 'program: starter.ts\nclients: [{ name: app, run: worker }]\nscript: [wait: 100ms]';
  const idle = 'export function frontend() {}\nexport function worker(zk) {}';
  const failure = { title: 'practice', scenario: embedApplication(lab, { file: 'a.yaml', text }, idle) };

  const failing = await retry(
    'repair',
    idle.replace('(zk) {}', "(zk) { console.log('here'); zk.assert(false, 'no'); }"),
    failure,
  );

  expect(failing).toMatchObject({ points: 0, output: [expect.stringContaining('here')] });
  expect(await retry('repair', idle, failure)).toMatchObject({ points: 1 });
});
