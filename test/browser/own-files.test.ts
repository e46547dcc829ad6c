// What a user saves is what they see, and it opens again in another browser.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { POPUP_FAILURE_TEXT } from '../../web/text/controls.ts';
import { SHARE_TEXT } from '../../web/text/share.ts';
import { WORK_FILE_TEXT } from '../../web/text/work-file.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { dropText, server, workbench } from './workbench.ts';

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).first().click();

async function download(page: Page, button: string): Promise<{ name: string; text: string }> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('Learn opens saved work and saves it again, and a lab opens only its own file', async () => {
    const page = await bench.blank();
    await page.addInitScript(() => {
      navigator.storage.persist = () => Promise.resolve(((document.documentElement.dataset['persists'] = 'yes'), true));
    });
    await page.goto(`${bench.address}#learn`);
    await page.getByRole('button', { name: WORK_FILE_TEXT.open }).waitFor();
    expect(
      await page
        .getByText(/^\d+ of \d+ lessons/)
        .or(page.getByText(WORK_FILE_TEXT.save))
        .count(),
    ).toBe(0);
    expect(await page.locator('html[data-persists]').count()).toBe(0);

    const kept = readFileSync('test/kept/work-file-0.17.0.json', 'utf8');
    await dropText(page, kept, 'backup.json');
    await page.getByText(/^1 of \d+ lessons/).waitFor();
    await page.locator('html[data-persists]').waitFor();
    const saved = await download(page, WORK_FILE_TEXT.save);
    expect([saved.name, JSON.parse(saved.text).scores]).toEqual(['zablab-work.json', JSON.parse(kept).scores]);

    await page.goto(`${bench.address}#labs=vote`);
    await page.getByText('Zoë’s answer').waitFor();
    await dropText(page, '// Another lab', 'sync.ts');
    await page.getByText('This lab’s file is vote.ts').waitFor();
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Open')]);
    await chooser.setFiles('test/kept/work-file-0.17.0.json');
    await page.getByText('isn’t a file like this lab’s vote.ts').waitFor();
    await dropText(page, '// From the file', 'vote (1).ts');
    await page.getByText('// From the file').waitFor();
    await page.getByRole('button', { name: 'Other versions' }).waitFor();
  });

  test("Save has the editor's seed and name, even without Run", { tags: ['release'] }, async () => {
    const page = await bench.openAt(300);
    await press(page, 'Edit scenario');
    await page.locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText('name: Сбой лидера\nseed: 42\n');
    expect(await download(page, 'Save')).toEqual({ name: 'сбой-лидера.yaml', text: 'name: Сбой лидера\nseed: 42\n' });
  });

  test("a popover whose code can't be downloaded leaves the run usable", { tags: ['release'] }, async () => {
    const page = await bench.openWindow('#s=basics/live-group&seed=1&e=900');
    await server(page, 's3').waitFor();
    bench.expectError(/Failed to (fetch|load)|Unable to preload/);
    await page.route(/\/(Share|SizeSettings|NetworkPopover)-[^/]*\.js$/, (route) => route.abort());

    for (const name of ['Share', /^3 servers/, /^Network/]) {
      await page.getByRole('button', { name }).first().click();
      await page.getByText(POPUP_FAILURE_TEXT.title).first().waitFor();
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      expect(await server(page, 's3').isVisible()).toBe(true);
    }
  });

  test('Share says that a link opens without Chaos', { tags: ['release'] }, async () => {
    const page = await bench.open('#s=basics/live-group&seed=1&e=900');
    await page.locator('.ensemble-chaos').click();
    await press(page, 'Share');
    await page.getByText(SHARE_TEXT.chaos).waitFor();
  });

  test('two quick changes to an experiment both apply', { tags: ['release'] }, async () => {
    const page = await bench.open('#experiment=session-timeout');
    const chips = page
      .locator('.experiment-values')
      .first()
      .getByRole('button', { name: /^Remove/ });
    await chips.first().waitFor();
    const before = await chips.count();
    await chips.evaluateAll((buttons: HTMLElement[]) => buttons.slice(0, 2).forEach((button) => button.click()));
    await expect.poll(() => chips.count()).toBe(before - 2);
  });

  test("lab 7's failing run is back after a reload", { tags: ['release'] }, async () => {
    const page = await bench.open('#labs=log');
    await press(page, 'All steps');
    await page.getByRole('menuitem', { name: 'Step 1' }).click();
    await press(page, 'Grade');
    await press(page, 'Open the failing run');
    await page.locator('.trace-page').waitFor();
    await page.reload();
    await page.locator('.trace-page').waitFor();
  });
});
