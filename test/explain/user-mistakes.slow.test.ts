// When a user's code fails, the steps contain the event that decided it, and the grade, `explain`, and the workbench
// agree on them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { explainViolation, explainWithReplays } from '../../src/explain/explain-violation.ts';
import { explainProgramFailure } from '../../src/explain/program-failure.ts';
import { earliestViolation, runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { ExplanationStep } from '../../src/explain/steps/explanation.ts';
import { embedApplication } from '../../src/lab/application/files.ts';
import { findFailure } from '../../src/lab/application/grade.ts';
import { isApplicationLab } from '../../src/lab/lab.ts';
import { LOCK_LAB } from '../../src/lab/lock-lab.ts';
import { FIXED_SCENARIOS, sweepRequests } from '../../src/lab/lock/hidden-scenarios.ts';
import { findLockFailure } from '../../src/lab/lock/judge.ts';
import { loadSandbox } from '../../src/lab/sandbox/sandbox.ts';
import { openSubmission } from '../../src/lab/submission.ts';
import { listFunctionErrorSteps } from '../../web/worker/function-error.ts';
import { explainFile } from '../../web/worker/jobs/explain-file.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { moveTo } from '../../web/worker/seek.ts';
import { gradeOf } from '../lab/solutions.ts';
import { runProgram } from '../programs/run-program.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { sampleOf, sampleWhere } from '../support/sample.ts';
import { APPLICATION_MISTAKES } from './mistakes/applications.ts';
import { LOCK_MISTAKES } from './mistakes/locks.ts';
import { QUEUE_MISTAKES } from './mistakes/work-queue.ts';

const sandbox = await loadSandbox();

/** Several tests look at the same failure, which is computed once. */
function remembered<T>(fail: (name: string) => T): (name: string) => T {
  const failures = new Map<string, T>();
  return (name) => {
    if (!failures.has(name)) failures.set(name, fail(name));
    return failures.get(name)!;
  };
}

const failLock = remembered((name) => {
  const { run, source } = LOCK_MISTAKES[name]!;
  const submission = openSubmission(LOCK_LAB, source, sandbox.open(source, 'lock.ts'));
  const grounds = [...FIXED_SCENARIOS, ...sweepRequests(submission)].filter((ground) => typeof ground === 'function');
  const published = readFileSync('docs/labs/04-a-lock-worth-its-name/public-3-the-answer-is-lost.yaml', 'utf8');
  for (const seed of [0, 1, 2, 3]) {
    for (const text of [...grounds.map((ground) => ground(seed)), published].filter((each) => each.includes(run))) {
      const failure = findLockFailure(submission, text, 'hidden.yaml');
      if (failure !== null) return { scenario: failure.scenario, steps: runToCompletion(failure.explain!()) };
    }
  }

  throw new Error(`no run fails with "${name}"`);
});

const failQueue = remembered((name) => {
  const { run, source } = QUEUE_MISTAKES[name]!;
  const lab = requireLab('5', 'test');
  if (!isApplicationLab(lab)) throw new Error('lab 5 is an application');

  const [file, text] = Object.entries(lab.files).find(([each]) => each.startsWith(run)) ?? ['own.yaml', run];
  const scenario = embedApplication(lab, { file, text }, source);
  return { scenario, steps: runToCompletion(findFailure(lab, { file, text: scenario })!.explain!()) };
});

function failApplication(source: string, scenario: object) {
  const { run, result } = runProgram(source, scenario);
  return runToCompletion(explainViolation(run.scenario, {}, earliestViolation(result)!));
}

const titlesOf = (steps: readonly ExplanationStep[]): string[] => steps.slice(0, -1).map(({ title }) => title);

function expectTold(steps: readonly ExplanationStep[], tells: readonly RegExp[], innocent?: RegExp): void {
  const story = steps.map(({ title, text }) => `${title} ${text}`).join('\n');
  expect(story).toMatch(new RegExp(tells.map(({ source }) => source).join('.*\\n[^]*')));
  expect(steps.length).toBeLessThanOrEqual(10);
  expect(titlesOf(steps).filter((title) => innocent?.test(title))).toEqual([]);
}

test.for(Object.entries(LOCK_MISTAKES))('a lock that %s', ([name, { tells, innocent }]) => {
  expectTold(failLock(name).steps, tells, innocent);
});

/**
 * Lab 5's runs are slow, so CI leaves out these mistakes, each of which fails in the same scenario as one that it
 * keeps.
 */
const SIMILAR_MISTAKES = new Set([
  'queues a repeated order again',
  'makes its claims persistent',
  'records an order before it queues it',
  'takes a lost request for a success',
  'answers before its write has a result',
  'deletes the record when it books',
  'sets the balance at any version',
  "doesn't recognize its own claim",
  'lets a conflict escape',
  'waits for a change although there are jobs',
  'tries each job only once',
  'joins the balance and the price as text',
]);

test.for(sampleWhere(Object.entries(QUEUE_MISTAKES), ([name]) => !SIMILAR_MISTAKES.has(name)))(
  'a work queue that %s',
  ([name, { tells, order, innocent }]) => {
    const { steps } = failQueue(name);
    expectTold(steps, tells, innocent);
    const others = titlesOf(steps)
      .join()
      .match(/order-\d+|reports role/g)
      ?.filter((each) => order !== undefined && each !== order);
    expect(others ?? []).toEqual([]);
  },
);

test.for(Object.entries(APPLICATION_MISTAKES))('%s', ([, { source, scenario, tells, innocent }]) => {
  const { steps } = failApplication(source, scenario);
  expectTold(steps, tells, innocent);
});

test('of three lost attempts, the one that took effect is told, and so is the rejected retry', () => {
  const { source, tells } = APPLICATION_MISTAKES['a guest takes its own reservation for a rival']!;
  const lose = { 'lose-reply': { client: 'ada', op: 'create', path: '/rooms/attic' } };
  const again = [{ until: 'ada is not connected' }, lose, { until: 'ada is connected' }];
  const { steps } = failApplication(source, { script: [{ wait: '3s' }, lose, ...again, ...again, { wait: '12s' }] });
  expectTold(steps, [/CONNECTIONLOSS.*commits the write anyway/, ...tells]);
});

test.for([0, 1, 2, 3])('whichever letter the fault hits is the one that is followed and marked: %i', (skip) => {
  const { source } = APPLICATION_MISTAKES['a mailer sends before it removes the letter']!;
  const script = [{ wait: '2s' }, { 'lose-request': { client: 'mailer', op: 'delete', skip } }, { wait: '9s' }];
  const { steps, marks } = failApplication(source, { seed: skip + 1, script });
  expect(
    new Set(
      titlesOf(steps)
        .join()
        .match(/ann|ben|cy|dee/g),
    ),
  ).toEqual(new Set([['ann', 'ben', 'cy', 'dee'][skip]]));

  expect(marks.filter(({ on }) => on === 'znode')).toMatchObject([{ path: `/outbox/m000000000${skip}` }]);
});

const KINDS_OF_FAILURE = [
  ['an error', () => failLock('drops an error')],
  ['a failed line', () => failLock('ignores a failed delete')],
  ['a violation', () => failLock('checks and then sets')],
  ["an application's failed line", () => failQueue('makes its claims persistent')],
] as const;

test.for(sampleOf(KINDS_OF_FAILURE, 2))(
  "explain tells the grade's steps for %s",
  { tags: ['release'] },
  async ([, fail]) => {
    const { scenario, steps } = fail();
    const file = join(newFolder(), 'run.yaml');
    writeFileSync(file, scenario);
    const { out } = await zablab(['explain', file]);
    for (const title of titlesOf(steps)) expect(out).toContain(title);
    expect(out).not.toContain('hits the bug');
  },
);

test(
  "the workbench tells the grade's steps, and its picture shows the harmed item in place of the latest one",
  { tags: ['release'] },
  () => {
    const { scenario, steps } = failQueue('names jobs after their orders, and keeps no record');
    const { explanation, stages } = explainFile(scenario)!;
    expect(titlesOf(explanation.steps)).toEqual(titlesOf(steps));
    expect(stages.at(-1)?.application?.znodes.flatMap((row) => (row?.kind === 'deleted' ? row.path : []))).toEqual([
      '/queue/order-3',
    ]);
  },
);

test("the workbench tells the grade's steps for an error in a lock", () => {
  const { scenario, steps } = failLock('drops an error');
  const session = openSession({ text: scenario, file: 'scenario' });
  while (moveTo(session, { event: steps.at(-1)!.event }) !== undefined);
  expect(listFunctionErrorSteps(session)).toEqual(steps);
});

const REPLAYED_MISTAKES = [
  'a mailer sends before it removes the letter',
  'two allocators hand out the same number',
  'a leader ignores the end of its session',
];

test.for(sampleOf(REPLAYED_MISTAKES, 2))("the replays don't change a grade's steps: %s", (name) => {
  const { source, scenario } = APPLICATION_MISTAKES[name]!;
  const { run, result } = runProgram(source, scenario);
  const failure = [run.scenario, {}, earliestViolation(result)!] as const;
  expect(titlesOf(runToCompletion(explainProgramFailure(...failure)))).toEqual(
    titlesOf(runToCompletion(explainWithReplays(...failure)).steps),
  );
});

test("a needed fault that hit none of the steps' calls is still named", () => {
  const source = `export async function app(zk) { await zk.create('/up', '', { ephemeral: true }); await zk.sessionEnd(); }
    export async function store(zk) { zk.onCall(async () => { const saved = zk.create('/saved'); if (zk.now < 3000) await saved; }); }
    export async function user(zk) { await zk.sleep(2500 - zk.now); if (!(await zk.exists('/up'))) await zk.sleep(1000);
      await zk.call('store', 'save'); zk.assert(await zk.exists('/saved') || zk.now < 3000, 'not saved'); }`;
  const { run, result } = runProgram(source, { script: [{ kill: 'app' }, { wait: '5s' }] });
  const { steps } = runToCompletion(explainWithReplays(run.scenario, {}, earliestViolation(result)!));
  expect(steps.at(-1)!.text).toMatch(/also need the fault.*app is killed/);
});

test('a failure that needs ten faults still has ten steps', () => {
  const source = `export async function app(zk) { zk.assert((await zk.set('/', '')).version < 11, 'worn out'); }`;
  const script = [
    { wait: '2s' },
    ...Array.from({ length: 11 }, () => [{ kill: 'app' }, { start: 'app' }, { wait: '1s' }]).flat(),
  ];
  const { run, result } = runProgram(source, { ensemble: { servers: 1 }, script, until: '20s' });
  expect(runToCompletion(explainWithReplays(run.scenario, {}, earliestViolation(result)!)).steps).toHaveLength(10);
});

test("a call that passes nothing on isn't a step, even right before a fault", () => {
  const source = `export async function app(zk) { await zk.create('/me', '', { ephemeral: true });
    for (;;) { await zk.exists('/unused'); await zk.sleep(500); } }`;
  const { steps } = failApplication(source, {
    script: [{ wait: '3s' }, { kill: 'app' }, { wait: '15s' }],
    always: ['/me exists on all'],
  });
  expect(titlesOf(steps).join()).toContain('app is killed');
  expect(titlesOf(steps).join()).not.toContain('/unused');
});

test('only the mistake to fix first has steps, so a grade tells of no further hidden run', async () => {
  const { marks } = await gradeOf('lock', LOCK_MISTAKES['sorts by name']!.source, 3);
  expect(marks.filter(({ steps }) => steps !== undefined)).toEqual([marks.find(({ points, of }) => points < of)]);
  expect(structuredClone(marks)).toEqual(marks);
});
