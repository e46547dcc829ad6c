// A student opens a saved trace of lab 7 and follows it from the violation to the mistake.

import { readFileSync } from 'node:fs';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { TRACE_TEXT } from '../../web/text/trace.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { accessibilityViolations } from './accessibility.ts';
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
  return JSON.stringify({ ...(JSON.parse(APPLIED_TWICE) as object), servers: ['s1', 's2'], clients: [], violation, events });
}

suite('browser', findChromium(), (chromium) => {
  const { open, problems } = workbench(chromium);
  const atEvent = (page: Page, event: string): Promise<void> => page.locator('.timeline-clock').getByText(`event ${event} of`).waitFor();

  async function openTrace(text: string, options: BrowserContextOptions = WIDE): Promise<Page> {
    const page = await open('#recap', options);
    await startTranslator(page);
    await dropText(page, text, 'renamed.txt');
    await titled(page, 'Step 2: Persistence').waitFor();
    return page;
  }

  test('a dropped trace opens at the violation, and a search leads to the reply that a crash prevented', async () => {
    const page = await openTrace(APPLIED_TWICE);
    await region(page, 'Violation').getByText('was applied twice').waitFor();
    await atEvent(page, '53');
    await region(page, 'Servers').getByText('"c3 b7 b7 "').waitFor();
    await page.getByRole('searchbox').fill('append b7 persists');
    await expect.poll(() => region(page, 'Events').getByRole('listitem').count()).toBe(2);
    await region(page, 'Events').getByRole('listitem').first().click();
    await region(page, 'Inspect').getByText(TRACE_TEXT.crashed).waitFor();
    await region(page, 'Inspect').getByText('<b>append</b> number').waitFor();
    await region(page, 'Servers').getByText('"c3 b7 "').waitFor();
    await saveScreenshot(page, 'trace');
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('a long trace is drawn in part, and the keyboard moves along its lines and messages', async () => {
    const page = await openTrace(longTrace(30_000));
    await atEvent(page, '30,000');
    expect(await region(page, 'Events').getByRole('listitem').count()).toBeLessThan(40);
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
    expect(await diagram.getAttribute('aria-valuetext')).toContain('s2 receives ping from s1: {type: "ping", round: 29996}');
    await page.getByRole('button', { name: TRACE_TEXT.jump }).press('Enter');
    await atEvent(page, '30,000');
    expect(problems).toEqual([]);
  });

  test('on a phone, a file can be selected, a damaged one is reported, and axe finds no violations', async () => {
    const page = await open('#trace', { colorScheme: 'dark', viewport: { width: 390, height: 844 } });
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: TRACE_TEXT.open }).click()]);
    await chooser.setFiles(FILE);
    await openPanel(page, 'Servers');
    expect(await accessibilityViolations(page)).toEqual([]);
    await dropText(page, APPLIED_TWICE.slice(0, 999), 'half.trace.json');
    await page.getByText("half.trace.json: this trace isn't valid JSON").first().waitFor();
    await titled(page, 'Step 2: Persistence').waitFor();
    expect(problems).toEqual([]);
  });
});
