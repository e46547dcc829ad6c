// Links to a lesson's steps, including those from before its steps were merged.

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hashString } from '../../src/base/hash.ts';
import { releasedSteps } from '../../src/scenario/former/lesson-steps.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readPackedLink } from '../../src/scenario/read-link.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import {
  formatLessonProgress,
  hasBeatStart,
  parseLessonProgress,
  parseStepAddress,
} from '../../web/run/lesson-progress.ts';
import { readProgress, saveStep } from '../../web/store/course.ts';
import { findLessonObjection } from '../../web/store/current-step.ts';
import { lessonAddress } from '../../web/store/lesson-address.ts';
import { INITIAL_STATE, type State } from '../../web/store/state.ts';
import { readBookmark, solvedChallenges } from '../../web/store/stored-steps.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

const THIRD = 'lessons/03-did-it-happen';
const PAXOS = 'lessons/why-not-paxos';

const readOlder = (id: string, lesson: string): string => readPackedLink(`#s=${id}&lesson=${lesson}`)!.lesson!;

test('every released step has a place in its lesson', () => {
  const counts = SHIPPED.flatMap(([file, text]) => {
    const released = releasedSteps(file.replace(/^scenarios\/|\.yaml$/g, ''));
    if (released === undefined) return [];

    const { beats = [] } = parseScenario(text, file).document;
    expect(released.steps, file).toBe(beats.length);
    for (const { step, at } of released.places) {
      expect(
        beats[step - 1]?.[({ start: 'say', end: 'after', before: 'goal' } as const)[at]],
        `${file} ${step}`,
      ).toBeDefined();
    }

    return [released.places.length];
  });
  expect(counts).toEqual([9, 9, 8, 8, 8, 10, 9, 8, 8, 8, 9, 9, 9, 8, 7, 8]);
});

test('`step-N` counts the released steps, and a number the current ones', () => {
  expect(parseStepAddress(readOlder(THIRD, 'step-5'))).toEqual({ beat: 2, isOver: true });
  expect(parseStepAddress(readOlder(THIRD, '5'))).toEqual({ beat: 4, isOver: false });
  expect(parseStepAddress(readOlder('lessons/half-a-menu', 'step-5'))).toEqual({ beat: 4, isOver: false });
});

test('released progress is renumbered once', () => {
  const step = readOlder(THIRD, 'told.-1.-1.900.10.10.20.30.40.40');
  expect(step).toBe('told-0.-1.-1.900.10.20.30.40');
  expect(formatLessonProgress(parseLessonProgress(step))).toBe(step);
  expect(readOlder(THIRD, 'told.1.1.900.10.10.20.30.40')).toBe('over-0.-1.-1.900.10.20.30');
  expect(readOlder(THIRD, 'left')).toBe('left');
});

test.for([
  [`${THIRD} 2 10`, { step: 1, steps: 8 }],
  [`${THIRD} 5 10`, { step: 3, steps: 8 }],
  [`${THIRD} 10 10`, { step: 7, steps: 8 }],
  ['lessons/07-lightning 8 8', { step: 6, steps: 6 }],
  [`${THIRD} 11 10`, null],
  [`${THIRD} x 10`, null],
  [`${PAXOS} 7 9 merged`, { step: 5, steps: 7 }],
  ['lessons/half-a-menu 5 9', { step: 5, steps: 9 }],
] as const)(
  'the stored bookmark "%s" opens at its step, and stays there once it has been saved again',
  ([stored, place]) => {
    const storage = new Map([['zablab-bookmark', stored as string]]);
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => storage.get(key) ?? null,
      setItem: storage.set.bind(storage),
    });

    onTestFinished(() => void vi.unstubAllGlobals());
    const bookmark = readProgress().bookmarks[0] ?? null;
    expect(bookmark).toEqual(place && { id: stored.split(' ')[0], ...place });
    if (bookmark !== null) saveStep(bookmark, [bookmark.steps]);
    expect(readProgress().bookmarks[0] ?? null).toEqual(bookmark);
  },
);

test('the progress that version 0.4.0 stored in the browser still counts', () => {
  const stored: Record<string, string> = JSON.parse(readFileSync('test/kept/lesson-progress-0.4.0.json', 'utf8'));
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(readProgress()).toMatchObject({
    finished: ['lessons/07-lightning'],
    bookmarks: [{ id: THIRD, step: 4, steps: 8 }],
    next: { id: THIRD },
  });

  expect(solvedChallenges('lessons/07-lightning')).toEqual([6]);
});

test('after a reload, the run lacks the steps that a rewind or a change of bugs left behind', () => {
  const plain = { rewind: null, bugs: null };
  const beats = [plain, plain, plain, { rewind: 2, bugs: null }, plain, { rewind: null, bugs: true }];
  const kept = (...branches: number[]): boolean[] => {
    const begun = branches.map((branch) => ({ branch, event: 0 }));
    return begun.map((_, place) => hasBeatStart(beats, begun, place));
  };

  expect(kept(0, 0, 0, 1, 1, 2)).toEqual([true, true, true, true, true, true]);
  expect(kept(0, 0, 0, 0, 0)).toEqual([true, true, false, true, true]);
  expect(kept(0, 0, 0, 0, 0, 1)).toEqual([true, true, false, true, true, true]);
  expect(kept(0, 0, 0, 0, 0, 0)).toEqual([false, false, false, false, false, true]);
});

test("a link's checksum ignores the step, but nothing else", async () => {
  const link = {
    scenario: { name: THIRD },
    choices: { seed: '1' },
    clicks: [],
    event: null,
    hash: null,
    marks: [],
    engine: null,
  };
  const fragment = await writeFragment({ ...link, lesson: '3' });
  const edits = [
    fragment.replace('&step=3', ''),
    fragment.replace('step=3', 'step=4'),
    fragment.replace('seed=1', 'seed=2'),
  ];
  expect(edits.map((each) => readPackedLink(each)?.isChanged)).toEqual([false, false, true]);
});

test('a released link, whose checksum covers the step, is intact', () => {
  const rest = `v=1-0.3.0&s=${THIRD}&seed=1&lesson=told.-1.-1.900.10`;
  expect(readPackedLink(`#k=${hashString(rest).toString(36)}&${rest}`)?.isChanged).toBe(false);
});

test('older links count the steps that were cut from a lesson, and newer ones do not', () => {
  expect(['1', '2', '3', '7', '9'].map((step) => readOlder(PAXOS, step))).toEqual(['1', '2', '2', '5', '7']);
  expect(readOlder(PAXOS, 'told-0.-1.-1.900.10.20.30')).toBe('told-0.-1.-1.900.10.30');
  expect(readOlder(PAXOS, 'told-0.-1.-1.900.10.20')).toBe('over-0.-1.-1.900.10');
  expect(readPackedLink(lessonAddress(PAXOS, 3))?.lesson).toBe('3');
});

test("a lesson's earlier text has the same steps cut", () => {
  expect(['lessons', 'earlier'].map((folder) => readOlder(`${folder}/an-epoch-nobody-led`, '8'))).toEqual(['7', '7']);
});

test.for(['0.16.0', '0.17.0'])('the link and the progress that %s stored lead to the same steps', (version) => {
  const link = readPackedLink(readFileSync(`test/kept/cut-steps-${version}.address`, 'utf8').trim());
  expect(link).toMatchObject({ lesson: '5', isChanged: false, unknownFields: [] });

  const stored: Record<string, string> = JSON.parse(readFileSync(`test/kept/cut-steps-${version}.json`, 'utf8'));
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored[key] ?? null });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(readBookmark()).toEqual({ id: PAXOS, step: 2, steps: 7 });
  expect(readProgress().bookmarks).toEqual([{ id: PAXOS, step: 5, steps: 7 }]);
  expect(solvedChallenges(PAXOS)).toEqual([4]);
});

test("the reader can't act while a challenge's solution is playing", () => {
  const run = { beats: [{ isGoal: true, allow: null }] } as unknown as State['run'];
  const objections = ['running-1.-1.-1.0.0', 'running-0.0.-1.0.0'].map((progress) =>
    findLessonObjection({ ...INITIAL_STATE, run, lessonProgress: parseLessonProgress(progress) }, 'kill', 's1'),
  );
  expect(objections).toEqual([expect.stringContaining('solution'), null]);
});
