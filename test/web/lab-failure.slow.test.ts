// What the Labs page shows beside the code: the first failure, its name, and its picture.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { builtInLabs, requireLab } from '../../src/cli/lab/lab-directory.ts';
import { LAB_BUGS } from '../../src/lab/bugs.ts';
import { taskForLab } from '../../src/lab/directory/load.ts';
import { runAndLocateFailure } from '../../src/lab/failure-event.ts';
import { scenarioForBugAnswer } from '../../src/lab/find-lab.ts';
import { indexOfFirstMistake } from '../../src/lab/first-mistake.ts';
import type { GradedItem } from '../../src/lab/grade.ts';
import { starterFileName, submissionFileName } from '../../src/lab/lab.ts';
import { gradeInSandbox, previewGrade, type LabTask } from '../../src/lab/sandbox/grade-task.ts';
import { sealBug } from '../../src/lab/sealed-bug.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { listShownFailures } from '../../web/pages/labs/shown-failures.ts';
import { nameMistake, nameRetry } from '../../web/pages/labs/test-names.ts';
import { pictureMoment } from '../../web/worker/jobs/picture-moment.ts';
import { loadSandboxIfNeeded } from '../../web/worker/load-sandbox.ts';
import { edited } from '../lab/log/edits.ts';
import { FIXES, STARTER } from '../lab/repair/fixes.ts';
import { solutionOf } from '../lab/solutions.ts';
import { sampleWhere } from '../support/sample.ts';

function starterTask(id: string): LabTask {
  const lab = requireLab(id, 'test');
  return {
    ...taskForLab(lab),
    source: lab.files[starterFileName(lab)]!,
    file: submissionFileName(lab),
    seed: 0,
    seeds: 1,
  };
}

test.for(sampleWhere(['vote', 'order', 'sync', 'lock', 'repair'], (id) => id === 'order' || id === 'lock'))(
  "the early failure of %s is its grade's first mistake, and has a picture",
  { tags: ['release'] },
  async (id) => {
    const preview = (await previewGrade(starterTask(id)))!;
    const { marks } = await gradeInSandbox(starterTask(id));
    expect(marks[indexOfFirstMistake(marks)]).toMatchObject(preview);
    expect(nameMistake(requireLab(id, 'test'), preview, 0).label).toBe('public-1');

    await loadSandboxIfNeeded(preview.scenario!);
    const { stage, marks: drawn } = pictureMoment(preview.scenario!, preview.event!, () => {});
    expect(stage.application !== null).toBe(['lock', 'repair'].includes(id));
    expect(drawn.length > 0).toBe(['order', 'lock'].includes(id));
  },
);

test(
  "lab 5's picture shows the order that was booked twice, and no other one first",
  { tags: ['release'] },
  async () => {
    const source = edited(STARTER, [
      FIXES[0],
      FIXES[1],
      [FIXES[2][0], "zk.create('/queue/' + order, order).catch(ignore('NODEEXISTS'))"],
    ]);
    const { scenario, event } = (await previewGrade({ ...starterTask('repair'), source }))!;
    const { stage } = pictureMoment(scenario!, event!, () => expect.unreachable());
    expect(JSON.stringify(stage.application?.znodes)).toContain('/queue/order-3');
  },
);

test("correct code and a file that doesn't load have no early failure", async () => {
  for (const source of [solutionOf('order'), 'const']) {
    expect(await previewGrade({ ...starterTask('order'), source })).toBeNull();
  }
});

test('a failure that still happens opens the report, even beside full marks, and no run is shown twice', () => {
  const failed = (name: string): GradedItem => ({ title: name, points: 0, of: 1, why: [], scenario: `name: ${name}` });
  const passed = { ...failed('a'), points: 1, scenario: null };
  const origins = (retried: GradedItem, final: GradedItem): string[] =>
    listShownFailures({ name: 'vote', source: '', preview: null, retried, marks: [final] }).map(({ origin }) => origin);

  expect(origins(failed('a'), passed)).toEqual(['retry']);
  expect(origins(failed('a'), failed('a'))).toEqual(['retry']);
  expect(origins(failed('a'), failed('b'))).toEqual(['retry', 'grade']);
  expect(origins(passed, failed('b'))).toEqual(['grade']);

  const seeded = (seed: number): GradedItem => ({ ...failed('a'), scenario: null, rerun: { step: 1, seed } });
  expect([origins(seeded(1), seeded(1)), origins(seeded(1), seeded(2))]).toEqual([['retry'], ['retry', 'grade']]);
});

test("lab 4 leaves a practice run's name to its reasons", () => {
  const mark = { title: '1 of 2 practice runs passed', points: 0, of: 1, why: [], scenario: 'name: A long pause' };
  expect(['lock', 'vote'].map((id) => nameRetry(requireLab(id, 'test'), mark).name)).toEqual([
    'A practice run fails',
    'A long pause',
  ]);
});

test("lab 6 says that a bug isn't triggered, and keeps the exported title", async () => {
  const task = starterTask('find');
  const { marks } = await gradeInSandbox({ ...task, source: task.source.replace(/^bug-2:[^]*(?=^bugs:)/m, '') });
  expect(marks[0]).toMatchObject({ title: 'bug-1 violates an invariant', event: expect.any(Number) });
  expect(nameMistake(requireLab('find', 'test'), marks[0]!, 0).name).toBe("bug-1 isn't triggered yet");
});

test("a sealed bug's picture marks the harm, but has no steps", async () => {
  const sealed = sealBug(
    LAB_BUGS.find(({ id }) => id === 'never-forced')!,
    'ann',
  );

  const answer = readFileSync('test/lab/find/never-forced.yaml', 'utf8').replaceAll(/^/gm, '  ');
  const text = scenarioForBugAnswer('bug-1', `bug-1:\n${answer}\nbugs: [${`${sealed}, `.repeat(4)}]`, 'find.yaml');
  await loadSandboxIfNeeded(text);

  const { event } = runAndLocateFailure(openRun(parseScenario(text, 'a.yaml')));
  const { marks, steps } = pictureMoment(text, event, () => {});
  expect([marks.length > 0, steps]).toEqual([true, []]);
});

test("the starters fit a laptop's editor, except for the sealed bugs", () => {
  const lines = builtInLabs().flatMap(({ files }) =>
    (files['starter.ts'] ?? files['starter.yaml']!).replace(/^bugs:[^]*/m, '').split('\n'),
  );
  expect(lines.filter((line) => line.length > 71)).toEqual([]);
});
