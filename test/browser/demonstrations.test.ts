// A demonstration in a lecture: its layouts, a message's menu, and the faults that a class asks for.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { openCard, dropText, eventOf, runCommand, server, titled, workbench, currentSentence } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;
const PHONE = { viewport: { width: 390, height: 760 }, hasTouch: true, reducedMotion: 'reduce' } as const;
const PRESSES_MAX = 30;
/** Well above the editor's delay before it shows help. */
const HOVER_MS = 800;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const clock = (page: Page): Promise<string | null> => page.locator('.timeline-clock').textContent();

async function pressUntil(page: Page, text: string): Promise<void> {
  for (let i = 0; i < PRESSES_MAX && (await currentSentence(page).getByText(text).count()) === 0; i++) {
    const before = await clock(page);
    await page.keyboard.press('n');
    await expect.poll(() => clock(page)).not.toBe(before);
  }
  expect(await currentSentence(page).getByText(text).count()).toBe(1);
}

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test(
    'on a laptop, the picture has the room, also with five servers, and a fault turns nothing red',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/one-write', LAPTOP);
      await button(page, '3 servers').click();
      await page.getByRole('radio', { name: '5', exact: true }).click();
      await server(page, 's5').waitFor();
      await page.keyboard.press('Escape');
      await page.locator('.story-hint').waitFor();
      expect((await page.locator('.live-scene').boundingBox())?.height).toBeGreaterThan(420);
      expect(await page.locator('.lanes').count()).toBe(0);
      expect(await accessibilityViolations(page)).toEqual([]);
      await server(page, 's2').click();
      await page.getByRole('menuitem', { name: /^Kill/ }).click();
      await currentSentence(page).getByText('You killed s2').waitFor();
      await pressUntil(page, 'confirms alice’s');
      await runCommand(page, '90s');
      await currentSentence(page).getByText('Nothing new for').waitFor();
      await button(page, 'No violations').waitFor();
      expect(await page.getByText(/until:|line failed/).count()).toBe(0);
    },
  );

  test(
    'a phone’s first screen offers Story and the demonstrations, and no card covers their picture',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/live-group', PHONE);
      await page.getByRole('tab', { name: 'Story' }).waitFor();
      await button(page, /^Follow a demonstration/).tap();
      await page.getByRole('menuitem', { name: 'An election' }).tap();
      await titled(page, /best log/).waitFor();
      await pressUntil(page, 's3 switches its vote to s1');
      expect(await page.getByRole('tab').allTextContents()).toEqual(['Ensemble', 'Story', 'Logs', 'Znodes']);
      expect(await page.locator('.lanes').count()).toBe(0);
      await runCommand(page, '12s');
      await page.locator('.result-row').waitFor();
      expect(await page.locator('.result-card').count()).toBe(0);
    },
  );

  test(
    'Logs shows a repair in columns that stay still, and Story says each step once',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/live-ensemble', LAPTOP);
      await button(page, 'Log repair').click();
      await page.getByRole('menuitem', { name: /SNAP/ }).click();
      await titled(page, /SNAP/).waitFor();
      const edges = (): Promise<number[]> =>
        page.locator('.log-zxid').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().x));

      await pressUntil(page, 'sends a full snapshot');
      await page.getByText('the same up to here').waitFor();
      expect(await page.locator('.log-record[data-repair]').allTextContents()).toEqual(['blue', 'missing', 'missing']);
      expect(await page.locator('.story-row, .timeline-caption').getByText('sends a full snapshot').count()).toBe(1);
      expect(await accessibilityViolations(page)).toEqual([]);
      const before = await edges();

      await pressUntil(page, 'may serve clients');
      await page.getByText('Tree replaced, 1 discarded').waitFor();
      expect(await edges()).toEqual(before);
    },
  );

  test('two clicks lose a packet, and N takes a step whatever has the focus', { tags: ['release'] }, async () => {
    const page = await open('#s=basics/stale-read', LAPTOP);
    await page.locator('.story-hint').waitFor();
    const message = page.locator('.scene-message').first();
    await pressUntil(page, 'proposes bob’s write');
    await pressUntil(page, 'commits it');
    for (const keys of [['Escape', 'n'], ['n']]) {
      const before = await eventOf(page);
      await message.click();
      await page.getByRole('group', { name: 'What TCP never does' }).getByRole('menuitem', { name: /^Drop/ }).waitFor();
      for (const key of keys) await page.keyboard.press(key);
      await page.getByRole('menu').waitFor({ state: 'detached' });
      await expect.poll(() => eventOf(page)).toBeGreaterThan(before);
      expect(await page.getByText('You delivered').count()).toBe(0);
    }

    await message.click();
    await page.getByRole('menuitem').first().getByText('Lose the packet').click();
    await currentSentence(page).getByText('(TCP resends it)').waitFor();
    await page.locator('.scene-message.is-waiting', { hasText: 'lost' }).waitFor();
    await page.locator('.scene-sign.is-x[aria-label*=lost]').waitFor();
  });

  test('a card keeps three buttons and a menu, and says when rows are out of view', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'basics/live-ensemble', { ...LAPTOP, viewport: { width: 1366, height: 520 } });
    await button(page, 'Isolate the leader').click();
    await currentSentence(page).getByText('You isolated').waitFor();
    await runCommand(page, '25s');
    await openCard(page);

    // In a narrower window, Story shares its column with the znodes.
    await page.setViewportSize({ width: 1100, height: 520 });
    await page.getByText('More below').waitFor();
    expect(await page.locator('.result-actions button').allTextContents()).toEqual([
      'Why?',
      'Replay slowly',
      'Try another tickTime',
      '',
    ]);

    await page.locator('.result-body').evaluate((body) => body.scrollTo(0, body.scrollHeight));
    await page.getByText('More below').waitFor({ state: 'detached' });
  });

  test('the editor has help for a verb, but none over its line’s result', { tags: ['release'] }, async () => {
    const page = await openAt(100, 'basics/first-steps', LAPTOP);
    // The waits leave room for the help above the line.
    await dropText(page, `name: Unmet\nscript:\n${'  - wait: 100ms\n'.repeat(8)}  - check: s1 is LEADING\n`);
    await titled(page, 'Unmet').waitFor();
    await button(page, 'Edit scenario').click();
    const why = page.locator('.cm-why summary');
    await why.waitFor();
    const verb = page.locator('.cm-line').getByText('check', { exact: true });
    const help = page.locator('.cm-tooltip-hover');
    await verb.hover();
    await help.waitFor();
    expect((await help.boundingBox())?.height).toBeLessThan(180);
    for (const result of [why, page.locator('.cm-step').last()]) {
      await result.hover();
      await help.waitFor({ state: 'hidden' });
      // Nothing signals that help isn't coming.
      await page.waitForTimeout(HOVER_MS);
      expect(await help.count()).toBe(0);
    }
  });
});
