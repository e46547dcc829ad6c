// The page that `zablab page FILE` serves follows the file.

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { newFolder } from '../support/folder.ts';
import { serveFile } from '../support/followed-file.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { eventOf, region, runCommand, saveScreenshot, server, titled, workbench } from './workbench.ts';

const scenario = (name: string, ...before: string[]): string =>
  `name: ${name}\nclients: [alice]\nscript:\n${['until: all serving', ...before, 'kill: s1', 'wait: 1s', 'check: s1 serving', 'start: s1', 'wait: 2s'].map((line) => `  - ${line}\n`).join('')}`;

const notices = (page: Page) => region(page, 'Notices about the file');

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  async function follow(text: string) {
    const named = join(newFolder(), 'mine.yaml');
    const save = (edited: string): void => {
      writeFileSync(`${named}~`, edited);
      renameSync(`${named}~`, named);
    };

    save(text);
    const { url, stop } = await serveFile({ named, port: '0' }, bench.outDir);
    const page = await bench.blank();
    await page.goto(url);
    return { page, save, named, stop };
  }

  test(
    'it opens at the failure, stays at that line through a save, and shows a mistake above the last good run',
    { tags: ['release'] },
    async () => {
      const { page, save } = await follow(scenario('First'));
      await titled(page, 'First').waitFor();
      await server(page, 's1', 'Down').waitFor();
      const failedAt = await eventOf(page);

      save(scenario('Second', 'alice: create /a', 'wait: 3s'));
      await titled(page, 'Second').waitFor();
      await expect.poll(() => eventOf(page)).toBeGreaterThan(failedAt);
      await server(page, 's1', 'Down').waitFor();

      save(scenario('Third', 'kil: s2'));
      await notices(page).getByText('5 |   - kil: s2').waitFor();
      await titled(page, 'Second').waitFor();
      expect((await notices(page).boundingBox())!.y).toBeLessThan((await page.locator('main').boundingBox())!.y);
      await saveScreenshot(page, 'followed-mistake');

      save(scenario('Fourth'));
      await titled(page, 'Fourth').waitFor();
      await notices(page).waitFor({ state: 'detached' });

      // The address is an ordinary link, and following survives a reload.
      const linkedText = async () => (await readFragment(new URL(page.url()).hash).catch(() => null))?.link.scenario;
      await expect.poll(linkedText).toEqual({ text: scenario('Fourth') });
      await page.reload();
      save(scenario('Fifth'));
      await titled(page, 'Fifth').waitFor();
    },
  );

  test('following survives a reload in the middle of a rerun', { tags: ['release'] }, async () => {
    const { page, save } = await follow(scenario('First'));
    await titled(page, 'First').waitFor();
    await page.waitForFunction(() => Object.keys(sessionStorage).some((key) => key.endsWith('followed-file')));

    // The tab stores nothing more about the file once it shows the new run, as if the reload came right then.
    await page.evaluate(() => {
      const store = sessionStorage.setItem.bind(sessionStorage);
      Storage.prototype.setItem = (key, value) => {
        if (!key.endsWith('followed-file') || !document.body.textContent.includes('Second')) store(key, value);
      };
    });

    save(scenario('Second'));
    const linkedText = async () => (await readFragment(new URL(page.url()).hash).catch(() => null))?.link.scenario;
    await expect.poll(linkedText, { timeout: 30_000 }).toEqual({ text: scenario('Second') });

    await page.reload();
    save(scenario('Third'));
    await titled(page, 'Third').waitFor();
  });

  test("a save doesn't replace an edit made in the browser, and the page never writes the file", async () => {
    const { page, save, named, stop } = await follow(scenario('First'));
    await titled(page, 'First').waitFor();
    await runCommand(page, 'Edit scenario', /^Edit/);
    const editor = page.locator('.scenario-editor .cm-content');
    await editor.click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('# my note');

    save(scenario('Second'));
    await notices(page).getByText('mine.yaml was saved').waitFor();
    expect(await editor.textContent()).toContain('# my note');

    await notices(page).getByRole('button', { name: 'Open the file' }).click();
    await titled(page, 'Second').waitFor();
    expect(await page.evaluate(() => JSON.stringify(Object.values(localStorage)))).toContain('# my note');
    expect(readFileSync(named, 'utf8')).toBe(scenario('Second'));

    bench.expectError(/Failed to load resource.*zablab-followed-file/);
    await stop();
    await notices(page).getByText('No longer following mine.yaml').waitFor();
  });

  test('a file that starts with a mistake runs once it is fixed', { tags: ['release'] }, async () => {
    const { page, save } = await follow(scenario('First', 'kil: s2'));
    await notices(page).getByText('mine.yaml has a mistake', { exact: true }).waitFor();
    save(scenario('Fixed'));
    await titled(page, 'Fixed').waitFor();
  });
});
