// A lesson's address holds the reader's place.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { routeOf, type SitePage } from '../../web/store/route.ts';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { SITE_TEXT } from '../../web/text/page.ts';
import { sampleOf } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { eventOf, region, skipStills, workbench } from './workbench.ts';

const FIRST = '#s=lessons/01-the-machine-in-both-pairs&seed=1';
const PHONE_PITFALLS = ['leading-until-disconnected', 'watching-your-own-znode', 'token-on-writes-only'];

const lesson = (page: Page): Locator => region(page, GUIDE_TEXT.title);
const atStep = (page: Page, step: number): Promise<void> => lesson(page).getByText(`${step} of 8`).first().waitFor();
const press = (page: Page, name: string): Promise<void> => lesson(page).getByRole('button', { name }).press('Enter');

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('a lesson resumes from its link after a reload and when embedded', { tags: ['release'] }, async () => {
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

  test("the browser's Back button returns to the reader's place on a page", { tags: ['release'] }, async () => {
    const page = await open('#recap', { reducedMotion: 'reduce', viewport: { width: 700, height: 300 } });
    const scrollTop = () => page.evaluate(() => document.querySelector('main')?.scrollTop);

    for (const address of ['#recap', '#lessons', '#bugs', '#practice']) {
      await page.evaluate((hash) => (location.hash = hash), address);
      const link = page.locator('main a[href^="#"]:visible').last();
      await expect.poll(() => page.title()).toContain(SITE_TEXT[routeOf(address)!.page as SitePage]);
      await link.hover();
      const place = await scrollTop();
      expect(place).toBeGreaterThan(0);

      const title = await page.locator('h1').first().textContent();
      await link.click();
      await expect.poll(() => page.locator('h1').first().textContent()).not.toBe(title);
      await page.goBack();
      await expect.poll(scrollTop).toBe(place);
    }
  });

  test.for([
    ['#lessons', GUIDE_TEXT.course],
    ['#recap', GUIDE_TEXT.backToRecap],
  ] as const)("a pitfall's link back returns to the reader's place on %s", async ([address, name]) => {
    const page = await open(address, { reducedMotion: 'reduce' });
    const scrollTop = () => page.evaluate(() => document.querySelector('main')?.scrollTop);
    const pitfall = page.locator('main a[href*="pitfalls/"]').last();
    await pitfall.evaluate((link) => link.scrollIntoView({ block: 'end' }));
    await pitfall.hover();
    const place = await scrollTop();
    expect(place).toBeGreaterThan(0);

    await pitfall.click();
    await lesson(page).getByRole('link', { name }).waitFor();

    // The history entry is complete once the run has written its address.
    await page.waitForURL(/#k=/);
    await page.reload();
    await lesson(page).getByRole('link', { name }).click();
    await expect.poll(scrollTop).toBe(place);
  });

  test("a pitfall's way back fits the way in", { tags: ['release'] }, async () => {
    const page = await open('#recap', { reducedMotion: 'reduce' });
    await page.getByRole('link', { name: 'Expecting a watch after NONODE' }).click();
    await lesson(page).getByRole('link', { name: GUIDE_TEXT.backToRecap }).waitFor();

    await page.evaluate(() => (location.hash = '#s=pitfalls/wiping-a-voter'));
    await lesson(page).getByRole('link', { name: GUIDE_TEXT.course }).waitFor();

    await page.goBack();
    await lesson(page).getByRole('link', { name: GUIDE_TEXT.backToRecap }).waitFor();
  });

  test('a double click on Next leaves the following question open', { tags: ['release'] }, async () => {
    const page = await open(FIRST, { reducedMotion: 'reduce' });
    await skipStills(page);
    await press(page, GUIDE_TEXT.next);

    const guess = lesson(page).getByRole('button', { name: GUIDE_TEXT.guess });
    await guess.dispatchEvent('click', { detail: 2 });
    await press(page, 'There is no note');
    await lesson(page).getByText(GUIDE_TEXT.wrong).waitFor();
  });

  test("a challenge's console starts empty, and a phone's shows the top of a Stat", { tags: ['release'] }, async () => {
    const page = await open('#s=lessons/08-bob-in-the-rain&step=99', { reducedMotion: 'reduce' });
    await page.locator('.zk-connection option:checked').first().waitFor({ state: 'attached' });
    expect(await page.locator('.zk-lines').textContent()).not.toContain('Meet Bob');

    await page.setViewportSize({ width: 390, height: 664 });
    await page.evaluate(() => (location.hash = '#s=lessons/who-brings-the-soup&step=4-end'));
    const stat = page.locator('.zk-lines > [data-tall]');
    const topOf = async (part: Locator) => (await part.boundingBox())!.y;
    await expect.poll(async () => (await topOf(stat)) - (await topOf(page.locator('.zk-lines')))).toBeGreaterThan(-1);
  });

  test.for(sampleOf(PHONE_PITFALLS, 1))(
    'a phone shows the explanation of %s below the stage, and the whole bottom bar',
    async (name) => {
      const viewport = { width: 390, height: 844 };
      const page = await open(`#s=pitfalls/${name}&step=2-end`, { reducedMotion: 'reduce', viewport });
      const edgesOf = async (selector: string) => {
        const { y, height } = (await page.locator(selector).boundingBox())!;
        return { top: y, bottom: y + height };
      };

      await page.locator('.lesson-feedback').waitFor();
      await expect.poll(async () => (await edgesOf('.lesson-foot')).bottom).toBeLessThan(viewport.height + 1);
      const outcome = await edgesOf('.lesson-outcome');
      expect(outcome.top).toBeGreaterThanOrEqual((await edgesOf('.lesson-stage')).bottom);
      expect(outcome.bottom).toBeLessThanOrEqual((await edgesOf('.lesson-actions')).top);
    },
  );

  test('a link to the longest checklist shows the whole clock on a short screen', { tags: ['release'] }, async () => {
    const page = await open('#s=lessons/06-a-fourth-for-free&seed=1&step=7', {
      reducedMotion: 'reduce',
      viewport: { width: 1366, height: 650 },
    });

    await page.locator('.lesson-checklist').waitFor();
    await page.evaluate(() => document.fonts.ready);
    const clock = (await page.locator('.lesson-clock').boundingBox())!;
    expect(clock.y + clock.height).toBeLessThanOrEqual((await page.locator('.lesson-actions').boundingBox())!.y);
  });
});
