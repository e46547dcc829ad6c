// The Compare page: a bug beside its fix, a run beside another seed, and two branches.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import {
  latestResult,
  atEvent,
  dropText,
  eventOf,
  delayRequests,
  saveScreenshot,
  region,
  runCommand,
  workbench,
  goToViolation,
} from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);
  const headline = (page: Page, name: RegExp) => region(page, 'Compare').getByRole('heading', { level: 2, name });
  const compareButton = (page: Page) => page.getByRole('button', { name: 'Compare with the fix' });
  const [FIRST, DECISIVE] = [/^s2 .*\?$/, /^s1 .*\?$/];

  async function openAtViolation(options: Parameters<typeof open>[1] = {}): Promise<Page> {
    const page = await open('#s=bugs/zookeeper-4643', options);
    await goToViolation(page);
    return page;
  }

  test('there is no headline until the decisive difference is known, and closing returns to the violation', async () => {
    const page = await openAtViolation();
    const violation = await eventOf(page);
    const release = await delayRequests(page, '**/job-worker-*.js');
    await compareButton(page).click();
    await page.getByText(/^Running both versions/).waitFor();
    expect(await headline(page, /./).count()).toBe(0);
    release();
    await headline(page, DECISIVE).waitFor();
    await region(page, 'With the bug')
      .getByText(/^Violates I-LOSS/)
      .waitFor();

    await region(page, 'With the fix from here on').getByText('No violations so far').waitFor();
    await saveScreenshot(page, 'side-by-side');
    expect(await accessibilityViolations(page)).toEqual([]);
    const decisive = await eventOf(page);
    await page.getByRole('button', { name: 'Show the first difference' }).click();
    await headline(page, FIRST).waitFor();
    await page.getByRole('button', { name: 'Show the decisive difference' }).click();
    await headline(page, DECISIVE).waitFor();
    await atEvent(page, decisive);
    await page.getByRole('radio', { name: 'State' }).click();
    await page.getByRole('rowheader', { name: 's1 currentEpoch' }).waitFor();
    await page.keyboard.press('Escape');
    await atEvent(page, violation);
    await page.getByRole('button', { name: /^\d violations?/ }).waitFor();
  });

  test(
    'if the search fails, a phone shows the first difference with the runs stacked',
    { tags: ['release'] },
    async () => {
      const page = await openAtViolation({ colorScheme: 'dark', viewport: { width: 390, height: 844 } });
      await page.route('**/job-worker-*.js', (route) => route.abort());
      await compareButton(page).click();
      await headline(page, FIRST).waitFor();
      const [mine, theirs] = await Promise.all(
        ['With the bug', 'With the fix'].map((name) => region(page, name).boundingBox()),
      );
      expect(theirs!.y).toBeGreaterThanOrEqual(mine!.y + mine!.height);
      expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
      await saveScreenshot(page, 'side-by-side-phone');
      expect(await accessibilityViolations(page)).toEqual([]);
    },
  );

  test('a run opened during the search is left alone', { tags: ['release'] }, async () => {
    const page = await openAtViolation();
    const release = await delayRequests(page, '**/job-worker-*.js');
    await compareButton(page).click();
    await page.getByText(/^Running both versions/).waitFor();
    await dropText(page, 'name: Mine\n');
    await region(page, 'Logs').waitFor();
    const searcher = page.waitForEvent('worker');
    release();
    await (await searcher).waitForEvent('close');
    await page.keyboard.press('c');
    await headline(page, /only one run/).waitFor();
  });

  test(
    'a run can be compared with another seed, and a time in the table moves the cursor',
    { tags: ['release'] },
    async () => {
      const page = await openAt(700, 'failures/leader-crash');
      await page.keyboard.press('c');
      await page.getByRole('button', { name: 'Compare with' }).click();
      await page.getByRole('menuitem', { name: 'Another seed' }).click();
      await headline(page, /seed/).waitFor();
      await page.getByRole('radio', { name: 'Events' }).click();
      await page.locator('.compare-event').getByRole('button').nth(3).click();
      await expect.poll(() => eventOf(page)).toBeLessThan(700);
    },
  );

  test('a comparison leads with the card of each run', { tags: ['release'] }, async () => {
    const page = await openAt(1000, 'basics/live-ensemble', {
      viewport: { width: 1366, height: 650 },
      reducedMotion: 'reduce',
    });

    await chooseAction(page, 's3', /^Isolate/);
    await runCommand(page, '30s');
    await latestResult(page).waitFor();
    await runCommand(page, '10s');
    await latestResult(page).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Clear all' }).click();
    await page.getByRole('button', { name: 'Branch clear all faults' }).click();
    await page.getByRole('menuitem', { name: 'Compare runs' }).click();
    await region(page, '1: main')
      .getByRole('heading', { name: /No write was possible.*took over/ })
      .waitFor();

    await region(page, '2: clear all faults')
      .getByRole('heading', { name: /No write was possible for \d(\.\d)? s/ })
      .waitFor();

    expect(await accessibilityViolations(page, '.compare-sides')).toEqual([]);
  });

  test('two branches with different actions can be compared', { tags: ['release'] }, async () => {
    const page = await openAt(700);
    for (const name of ['s1', 's2']) {
      await page.getByRole('slider', { name: 'Event' }).fill('650');
      await atEvent(page, 650);
      await chooseAction(page, name, /^Kill/);
      await page.getByRole('button', { name: `Branch kill ${name}` }).waitFor();
    }

    await page.getByRole('button', { name: 'Branch kill s2' }).click();
    await page.getByRole('menuitem', { name: 'Compare runs' }).click();
    await page.getByRole('button', { name: 'Compare with' }).click();
    await page.getByRole('menuitem', { name: '2: kill s1' }).click();
    const stopped = (title: string) => region(page, title).locator('.is-stopped .scene-name b').allTextContents();
    await expect.poll(() => stopped('2: kill s1')).toEqual(['s1']);
    expect(await stopped('3: kill s2')).toEqual(['s2']);
    await page.getByText(/^The runs are identical until .*\(event 651\b/).waitFor();
    await page.getByRole('radio', { name: 'Events' }).click();
    await page
      .getByRole('row', { name: /s2 is killed.*s1 is killed/ })
      .first()
      .waitFor();

    await page.getByRole('radio', { name: 'Logs' }).click();
    const down = (title: string) => region(page, `Logs of ${title}`).locator('[data-role=down] b').allTextContents();
    await expect.poll(() => down('2: kill s1')).toEqual(['s1']);
    expect(await down('3: kill s2')).toEqual(['s2']);
  });
});
