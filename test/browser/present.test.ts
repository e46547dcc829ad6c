// Presentation mode: the question, the run, the violation, and the answers.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { dropText, eventOf, saveScreenshot, region, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);
  const title = (page: Page, name: string | RegExp) => page.getByRole('heading', { level: 1, name });

  test('a point names its subject and its server', { tags: ['release'] }, async () => {
    const page = await open('#s=failures/half-done-write-lost');
    await page.getByRole('button', { name: 'Play the scenario' }).waitFor();
    await page.keyboard.press('f');
    await page.locator('.present-words li', { hasText: 'The write: s3 restarts with the write in its log.' }).waitFor();
    await saveScreenshot(page, 'present-points');
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test("Story names the servers in a guide's question, points, and answer", { tags: ['release'] }, async () => {
    const page = await open('#s=failures/half-done-write-lost', { reducedMotion: 'reduce' });
    await page.locator('.story-point', { hasText: 's3 restarts with the write in its log.' }).waitFor();

    const script = 'script: [until: all serving, { pick: leader, as: old }, kill: old, until: leader is not old]';
    await dropText(page, `name: Named\nask: Who replaces {old}?\nanswer: Not {old}.\n${script}\n`);
    await page.getByRole('heading', { name: 'Who replaces s3?' }).waitFor();
    await page.locator('.story-end .story-summary').click();
    await page.getByText('Not s3.', { exact: true }).waitFor();
  });

  test('a scenario with only a question and an answer opens with one and ends with the other', async () => {
    const page = await open('#s=failures/leader-crash', { reducedMotion: 'reduce' });
    await page.getByRole('button', { name: 'Play the scenario' }).waitFor();
    await dropText(page, readFileSync('test/kept/course-1/slow-follower.yaml', 'utf8'));
    await page.getByRole('heading', { name: 'Does one slow follower' }).waitFor();
    await page.keyboard.press('f');
    await title(page, 'Does one slow follower slow down a write?').waitFor();

    for (let press = 0; press < 25; press++) await page.keyboard.press('PageDown');
    await title(page, 'No. The leader needs only a quorum.').waitFor();
  });

  test('a remote steps through the violation to the answers and back', { tags: ['release'] }, async () => {
    const page = await openAt(832, 'bugs/zookeeper-4643');
    await page.keyboard.press('f');
    const goOnTo = async (slide: string): Promise<void> => {
      while ((await page.locator(`[data-slide=${slide}]`).count()) === 0) {
        const shown = async (): Promise<string> =>
          `${await eventOf(page)} ${await page.locator('.present').getAttribute('data-slide')}`;
        const before = await shown();
        await page.keyboard.press('PageDown');
        await expect.poll(shown).not.toBe(before);
      }
    };

    await goOnTo('violation');
    await title(page, /write was lost/).waitFor();
    expect(await page.locator('.present-words li').count()).toBeGreaterThanOrEqual(3);
    await saveScreenshot(page, 'present-violation');
    await goOnTo('answers');
    await title(page, 'Save the log first, then the epoch.').waitFor();
    await page.keyboard.press('PageUp');
    await title(page, /write was lost/).waitFor();
  });

  test(
    'the narration is large and above the stage, arrow keys step, and F returns to the workbench',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650, 'basics/first-steps', { viewport: { width: 1024, height: 768 } });
      await page.keyboard.press('f');
      const sentence = page.locator('.present-words h1');
      const [words, stage] = [(await sentence.boundingBox())!, (await page.locator('.live-scene').boundingBox())!];
      expect(words.y + words.height).toBeLessThanOrEqual(stage.y);
      expect(await sentence.evaluate((heading) => parseFloat(getComputedStyle(heading).fontSize))).toBeGreaterThan(32);
      expect(stage.height).toBeGreaterThan(600);
      await page.keyboard.press('ArrowLeft');
      await expect.poll(() => eventOf(page)).toBeLessThan(650);
      await saveScreenshot(page, 'present-run');
      await page.keyboard.press('f');
      await region(page, 'Logs').waitFor();
    },
  );
});
