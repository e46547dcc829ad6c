// Moving through time in the built page: the timeline, single steps, Run until, and undo.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { TIMELINE_TEXT, RUN_UNTIL_TEXT } from '../../web/text/timeline.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import { atEvent, dropText, eventOf, node, play, region, runCommand, showLanes, workbench } from './workbench.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const slider = (page: Page): Locator => page.getByRole('slider', { name: 'Event', exact: true });

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);
  const found = (page: Page, words: string | RegExp): Promise<void> =>
    page.getByRole('dialog', { name: RUN_UNTIL_TEXT.title }).getByText(words).waitFor();

  async function search(page: Page, text: string, key: 'Enter' | 'Shift+Enter'): Promise<number> {
    const before = await eventOf(page);
    const input = page.getByRole('combobox', { name: 'Condition to stop at' });
    await input.fill(text);
    await input.press(key);
    await page.waitForFunction(
      (from) => Number(document.querySelector('.page')?.getAttribute('data-event')) !== from,
      before,
    );

    return eventOf(page);
  }

  /** Opens a run whose script waits for 1000 hours, and pauses it after the election. */
  async function openLong(page: Page): Promise<void> {
    await dropText(page, 'name: Long\nscript:\n  - wait: 1000h\n');
    await page.getByRole('heading', { level: 1, name: 'Long' }).waitFor();
    await node(page, /^s3 Leader, /)
      .first()
      .waitFor();
    await button(page, 'Pause').click();
  }

  test('the page redraws while playing but not while paused', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    const framesIn = (ms: number): Promise<number> =>
      page.evaluate(async (time) => {
        const request = window.requestAnimationFrame.bind(window);
        let frames = 0;
        window.requestAnimationFrame = (callback) => {
          frames += 1;
          return request(callback);
        };

        await new Promise((resolve) => setTimeout(resolve, time));
        window.requestAnimationFrame = request;
        return frames;
      }, ms);

    await expect.poll(() => framesIn(500)).toBe(0);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
    await play(page);
    await expect.poll(() => framesIn(1500)).toBeGreaterThan(5);
    await button(page, 'Pause').click();
    await expect.poll(() => framesIn(500)).toBe(0);
  });

  test('the timeline shows what is coming, describes the mark under the pointer, and scrubs by mouse and keyboard', async () => {
    const page = await openAt(100, 'failures/leader-crash');
    await showLanes(page);
    await region(page, 'Timeline').getByText('Kill s3').waitFor();
    const { x, y, width, height } = (await page.locator('.lanes-faults > path').boundingBox())!;

    await page.mouse.move(x + width / 2, y + height / 2);
    await page.locator('.lanes-hint').getByText('Kill s3').waitFor();
    await page.mouse.down();
    await node(page, /^s3 Down/)
      .first()
      .waitFor();

    const killed = await eventOf(page);
    await page.mouse.move(x - 150, y + 40);
    await page.mouse.up();
    await expect.poll(() => eventOf(page)).toBeLessThan(killed - 20);
    await slider(page).press('Home');
    await atEvent(page, 0);
    await slider(page).press('ArrowRight');
    await atEvent(page, 1);
  });

  test('the timeline zooms, and scrolls along with the cursor', { tags: ['release'] }, async () => {
    const page = await openAt(100, 'failures/leader-crash', { viewport: { width: 1440, height: 900 } });
    await showLanes(page);
    const [range, timeline] = [page.getByRole('slider', { name: TIMELINE_TEXT.range }), region(page, 'Timeline')];
    await timeline.getByText('Kill s3').waitFor();
    for (let i = 0; i < 2; i++) await button(page, TIMELINE_TEXT.zoomIn).click();
    await timeline.getByText('Kill s3').waitFor({ state: 'detached' });
    const before = Number(await range.inputValue());
    await slider(page).fill('800');
    await expect.poll(async () => Number(await range.inputValue())).toBeGreaterThan(before);
    await button(page, TIMELINE_TEXT.resetZoom).click();
    await range.waitFor({ state: 'detached' });
    await timeline.getByText('0 s', { exact: true }).waitFor();
  });

  test(
    "the cursor goes by step, by single event, and by the selected server's events",
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await showLanes(page);
      await button(page, TIMELINE_TEXT.stepBack).click();
      await atEvent(page, 649);
      await page.locator('.page').press('2');
      await runCommand(page, 'Next event on s2');
      await expect.poll(() => eventOf(page)).toBeGreaterThan(649);
      const next = await eventOf(page);
      await button(page, TIMELINE_TEXT.previousStep).click();
      await expect.poll(() => eventOf(page)).toBeLessThan(next);
    },
  );

  test('a preset of "Run until" shows its own words, and can be completed and searched backward', async () => {
    const page = await openAt(100, 'failures/leader-crash');
    await showLanes(page);
    await button(page, RUN_UNTIL_TEXT.button).click();
    await button(page, 'Next leader').click();
    await page.getByText(/^Found “Next leader”/).waitFor({ state: 'attached' });
    await button(page, RUN_UNTIL_TEXT.button).click();
    expect(await page.getByRole('combobox', { name: RUN_UNTIL_TEXT.condition }).inputValue()).toBe('Next leader');
    const commit = await search(page, 'Commit of zxid 2.1', 'Enter');
    await page.locator('[id^=node-][aria-label^="s2 Leader"]').waitFor();
    expect(await search(page, 's3 accepts an epoch', 'Shift+Enter')).toBeLessThan(commit);
  });

  test(
    '"Run until" shows errors in place, offers completions from the run, and can cancel a long search',
    { tags: ['release'] },
    async () => {
      const page = await openAt(300);
      await showLanes(page);
      await button(page, RUN_UNTIL_TEXT.button).click();
      const input = page.getByRole('combobox', { name: 'Condition to stop at' });
      await input.fill('all noted committ');
      await page
        .locator('#watch-options option[value="all noted committed"], #watch-options option', {
          hasText: 'all noted committed',
        })
        .first()
        .waitFor({ state: 'attached' });

      await input.fill('s9 is LEADING');
      await input.press('Enter');
      await found(page, /s9/);

      // Only heartbeats are left in this run. The next run still has a script line to come.
      await page.getByRole('button', { name: 'Next violation' }).click();
      await found(page, RUN_UNTIL_TEXT.nothingComes);
      await atEvent(page, 300);
      await page.keyboard.press('Escape');
      await openLong(page);
      await button(page, RUN_UNTIL_TEXT.button).click();
      await input.fill('s1 is OBSERVING');
      await input.press('Enter');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await found(page, /^Not found/);
      const event = await eventOf(page);
      await page.keyboard.press('Escape');
      await button(page, TIMELINE_TEXT.stepForward).click();
      await atEvent(page, event + 1);
    },
  );

  test('a search replaced by another one doesn\'t report "Not found"', { tags: ['release'] }, async () => {
    const page = await openAt(700);
    await showLanes(page);
    await openLong(page);
    await button(page, RUN_UNTIL_TEXT.button).click();
    const input = page.getByRole('combobox', { name: 'Condition to stop at' });
    await input.fill('s1 is OBSERVING');
    await input.press('Enter');
    await page.getByRole('button', { name: 'Cancel' }).waitFor();
    expect(await search(page, 's3.acceptedEpoch changed', 'Shift+Enter')).toBeLessThan(700);
    expect(await page.getByText(/^Not found/).count()).toBe(0);
  });

  test("an undone action doesn't happen on replay and can be redone", { tags: ['release'] }, async () => {
    const page = await openAt(600);
    await showLanes(page);
    await chooseAction(page, 's1', /^Kill/);
    await region(page, 'Timeline').getByText('Kill s1').waitFor();
    await button(page, TIMELINE_TEXT.stepForward).click();
    await atEvent(page, 602);
    await page.locator('.page').press('Control+z');
    await atEvent(page, 600);
    await region(page, 'Timeline').getByText('Kill s1').waitFor({ state: 'detached' });
    for (const event of [601, 602, 603]) {
      await button(page, TIMELINE_TEXT.stepForward).click();
      await atEvent(page, event);
    }

    await node(page, /^s1 Follower/)
      .first()
      .waitFor();

    await page.locator('.page').press('Control+Shift+Z');
    await node(page, /^s1 Down/)
      .first()
      .waitFor();
  });

  test('on a phone, the options are in a menu, and axe finds no violations', { tags: ['release'] }, async () => {
    const page = await openAt(650, 'failures/leader-crash', {
      colorScheme: 'dark',
      viewport: { width: 390, height: 844 },
    });

    await button(page, TIMELINE_TEXT.more).click();
    await page.getByRole('menuitem', { name: TIMELINE_TEXT.zoomIn }).click();
    await page.getByRole('slider', { name: TIMELINE_TEXT.range }).waitFor();
    expect(await accessibilityViolations(page, '.timeline')).toEqual([]);
    await button(page, TIMELINE_TEXT.more).click();
    await page.getByRole('menuitem', { name: RUN_UNTIL_TEXT.button }).click();
    expect(await accessibilityViolations(page, '.run-until')).toEqual([]);
  });
});
