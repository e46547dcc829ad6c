// Work survives a reload and an undo, and the main actions can be reached by keyboard.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, cursorOf, runCommand, saveScreenshot, server, workbench } from './workbench.ts';

const editor = (page: Page) => page.getByRole('textbox', { name: 'Scenario (YAML)' });

suite('browser', findChromium(), (chromium) => {
  const site = workbench(chromium);

  test('a draft that was never run comes back after a reload', async () => {
    const page = await site.openAt(600);
    await page.getByRole('button', { name: 'Edit scenario' }).click();
    await editor(page).press('Control+Home');
    await page.keyboard.insertText('# my draft\n');
    await page.reload();
    await page.getByText('# my draft').waitFor();
    await page.getByRole('button', { name: 'Revert' }).click();
    await expect.poll(() => editor(page).innerText()).not.toContain('my draft');
  });

  test(
    'branches come back after a reload, and Undo restores them after the ensemble is resized',
    { tags: ['release'] },
    async () => {
      const page = await site.openAt(700);
      await runCommand(page, 'event 600');
      await atEvent(page, 600);
      await runCommand(page, 'kill s1');
      await server(page, 's1', '.*[Dd]own').waitFor();
      await runCommand(page, 'event 610');
      await atEvent(page, 610);
      const before = await cursorOf(page);
      const branch = page.getByRole('button', { name: 'Branch kill s1' });
      await page.reload();
      await branch.waitFor();
      expect(await cursorOf(page)).toEqual(before);
      await runCommand(page, '5 servers');
      await server(page, 's5').waitFor();
      await page.keyboard.press('Control+z');
      await branch.waitFor();
      expect(await cursorOf(page)).toEqual(before);
      await page.keyboard.press('c');
      await page.getByText(/Both were played to 1\d\.\d+ s/).waitFor();
      await saveScreenshot(page, 'compare-branches');
    },
  );

  test('branches come back when the address changes while the reload is under way', async () => {
    const page = await site.openAt(700);
    await runCommand(page, 'event 600');
    await atEvent(page, 600);
    await runCommand(page, 'kill s1');
    await runCommand(page, 'event 610');
    await atEvent(page, 610);

    // The address follows the cursor after a delay, so it can change after the browser has picked the one to reload.
    await page.evaluate(() =>
      addEventListener('pagehide', () => history.replaceState(null, '', '#later'), { capture: true }),
    );

    await page.reload();
    await page.getByRole('button', { name: 'Branch kill s1' }).waitFor();
    await atEvent(page, 610);
  });

  test('the header fits a tablet', { tags: ['release'] }, async () => {
    const page = await site.openAt(100, 'basics/live-ensemble', { viewport: { width: 900, height: 800 } });
    await expect.poll(() => page.locator('.site-nav').evaluate((nav) => nav.scrollWidth - nav.clientWidth)).toBe(0);
  });

  test('skip links lead to Play and to each pane', { tags: ['release'] }, async () => {
    const page = await site.openAt(600);
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await page.keyboard.press('Tab');
    await saveScreenshot(page, 'skip-link');
    await page.keyboard.press('Enter');
    expect(await page.locator(':focus').getAttribute('aria-label')).toBe('Play');
    for (const [title, pane] of Object.entries({ Ensemble: 'ensemble', Znodes: 'znodes', Logs: 'logs' })) {
      await page.getByRole('button', { name: `Skip to ${title}` }).press('Enter');
      expect(await page.locator(`[data-pane="${pane}"] :focus`).count()).toBe(1);
    }

    // The focused button's tooltip lies outside every landmark.
    await page.locator(':focus').blur();
    await page.getByRole('tooltip').waitFor({ state: 'detached' });
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test('the palette offers an action first', { tags: ['release'] }, async () => {
    const page = await site.openAt(600);
    await page.keyboard.press('Control+k');
    const first = page.getByRole('menuitem').first();
    for (const [query, label] of Object.entries({
      'partition leader': 'Isolate the leader',
      'create /foo': 'alice: create /foo',
    })) {
      await page.getByRole('dialog').getByRole('combobox').fill(query);
      await expect.poll(() => first.innerText()).toContain(label);
    }
  });

  test("a bug's shared link has a preview, and opens the bug's page", { tags: ['release'] }, async () => {
    const page = await site.blank();
    const link = `${site.address}bugs/zookeeper-4643.html`;
    expect(await (await page.request.get(link)).text()).toMatch(/og:title" content="ZOOKEEPER-4643: /);
    await page.goto(link);
    await page.getByRole('button', { name: 'Copy link' }).waitFor();
    await saveScreenshot(page, 'bug-link');
    await page.getByRole('link', { name: 'Log analyzer' }).click();
    await expect.poll(() => page.url()).toContain('#incident');
  });
});
