/**
 * The lesson steps that the browser stores. What Zablab 0.16.0 or earlier stored has other numbers, so it's converted
 * as it's read, and never written.
 */
import { fromStoredStep, releasedSteps } from '../../src/scenario/former/lesson-steps.ts';
import { addToSetting, readSettingList, saveSetting } from './saved-settings.ts';

/** A step that the reader has reached. Steps count from 1. */
export interface LessonBookmark {
  readonly id: string;
  readonly step: number;
  readonly steps: number;
}

/** The last field of a bookmark. Older ones end with `merged`, or with no mark from before steps were merged. */
const BOOKMARK_MARK = 'v2';

export function readBookmark(): LessonBookmark {
  const [id = '', step, steps, mark] = readSettingList('bookmark');
  const stored = { id, step: Number(step), steps: Number(steps) };
  if (mark === BOOKMARK_MARK) return stored;

  const released = mark === 'merged' ? undefined : releasedSteps(id);
  if (released === undefined) return renumber(stored);
  return { id, step: released.places[stored.step - 1]?.step ?? 0, steps: released.steps };
}

export function saveBookmark({ id, step, steps }: LessonBookmark): void {
  saveSetting('bookmark', [id, step, steps, BOOKMARK_MARK].join(' '));
}

export function readReachedSteps(): LessonBookmark[] {
  return [...readSteps('reached-steps'), ...readSteps('steps').map(renumber)];
}

export function saveReachedStep({ id, step, steps }: LessonBookmark): void {
  addToSetting('reached-steps', [id, step, steps].join('#'));
}

/** Returns the steps of the lesson whose challenge the reader has solved. */
export function solvedChallenges(id: string): number[] {
  const solved = listSolvedChallenges().filter((each) => each.id === id);
  return [...new Set(solved.map(({ step }) => step))];
}

export function listSolvedChallenges(): Pick<LessonBookmark, 'id' | 'step'>[] {
  const solved = [...readSteps('solved-steps'), ...readSteps('challenges').map(renumber)];
  return solved.map(({ id, step }) => ({ id, step }));
}

export function saveChallenge(id: string, step: number): void {
  addToSetting('solved-steps', `${id}#${step}`);
}

function readSteps(name: string): LessonBookmark[] {
  return readSettingList(name).map((text) => {
    const [id = '', step, steps] = text.split('#');
    return { id, step: Number(step), steps: Number(steps) };
  });
}

function renumber({ id, step, steps }: LessonBookmark): LessonBookmark {
  return { id, step: fromStoredStep(id, step), steps: fromStoredStep(id, steps) };
}
