// The start page in a real browser.

import type { BrowserContextOptions, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { HOME_TEXT, BUG_FILMSTRIP_TEXT, VERDICT_TEXTS } from '../../web/text/home.ts';
import { FULL_COURSE } from '../support/course.ts';
import { sampleOf } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { saveScreenshot, workbench } from './workbench.ts';

const SCREENS = [
  ['light', 1440, 900],
  ['dark', 1280, 720],
  ['light', 1024, 768],
  ['dark', 390, 844],
] as const;

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  async function open(fragment = '', options: BrowserContextOptions = {}): Promise<Page> {
    const page = await bench.blank({ viewport: { width: 1440, height: 900 }, ...options });
    await page.goto(bench.address + fragment);
    await page.locator('.robot').first().waitFor();
    return page;
  }

  const headline = (page: Page, name: string | RegExp) => page.getByRole('heading', { level: 1, name });
  const press = (page: Page, name: string | RegExp): Promise<void> =>
    page.getByRole('button', { name }).first().click();

  test(
    'clicking through the home page shows the whole introduction and where to go next',
    { tags: ['release'] },
    async () => {
      const page = await open();
      await headline(page, HOME_TEXT.before.headline).waitFor();
      await press(page, 'Kill the leader');
      await headline(page, 'You killed s3. They still remember.').waitFor();
      await page.getByText(HOME_TEXT.wroteIt).waitFor();
      await saveScreenshot(page, 'front-killed');
      await page.getByRole('link', { name: 'Learn why' }).click();
      await page.getByText('Any two majorities overlap.').waitFor();
      await page.goBack();
      await headline(page, 'You killed s3. They still remember.').waitFor();
      await press(page, 'Now kill s2 too');
      await headline(page, 'No answer. But nothing is lost.').waitFor();
      await press(page, 'Restart s2');
      await headline(page, 'They still remember.').waitFor();
      await press(page, 'Watch it');
      await press(page, /^Followers copy the leader/);
      await headline(page, BUG_FILMSTRIP_TEXT.forgot).waitFor();
      await page.getByText(HOME_TEXT.wasConfirmed, { exact: true }).waitFor();
      await saveScreenshot(page, 'front-bug');
      await page.getByRole('link', { name: /^Learn how it works/ }).click();
      await page.getByRole('heading', { name: FULL_COURSE.title }).waitFor();
      await page.goBack();
      await headline(page, BUG_FILMSTRIP_TEXT.forgot).waitFor();
      await page.getByRole('navigation', { name: 'Site' }).getByRole('link', { name: 'Hunt' }).click();
      await page.locator('.page a[aria-current]', { hasText: 'Hunt' }).waitFor();
    },
  );

  test("the Labs page's header has no link back, because the site's menu has one", { tags: ['release'] }, async () => {
    const page = await bench.blank({});
    await page.goto(`${bench.address}#labs`);
    await page.locator('.labs-page > header h1').waitFor();
    expect(await page.locator('.labs-page > header a').allTextContents()).toEqual(['Course plan and grading']);
  });

  test("the Hunt page's radio buttons don't take the browser's color", { tags: ['release'] }, async () => {
    const page = await bench.blank({});
    await page.goto(bench.address);
    await page.getByRole('navigation', { name: 'Site' }).getByRole('link', { name: 'Workbench' }).click();
    await page.locator('.scene').first().waitFor();
    await page.evaluate(() => void (location.hash = '#hunt'));
    await page.getByRole('radio', { name: 'Your scenario' }).click();
    const radio = page.locator('.hunt-method input').first();
    expect(await radio.evaluate((input) => getComputedStyle(input).accentColor)).not.toBe('auto');
  });

  test(
    "on a phone, the page says that it's a simulation, a long note fits, and the menu names its server",
    { tags: ['release'] },
    async () => {
      const page = await open('', { viewport: { width: 390, height: 844 }, reducedMotion: 'reduce' });
      expect((await page.getByText(HOME_TEXT.kind).boundingBox())!.y).toBeLessThan(100);
      await press(page, 'Menu');
      expect(await page.getByRole('navigation').getByRole('link').count()).toBe(8);
      await page.keyboard.press('Escape');
      await page.getByRole('navigation').waitFor({ state: 'hidden' });

      await press(page, HOME_TEXT.own);
      await page.getByRole('textbox').fill('七点在卡罗尔的咖啡馆和鲍勃一起吃晚饭');
      await page.keyboard.press('Enter');
      await headline(page, HOME_TEXT.way.headline).waitFor();
      const edges = await page
        .locator('.value-card')
        .evaluateAll((cards) =>
          cards.flatMap((card) => [card.getBoundingClientRect().left, card.getBoundingClientRect().right]),
        );

      expect(edges.filter((x) => x < 0 || x > 390)).toEqual([]);
      await press(page, /^s2, follower/);
      await page.getByRole('group', { name: 'Actions for s2' }).getByText('s2').waitFor();
    },
  );

  test("the keyboard can use a server's buttons, cut a link, and wipe a disk", { tags: ['release'] }, async () => {
    const page = await open();
    await page.keyboard.press('Escape');

    // The robot face drawn on a server is part of the server's button.
    const { x, y } = (await page.locator('.robot-head').nth(1).boundingBox())!;
    await page.mouse.click(x + 20, y + 20);
    await page.getByRole('group', { name: 'Actions for s2' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^s1, follower/ }).press('Enter');
    const group = page.getByRole('group', { name: 'Actions for s1' });
    expect(await group.getByRole('button').allTextContents()).toEqual(['Kill', 'Cut off', 'Unplug', 'Wipe']);
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('Kill');
    await group.getByRole('button', { name: 'Wipe' }).press('Enter');
    await headline(page, 'They still remember.').waitFor();
    await page.getByRole('button', { name: 'Cut the link between s1 and s2' }).press('Enter');
    await page.getByRole('button', { name: 'Restore the link between s1 and s2' }).waitFor();
    await expect.poll(() => page.getByRole('list', { name: 'Your attempts' }).getByRole('listitem').count()).toBe(2);
  });

  test(
    "a visitor's note and attempts go to a friend, and the same run opens in the workbench",
    { tags: ['release'] },
    async () => {
      const page = await open();
      await press(page, 'Write your own note');
      await page.getByRole('textbox').fill('<b>"Cake" & #tea</b>');
      await page.keyboard.press('Enter');
      await headline(page, 'Saved. Alice has her confirmation.').waitFor();
      await press(page, 'Kill the leader');
      await headline(page, 'You killed s3. They still remember.').waitFor();
      await press(page, 'Dare a friend');
      await page.waitForFunction(() => location.hash.startsWith('#note='));
      const friend = await open(new URL(page.url()).hash);
      await friend.getByText('A friend has dared you').waitFor();
      await friend.getByText('Killed s3').waitFor();
      await friend.getByRole('button', { name: 's2, follower. On disk: <b>"Cake" & #tea</b>' }).waitFor();
      await press(page, HOME_TEXT.toWorkbench);
      await page.getByRole('button', { name: /^s2 Leader, epoch 2/ }).waitFor();
    },
  );

  test("the write goes on after Escape has closed a server's menu", async () => {
    const page = await open();
    await press(page, 'Write your own note');
    await press(page, 'Save it');
    await press(page, /^s2, /);
    await page.keyboard.press('Escape');
    await headline(page, 'Saved. Alice has her confirmation.').waitFor();
  });

  test(
    "killing the leader before the write is confirmed doesn't count as an attempt",
    { tags: ['release'] },
    async () => {
      const page = await open();
      await press(page, 'Write your own note');
      await press(page, 'Save it');
      await press(page, /^s3, leader/);
      await page.getByRole('group').getByRole('button', { name: 'Kill' }).click();
      await headline(page, VERDICT_TEXTS['too-early'].headline).waitFor();
      await press(page, 'Try again');
      await headline(page, 'Saved. Alice has her confirmation.').waitFor();
    },
  );

  test('Start over is in view on a small laptop', { tags: ['release'] }, async () => {
    const page = await open('', { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
    await press(page, 'Kill the leader');
    await headline(page, 'You killed s3. They still remember.').waitFor();
    await press(page, /^Now kill/);
    await headline(page, /^No answer/).waitFor();

    const { y, height } = (await page.getByRole('button', { name: 'Start over' }).boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(650);
  });

  describe.for(sampleOf(SCREENS, 1))('%s, %i wide', ([colorScheme, width, height]) => {
    test("the home page passes axe, doesn't overflow, and skips no step with reduced motion", async () => {
      const page = await open('', { colorScheme, viewport: { width, height }, reducedMotion: 'reduce' });
      const found = await accessibilityViolations(page);
      await press(page, 'Kill the leader');
      await headline(page, 'You killed s3. They still remember.').waitFor();
      found.push(...(await accessibilityViolations(page)));
      await press(page, /^Now kill/);
      await headline(page, /^No answer/).waitFor();
      await press(page, 'Watch it');
      found.push(...(await accessibilityViolations(page)));
      found.push(...(await accessibilityViolations(page, null, ['color-contrast'])));
      expect(found).toEqual([]);
      const overflow = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      );
      expect(overflow).toBeLessThanOrEqual(0);
    });
  });
});
