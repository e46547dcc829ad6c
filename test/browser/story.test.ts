// Story from a scenario's opening to its end, and the panes that it replaced.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { everyNth } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  atEvent,
  currentSentence,
  dropText,
  saveScreenshot,
  titled,
  eventOf,
  openPanel,
  region,
  runCommand,
  storyRows,
  workbench,
} from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });

/** Whether nothing covers or clips the middle of the element. */
const isInView = (element: Locator): Promise<boolean> =>
  element.evaluate((self) => {
    const { x, y, width, height } = self.getBoundingClientRect();
    return self.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

const EMBEDDED_SUBJECTS = [
  ['now', '.story-row'],
  ['guide', '.story-point'],
  ['events', '.event-line'],
  ['invariants', '.invariants'],
  ['console', '.zk-lines'],
  ['protocol', '.protocol-rules'],
  ['election', '.election-title'],
  ['timeline', '.lanes-name'],
  ['messages', '.sequence-row'],
] as const;

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test('a scenario shows what comes next and its end, where Next stops and offers to go on', async () => {
    const page = await open('#s=services/configuration', LAPTOP);
    const end = button(page, /The end: \d+ expectations to check/);
    await expect.poll(() => isInView(end)).toBe(true);
    expect(await storyRows(page).getByText('BADVERSION').count()).toBe(0);
    const opening = await eventOf(page);

    await button(page, /Still to come: operator2/).click();
    await currentSentence(page).getByText('operator2 has no connection').waitFor();
    await page.locator('.timeline-clock', { hasText: /step \d+ of \d+/ }).waitFor();
    await openPanel(page, 'Inspect');
    await page.locator('.pane-side > .timeline-caption', { hasText: 'operator2 has no connection' }).waitFor();
    await openPanel(page, 'Story');

    await end.click();
    await storyRows(page)
      .getByText(/^(\d+) of \1 expectations were met/)
      .waitFor();
    await storyRows(page).getByText('BADVERSION').waitFor();
    const last = await eventOf(page);
    for (const key of ['n', 'n', 'p']) await page.keyboard.press(key);
    await expect.poll(() => eventOf(page)).toBeLessThan(last);
    await page.keyboard.press('n');
    await atEvent(page, last);
    expect(await accessibilityViolations(page, '.story')).toEqual([]);

    await button(page, 'Keep running').click();
    await expect.poll(() => eventOf(page)).toBeGreaterThan(last);
    await button(page, /The end/).click();
    await button(page, 'Replay').click();
    await expect.poll(() => eventOf(page)).toBeLessThan(opening + 100);
  });

  test('a failed line has a row, with what was found and why', { tags: ['full'] }, async () => {
    const page = await openAt(100, 'basics/first-steps', LAPTOP);
    await dropText(page, 'name: Unmet\nscript:\n  - until: all serving\n  - check: s1 is LEADING\n');
    await titled(page, 'Unmet').waitFor();
    await runCommand(page, '1s');
    await button(page, /Scenario line 4 failed: check: s1 is LEADING .*FOLLOWING/).waitFor();
    await storyRows(page).getByText('Why?').click();
    await storyRows(page).locator('.line-why').waitFor();
    await saveScreenshot(page, 'story-failed-line');
    expect(await accessibilityViolations(page, '.story')).toEqual([]);
  });

  test('a card follows its takeover, and its headline stays readable beside the editor', async () => {
    const page = await openAt(900, 'basics/live-ensemble', LAPTOP);
    await button(page, 'Isolate the leader').click();
    await currentSentence(page).getByText('You isolated').waitFor();
    await runCommand(page, '25s');
    await region(page, 'Result').waitFor();
    expect(await storyRows(page).innerText()).toMatch(/You isolated.*gives up on.*wins the election.*No write was possible.*reconnects/s);
    for (const part of ['.story-reasons', '.story-open .sequence-rows', '.result-actions'])
      await expect.poll(() => isInView(page.locator(part))).toBe(true);
    expect(await page.locator('.story-end').count()).toBe(0);

    await button(page, 'Edit scenario').click();
    await openPanel(page, 'Story');
    await expect.poll(() => isInView(region(page, 'Result').getByRole('heading'))).toBe(true);
  });

  test.for(everyNth(EMBEDDED_SUBJECTS, 4, 2))('?embed=%s keeps its subject', async ([name, part]) => {
    const page = await open(`?embed=${name}#s=basics/first-steps&seed=1&e=650`);
    await page.locator(part).first().waitFor();
    expect(await page.locator('[data-pane]').count()).toBe(1);
  });

  test('?embed=violation shows the numbered steps, at the moment that the link names', { tags: ['full'] }, async () => {
    const page = await open('?embed=violation#s=bugs/zookeeper-4643&e=880');
    await page.locator('.violation-steps').waitFor();
    expect(await eventOf(page)).toBe(880);
  });
});
