// A reader who knows Raft finds the comparison from Learn's first screen, and works through it.

import { expect, test } from 'vitest';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { RAFT_TEXT } from '../../web/text/raft.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { titled, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('Learn shows its lessons and leads to Raft, whose moment survives a reload and the workbench', async () => {
    const page = await open('#learn', LAPTOP);
    const lesson = await page.getByRole('link', { name: /Why two out of three is enough/ }).boundingBox();
    expect(lesson!.y + lesson!.height).toBeLessThanOrEqual(LAPTOP.viewport.height);
    expect(await page.locator('iframe').count()).toBe(0);

    await page.getByRole('link', { name: /^Know Raft/ }).click();
    await page.getByRole('table', { name: /^Raft/ }).getByRole('rowheader', { name: 's5 leads' }).waitFor();
    expect(await page.getByRole('radio').count()).toBe(0);
    await page.getByRole('button', { name: 's1, the lowest ID' }).press('Enter');
    await page.getByText(GUIDE_TEXT.wrong).waitFor();
    const winner = page.getByRole('table', { name: /^ZooKeeper/ }).getByRole('rowheader', { name: 's4 leads' });
    await winner.waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('radio', { name: 'Run 4' }).first().check();
    await page.getByRole('slider').press('Home');
    await page.getByRole('slider').press('ArrowRight');
    await page.waitForURL(/#raft=1&run=4&ms=0$/);
    await page.reload();
    await page.getByText(GUIDE_TEXT.wrong).waitFor();
    expect(await page.getByRole('rowheader', { name: 's5 is down' }).count()).toBe(2);

    await page.getByRole('button', { name: RAFT_TEXT.toWorkbench }).click();
    await titled(page, 'The leader dies, and all logs are equal').waitFor();
    await page.waitForURL(/[#&]seed=4/);
    await page.getByRole('link', { name: RAFT_TEXT.opened.back }).click();
    await page.getByRole('button', { name: GUIDE_TEXT.next, exact: true }).click();
    await page.getByRole('heading', { name: 'Only one follower gets a write.' }).waitFor();
  });

  test('on a phone, every step plays and fits, and the end names the limits', { tags: ['release'] }, async () => {
    const page = await open('#raft', { viewport: { width: 390, height: 760 }, hasTouch: true });
    await page.reload();
    for (let step = 1; step <= 5; step++) {
      await page.getByText(`${step} of 6`).waitFor();
      for (const name of [GUIDE_TEXT.guess, GUIDE_TEXT.ahead]) await page.getByRole('button', { name }).click();
      await page.getByRole('radio').first().waitFor();
      expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
      await page.getByRole('button', { name: GUIDE_TEXT.next, exact: true }).click();
    }

    await page.getByText(/Both sides are models.*default is 10 s/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
  });
});
