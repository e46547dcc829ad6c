// A lesson's address holds the reader's place.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { atEvent, cursorOf, eventOf, region, skipStills, workbench } from './workbench.ts';

const FIRST = '#s=lessons/01-the-machine-in-both-pairs&seed=1';

const lesson = (page: Page): Locator => region(page, GUIDE_TEXT.title);
const atStep = (page: Page, step: number): Promise<void> => lesson(page).getByText(`${step} of 8`).first().waitFor();
const press = (page: Page, name: string): Promise<void> => lesson(page).getByRole('button', { name }).press('Enter');

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('a lesson resumes from its link after a reload and when embedded', { tags: ['full'] }, async () => {
    const page = await open(FIRST, { reducedMotion: 'reduce' });
    await skipStills(page);
    for (const name of [GUIDE_TEXT.next, 'There is no note']) await press(page, name);
    await lesson(page).getByText(GUIDE_TEXT.wrong).waitFor();
    await page.waitForFunction(() => location.hash.includes('step=over'));
    const [{ hash, origin }, event] = [new URL(page.url()), await eventOf(page)];
    for (const reopen of [() => page.reload(), () => page.goto(`${origin}/?embed=stage,timeline${hash}`)]) {
      await reopen();
      await lesson(page).getByText(GUIDE_TEXT.wrong).waitFor();
      expect(await eventOf(page)).toBe(event);
    }

    await press(page, GUIDE_TEXT.back);
    await atStep(page, 1);
  });

  test('a link to the longest checklist shows the whole clock on a short screen', async () => {
    const page = await open('#s=lessons/06-a-fourth-for-free&seed=1&step=7', {
      reducedMotion: 'reduce',
      viewport: { width: 1366, height: 650 },
    });

    await page.locator('.lesson-checklist').waitFor();
    await page.evaluate(() => document.fonts.ready);
    const clock = (await page.locator('.lesson-clock').boundingBox())!;
    expect(clock.y + clock.height).toBeLessThanOrEqual((await page.locator('.lesson-actions').boundingBox())!.y);
  });

  test.for([
    ['07-lightning', 'The storm isn’t over.'],
    ['12-the-day-they-forgot', 'The fix: save the log first.'],
  ] as const)(
    'Back after a reload in the challenge of %s shows the run of the step before',
    async ([name, heading]) => {
      const page = await open(`#s=lessons/${name}&seed=1&step=6`, { reducedMotion: 'reduce' });
      const goBack = async (): Promise<unknown> => {
        await page.waitForFunction(() => /step=told-0(\.-?\d+){9}(&|$)/.test(location.hash));
        const { hash } = new URL(page.url());
        await press(page, GUIDE_TEXT.back);
        await lesson(page).getByRole('heading', { name: heading }).waitFor();
        const start = Number(/step=told-0(?:\.-?\d+){7}\.(\d+)/.exec(hash)?.[1]);
        await atEvent(page, start);

        // The address is written after a delay, and names the challenge until then.
        await page.waitForFunction(() => /step=told-0(\.-?\d+){8}(&|$)/.test(location.hash));
        return cursorOf(page);
      };

      const expected = await goBack();
      await skipStills(page);
      await press(page, GUIDE_TEXT.guess);
      await press(page, GUIDE_TEXT.next);
      await page.waitForFunction(() => /step=told-0(\.-?\d+){9}(&|$)/.test(location.hash));
      await page.reload();
      expect(await goBack()).toEqual(expected);
    },
  );

  test('a link to an earlier lesson opens at its step, and one with only an event opens the workbench', async () => {
    const page = await open('#s=lessons/first-five-minutes&seed=1&lesson=step-3', { reducedMotion: 'reduce' });
    await lesson(page).getByText('3 of 11').first().waitFor();
    await page.evaluate(() => (location.hash = '#s=lessons/first-five-minutes&seed=1&e=300'));
    await atEvent(page, 300);
    await region(page, 'Znodes').waitFor();
    expect(await lesson(page).count()).toBe(0);
  });
});
