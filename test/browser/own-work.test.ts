// What the user wrote survives a closed tab, a second tab, an upgrade, and a browser that can't store it.

import { readFileSync } from 'node:fs';
import type { BrowserContext, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { sampleOf } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { BLANK_PAGE } from './built-page.ts';
import { findChromium } from './chromium.ts';
import { atEvent, runCommand, saveScreenshot, server, titled, workbench } from './workbench.ts';

const STEPS = '#s=basics/first-steps&seed=1&e=100';
const LOCK = '#s=apps/lock&seed=1&e=900';
const LAPTOP = { viewport: { width: 1366, height: 650 } };

const kept = (name: string): string => readFileSync(`test/kept/${name}`, 'utf8');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const line = (page: Page, text: string) => page.locator('.cm-line', { hasText: text });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Scenario (YAML)' });
const code = (page: Page) => page.getByRole('textbox', { name: "The application's code" });

async function choose(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  await page.locator('.run-title').click();
  for (const name of names) await page.getByRole('menu').last().getByRole('menuitem', { name }).first().click();
}

async function prepend(page: Page, box: typeof editor, text: string): Promise<void> {
  await box(page).press('ControlOrMeta+Home');
  await page.keyboard.insertText(`${text}\n`);
}

async function rewrite(page: Page, text: string): Promise<void> {
  if (!(await editor(page).isVisible())) await button(page, 'Edit scenario').click();
  await editor(page).press('ControlOrMeta+A');
  await page.keyboard.insertText(text);
}

/** The first line of each stored entry. */
const storedLines = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    Object.keys(localStorage)
      .filter((key) => key.startsWith('zablab-work-'))
      .map((key): string => JSON.parse(localStorage[key]).text.split('\n')[0])
      .sort(),
  );

/** The first two open both kept files. */
const KEPT_DRAFTS = [
  ['program-drafts-0.5.0.json', LOCK, '// My lock', 5],
  ['tab-storage-0.6.0.json', STEPS, '# my steps', 4],
  ['tab-storage-0.6.0.json', '#s=apps/configuration&seed=1&e=900', '// my configuration', 4],
  ['tab-storage-0.6.0.json', '#experiment=failover', '# my experiment', 4],
] as const;

suite('browser', findChromium(), (chromium) => {
  const site = workbench(chromium);
  const newTab = async (context: BrowserContext, address: string): Promise<Page> => {
    const page = await context.newPage();
    await page.goto(site.address + address);
    return page;
  };

  const storedTexts = (page: Page): Promise<string[]> =>
    page.evaluate(() =>
      Object.keys(localStorage)
        .filter((key) => key.startsWith('zablab-work-'))
        .map((key): string => JSON.parse(localStorage[key]).text),
    );

  test('a size or a seed goes into the stored entry, with or without the editor, and can be undone', async () => {
    const page = await site.open(STEPS);
    const expectStored = (pattern: RegExp) =>
      expect.poll(() => storedTexts(page)).toEqual([expect.stringMatching(pattern)]);

    await button(page, 'Edit scenario').click();
    await editor(page).press('ControlOrMeta+A');
    await page.keyboard.press('Delete');
    await page.keyboard.insertText('name: Mine\nabout: Watch s3.\nscript:\n  - until: all serving\n');
    await editor(page).press('ControlOrMeta+Enter');
    await titled(page, 'Mine').waitFor();

    await prepend(page, editor, '# not run');
    await runCommand(page, '5 servers');
    await expectStored(/# not run[^]*Watch s3[^]*servers: 5/);
    await editor(page).press('ControlOrMeta+z');
    await button(page, '3 servers').waitFor();
    await expectStored(/# not run(?![^]*servers: 5)/);

    await button(page, 'Edit scenario').click();
    await editor(page).waitFor({ state: 'detached' });
    await button(page, 'Seed 1').click();
    await page.getByRole('textbox', { name: 'Seed' }).fill('7');
    await page.keyboard.press('Enter');
    await expectStored(/seed: 7/);
    await button(page, 'Seed 7').press('ControlOrMeta+z');
    await expectStored(/^(?![^]*seed: 7)/);
    await button(page, 'Seed 1').press('ControlOrMeta+Shift+z');
    await expectStored(/seed: 7/);
    await runCommand(page, '5 servers');
    await expectStored(/^(?=[^]*seed: 7)[^]*servers: 5/);
  });

  /** Opens the page in a tab that already has these values. */
  const openWith = async (
    storage: 'localStorage' | 'sessionStorage',
    values: object,
    fragment: string,
  ): Promise<Page> => {
    const page = await site.blank(LAPTOP);
    await page.goto(site.address + BLANK_PAGE);
    await page.evaluate(([name, all]) => void Object.assign(window[name], all), [storage, values] as const);
    await page.evaluate((address) => history.replaceState(null, '', address), site.address + fragment);
    await page.reload();
    return page;
  };

  test(
    'an application outlasts its tab with the edit that was never run, and can be deleted',
    { tags: ['release'] },
    async () => {
      const context = await site.browser.newContext(LAPTOP);
      const first = await newTab(context, STEPS);
      await atEvent(first, 100);
      await choose(first, /New application/);
      await line(first, 'Two clerks').waitFor();
      expect(await storedLines(first)).toEqual([]);
      await prepend(first, code, '// run');
      await button(first, 'Replay with my changes').click();
      await first.locator('.code-status', { hasText: 'Replayed' }).waitFor();
      await prepend(first, code, '// never run');
      await first.close();

      const page = await newTab(context, STEPS);
      await atEvent(page, 100);
      await choose(page, /^My application/);
      await line(page, '// never run').waitFor();
      await prepend(page, code, '// later');
      await choose(page, /New application/);
      await line(page, '// later').waitFor({ state: 'detached' });
      expect(await storedLines(page)).toEqual(['name: My application']);
      await choose(page, /^My application/);
      await line(page, '// later').waitFor();
      page.once('dialog', (dialog) => void dialog.accept());
      await choose(page, 'Delete', /^My application/);
      await expect.poll(() => storedLines(page)).toEqual([]);
    },
  );

  test('neither a link nor a second tab overwrites an entry', async () => {
    const context = await site.browser.newContext(LAPTOP);
    const one = await newTab(context, STEPS);
    await rewrite(one, 'name: One\n');
    await one.keyboard.press('Control+Enter');
    await titled(one, 'One').waitFor();
    await one.waitForURL((url) => !url.hash.includes('first-steps'));
    const two = await newTab(context, new URL(one.url()).hash);
    await rewrite(two, 'name: Linked\n');
    expect(await storedLines(two)).toEqual(['name: Linked', 'name: One']);

    await choose(two, /^One/);
    await line(two, 'name: One').waitFor();

    // Undo mustn't bring the other entry's text here.
    await editor(two).press('ControlOrMeta+Z');
    expect(await storedLines(two)).toEqual(['name: Linked', 'name: One']);
    await rewrite(two, 'name: Two\n');
    await expect.poll(() => storedLines(one)).toEqual(['name: Linked', 'name: One', 'name: Two']);
    await rewrite(one, 'name: Three\n');
    for (const page of [one, two]) await page.reload();
    await line(one, 'name: Three').waitFor();
    await line(two, 'name: Two').waitFor();
    expect(await storedLines(two)).toEqual(['name: Linked', 'name: Three', 'name: Two']);
  });

  test("a key press in an old tab loses nothing, and the page leads to the other tab's code", async () => {
    const context = await site.browser.newContext(LAPTOP);
    const program = (page: Page) => page.getByRole('textbox', { name: 'Your program' });
    const old = await newTab(context, '#labs=vote');
    await program(old).waitFor();
    const other = await newTab(context, '#labs=vote');
    await prepend(other, program, '// an hour of work');
    await other.close();
    await old.getByText('Another tab has saved a newer version').waitFor();
    await prepend(old, program, '// a slip');
    await old.reload();
    await line(old, '// a slip').waitFor();
    await button(old, 'Other versions').click();
    expect(await accessibilityViolations(old)).toEqual([]);
    await old.getByRole('menuitem', { name: /an hour of work/ }).click();
    await line(old, '// an hour of work').waitFor();
    await program(old).press('ControlOrMeta+Z');
    expect(await storedLines(old)).toEqual(['// a slip', '// an hour of work']);
    await button(old, 'Other versions').click();
    await old.getByRole('menuitem', { name: 'Delete' }).click();
    old.once('dialog', (dialog) => void dialog.accept());
    await old
      .getByRole('menu', { name: 'Delete' })
      .getByRole('menuitem', { name: /a slip/ })
      .click();

    await button(old, 'Other versions').waitFor({ state: 'detached' });
    expect(await storedLines(old)).toEqual(['// an hour of work']);
  });

  test('only edits are stored, and a text with an error opens in the editor', { tags: ['release'] }, async () => {
    const page = await site.open(STEPS, LAPTOP);
    await button(page, 'Edit scenario').click();
    await editor(page).waitFor();
    await runCommand(page, 'kill s1');
    await server(page, 's1', '.*[Dd]own').waitFor();
    await prepend(page, editor, '# mine');
    expect(await storedLines(page)).toEqual(['# mine']);
    await button(page, 'Revert').click();
    expect(await storedLines(page)).toEqual([]);

    await rewrite(page, 'name: Broken\nensemble: [\n');
    await choose(page, /New scenario/);
    await line(page, 'name: My scenario').waitFor();
    await choose(page, /^Broken/);
    await line(page, 'name: Broken').waitFor();
    await prepend(page, editor, '# still broken');
    await page.reload();
    await line(page, '# still broken').waitFor();
    await button(page, 'Revert').click();
    expect(await storedLines(page)).toEqual(['# still broken']);
  });

  test.for(sampleOf(KEPT_DRAFTS, 2))(
    'the drafts in %s open at %s, and are read once',
    async ([file, fragment, marker, count]) => {
      const values = file.includes('0.5') ? { 'zablab-0.5.0-program-drafts': kept(file) } : JSON.parse(kept(file));
      // The scenario editor would push Code aside.
      if (marker.startsWith('//')) delete values['zablab-0.6.0-draft'];
      const page = await openWith('sessionStorage', values, fragment);
      await line(page, marker).waitFor();
      await page.reload();
      await line(page, marker).waitFor();
      expect(await storedLines(page)).toHaveLength(file.includes('0.6') && marker.startsWith('//') ? count - 1 : count);
    },
  );

  test('kept entries open, and a damaged one is reported and stays', async () => {
    const page = await openWith(
      'localStorage',
      { ...JSON.parse(kept('saved-work.json')), 'zablab-work-bad': '{"text":"name: Ha' },
      STEPS,
    );

    await page.getByText('An entry of your saved work is damaged').waitFor();
    await page.locator('.run-title').click();
    await page.getByRole('menuitem', { name: /^Damaged entry/ }).waitFor();
    await saveScreenshot(page, 'own-work');
    expect(await accessibilityViolations(page)).toEqual([]);
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: /^Damaged entry/ }).click();
    expect(readFileSync(await (await download).path(), 'utf8')).toBe('{"text":"name: Ha');
    await choose(page, /^Five servers/);
    await server(page, 's5').waitFor();
    await choose(page, /^My experiment/);
    await page.waitForURL(/#experiment=/);
    expect(await page.evaluate(() => localStorage.length)).toBe(3);
  });

  test('full storage is reported and evicts nothing, and the edit is stored once there is room', async () => {
    const page = await openWith('localStorage', { 'zablab-theme': 'dark' }, STEPS);
    await page.evaluate(() => {
      for (let size = 2 ** 22; size >= 1; size /= 2) {
        try {
          localStorage.setItem(`filler-${size}`, 'x'.repeat(size));
        } catch {
          // The next one is smaller.
        }
      }
    });

    await rewrite(page, `name: Squeezed\n# ${'x'.repeat(100)}`);
    await page.getByText('storage is full').waitFor();
    await saveScreenshot(page, 'own-work-full');
    const prompt = page.waitForEvent('dialog').then(async (dialog) => (await dialog.accept(), dialog.type()));
    await page.reload();
    expect(await prompt).toBe('beforeunload');
    await line(page, 'name: Squeezed').waitFor();
    await page.evaluate(() => localStorage.removeItem(`filler-${2 ** 22}`));
    await prepend(page, editor, '# again');
    await page.getByText('storage is full').waitFor({ state: 'detached' });
    expect([await storedLines(page), await page.evaluate(() => localStorage['zablab-theme'])]).toEqual([
      ['# again'],
      'dark',
    ]);
  });

  test('blocked storage and a text above 1 MB are reported', { tags: ['release'] }, async () => {
    const page = await newTab(await site.browser.newContext(LAPTOP), STEPS);
    await rewrite(page, `# ${'€'.repeat(340_000)}`);
    await page.getByText('larger than 1 MB').waitFor();
    const blocked = await site.blank(LAPTOP);
    await blocked.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, {
          get: () => {
            throw new DOMException('denied', 'SecurityError');
          },
          configurable: true,
        });
      }
    });

    await blocked.goto(site.address + STEPS);
    await rewrite(blocked, 'name: Blocked\n');
    await blocked.getByText('This browser blocks storage').waitFor();
    blocked.once('dialog', (dialog) => void dialog.accept());
    await choose(blocked, 'Delete', /^Blocked/);
    await blocked.getByText('This browser blocks storage').waitFor({ state: 'detached' });
  });

  test('an embedded editor stores nothing', { tags: ['release'] }, async () => {
    const page = await site.open(`?embed=editor,ensemble${STEPS}`, LAPTOP);
    await prepend(page, editor, '# embedded');
    await page.reload();
    await editor(page).waitFor();
    expect(await page.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0);
  });
});
