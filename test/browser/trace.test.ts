// A student opens a saved trace of lab 7 and follows it from the violation to the mistake.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { TRACE_TEXT } from '../../web/text/trace.ts';
import { newFolder } from '../support/folder.ts';
import { serveFile } from '../support/followed-file.ts';
import { saveTest } from '../support/saved-traces.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { startTranslator } from './translator.ts';
import { dropText, saveScreenshot, openPanel, region, titled, workbench } from './workbench.ts';

const FILE = 'test/kept/lab/applied-twice.trace.json';
const APPLIED_TWICE = readFileSync(FILE, 'utf8');
const WIDE = { viewport: { width: 1440, height: 900 } };

/** Two servers exchange a message back and forth. */
function longTrace(length: number): string {
  const events = Array.from({ length }, (_, i) => ({
    at: i * 100,
    node: `s${(i % 2) + 1}`,
    ...(i === 0 ? { type: 'start', disk: [] } : { type: 'receive', cause: i, action: 0 }),
    actions: [{ do: 'send', to: `s${2 - (i % 2)}`, message: { type: 'ping', round: i } }],
  }));
  const violation = { rule: 'message limit', text: 'Too many.', steps: [length] };
  return JSON.stringify({
    ...(JSON.parse(APPLIED_TWICE) as object),
    servers: ['s1', 's2'],
    clients: [],
    violation,
    events,
  });
}

async function choose(page: Page, menu: string, item: string): Promise<void> {
  await page.getByRole('button', { name: menu }).click();
  await page.getByRole('menuitem', { name: item }).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open } = bench;
  const atEvent = (page: Page, event: string): Promise<void> =>
    page.locator('.timeline-clock').getByText(`event ${event} of`).waitFor();

  async function openTrace(text: string, options: BrowserContextOptions = WIDE): Promise<Page> {
    const page = await open('#recap', options);
    await startTranslator(page);
    await dropText(page, text, 'renamed.txt');
    await titled(page, 'Step 2: Persistence').waitFor();
    return page;
  }

  async function follow() {
    const runs = newFolder();
    saveTest(runs, { 4: 'deleted-entry' });
    const { url } = await serveFile({ named: join(runs, 'ada-log-4.trace.json'), port: '0' }, bench.outDir);
    const page = await bench.blank(WIDE);
    await page.goto(url);
    await titled(page, /^Step 4/).waitFor();
    return { page, runs };
  }

  test(
    'every pane opens where the entry was deleted, and Next continues from there',
    { tags: ['release'] },
    async () => {
      const { page } = await follow();
      const present = region(page, 'Story').locator('[aria-current=step]');
      await present.getByText(/s2 deletes entry 3/).waitFor();
      await region(page, 'Logs')
        .getByRole('button', { name: /^s2, entry 3.*\(deleted\)/ })
        .waitFor();

      await region(page, 'Logs').getByRole('cell', { name: TRACE_TEXT.partition }).waitFor();
      await region(page, 'Messages').getByText('append [a2], duplicate').waitFor();
      await page.locator('.cm-waiting', { hasText: 'this.save()' }).waitFor();
      expect(await accessibilityViolations(page)).toEqual([]);

      await region(page, 'Code').getByRole('button', { name: 'line 33' }).click();
      await page.locator('.cm-waiting', { hasText: 'persist(' }).waitFor();
      await page.getByRole('button', { name: 'Next step' }).click();
      await expect.poll(() => present.textContent()).not.toContain('deletes');
      await page.locator('.story-badge').first().click();
      await page.getByText('step 1 of').waitFor();
    },
  );

  test(
    "the page follows each test, and doesn't replace a trace that was opened there",
    { tags: ['release'] },
    async () => {
      const { page, runs } = await follow();
      saveTest(runs, { 4: 'passed' }, true);
      await page.getByText('Step 4 passed the last test').waitFor();
      await page.getByText('The run below is from an earlier test').waitFor();

      saveTest(runs, { 3: 'two-leaders', 4: 'not run' });
      await page.getByText('ada-log-3.trace.json ·').waitFor();
      expect(await page.getByText('passed the last test').count()).toBe(0);
      await page.reload();
      await page.getByText('ada-log-3.trace.json ·').waitFor();

      saveTest(runs, { 3: 'passed' }, true);
      await page.getByText('The run below is from an earlier test').waitFor();
      await dropText(page, APPLIED_TWICE, 'other.trace.json');
      await titled(page, /^Step 2/).waitFor();
      expect(await page.getByText('The run below is from an earlier test').count()).toBe(0);
      saveTest(runs, { 3: 'passed', 4: 'deleted-entry' });
      await page.getByRole('button', { name: 'Open the trace' }).click();
      await titled(page, /^Step 4/).waitFor();
    },
  );

  test('a dropped trace has its verdict, and a search leads to the reply that a crash prevented', async () => {
    const page = await openTrace(APPLIED_TWICE);
    await region(page, 'Story').getByText('was applied twice').first().waitFor();
    await page.getByRole('button', { name: TRACE_TEXT.jump }).click();
    await choose(page, 'Level of detail', 'Debug output');
    await region(page, 'Story').getByText('<b>append</b> number').first().waitFor();
    await choose(page, 'Level of detail', 'All events');
    await openPanel(page, 'Servers');
    await atEvent(page, '53');
    await region(page, 'Servers').getByText('"c3 b7 b7 "').waitFor();
    await page.getByRole('searchbox').fill('append b7 persists');
    await expect.poll(() => region(page, 'Story').getByRole('listitem').count()).toBe(2);
    await region(page, 'Story').getByRole('listitem').first().click();
    await openPanel(page, 'Inspect');
    await region(page, 'Inspect').getByText(TRACE_TEXT.crashed).waitFor();
    await region(page, 'Inspect').getByText('<b>append</b> number').waitFor();
    await openPanel(page, 'Servers');
    await region(page, 'Servers').getByText('"c3 b7 "').waitFor();
    await saveScreenshot(page, 'trace');
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test(
    'a long trace is drawn in part, and the keyboard moves along its lines and messages',
    { tags: ['release'] },
    async () => {
      const page = await openTrace(longTrace(30_000));
      await choose(page, 'Level of detail', 'All events');
      await choose(page, 'Messages to show', 'All messages');
      await page.getByRole('slider', { name: 'Position in the run' }).fill('30000');
      await titled(page, 'Step 2: Persistence').click();
      await atEvent(page, '30,000');
      expect(await region(page, 'Story').getByRole('listitem').count()).toBeLessThan(40);
      await page.keyboard.press('ArrowLeft');
      await atEvent(page, '29,999');
      const diagram = page.getByRole('slider', { name: 'Space-time diagram' });

      // The diagram's keyboard shortcuts work once its first canvas has been drawn.
      await page.locator('.space-time-box canvas[width]').first().waitFor();
      await diagram.focus();
      await diagram.press('ArrowLeft');
      await atEvent(page, '29,997');
      await diagram.press('Enter');
      await atEvent(page, '29,998');
      expect(await diagram.getAttribute('aria-valuetext')).toContain(
        's2 receives ping from s1: {type: "ping", round: 29996}',
      );

      await page.getByRole('button', { name: TRACE_TEXT.jump }).press('Enter');
      await page.getByText(/^step (\d+) of \1$/).waitFor();
    },
  );

  test(
    'on a phone, a file can be selected, a damaged one is reported, and axe finds no violations',
    { tags: ['release'] },
    async () => {
      const page = await open('#trace', { colorScheme: 'dark', viewport: { width: 390, height: 844 } });
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('button', { name: TRACE_TEXT.open }).click(),
      ]);

      await chooser.setFiles(FILE);
      await openPanel(page, 'Servers');
      expect(await accessibilityViolations(page)).toEqual([]);
      await dropText(page, APPLIED_TWICE.slice(0, 999), 'half.trace.json');
      await page.getByText("half.trace.json: this trace isn't valid JSON").first().waitFor();
      await titled(page, 'Step 2: Persistence').waitFor();
    },
  );
});
