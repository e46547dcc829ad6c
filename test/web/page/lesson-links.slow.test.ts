// Links into the middle of a lesson.

import { expect, test } from 'vitest';
import { openPage, type VirtualPage } from './virtual-page.ts';

async function goBack(page: VirtualPage) {
  void page.enqueue(page.previousBeat);
  await page.settle();

  const { cursor, lessonProgress, run } = page.getState();
  return { beat: lessonProgress?.beat, event: cursor.event, hash: cursor.hash, bugs: run?.mutations };
}

test.for(['07-lightning', '12-the-day-they-forgot'])(
  'Back from a link to the challenge of %s shows the run of the step before',
  async (name) => {
    const page = await openPage(`#s=lessons/${name}&seed=1&step=6`);
    const start = page.getState().lessonProgress!.begun[4]!.event;
    const expected = await goBack(page);
    expect(expected).toMatchObject({ beat: 4, event: start });

    page.chooseAnswer(-1);
    page.pressInBeat(page.endBeat);
    page.pressInBeat(page.nextBeat);
    await page.settle();
    expect(page.getState().lessonProgress?.beat).toBe(5);

    // Someone else who opens the link has none of the steps that the history entry keeps.
    expect(await goBack(await openPage(page.location.hash))).toEqual(expected);
  },
);

test('a link to an earlier lesson opens at its step, and one with only an event opens the workbench', async () => {
  const lesson = '#s=lessons/first-five-minutes&seed=1';
  const atStep = await openPage(`${lesson}&lesson=step-3`);
  expect(atStep.getState()).toMatchObject({ lessonProgress: { beat: 2 }, run: { beats: { length: 11 } } });

  const atEvent = await openPage(`${lesson}&e=300`);
  expect(atEvent.getState()).toMatchObject({ lessonProgress: null, cursor: { event: 300 } });
});
