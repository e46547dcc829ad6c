// Checks that only read one moment of a run. They're in one file so that they share a page load.

import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { suite } from '../support/suites.ts';
import { PARTITIONED, TWO_LEADERS } from '../view/partitioned.ts';
import { findChromium } from './chromium.ts';
import { listCut } from './collisions.ts';
import { isUntouched } from './shared-load.ts';
import { titled, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const WIDE = { viewport: { width: 1440, height: 900 } };
const MARKUP = '<img src=x>';

const linkTo = (text: string, event: number): Promise<string> =>
  writeFragment({
    scenario: { text },
    choices: {},
    clicks: [],
    event,
    hash: null,
    engine: null,
    marks: [],
    lesson: null,
  });

suite('browser', findChromium(), (chromium) => {
  const { look } = workbench(chromium);

  test('the size of the quorum fits beside an observer, and Znodes says why it’s empty', async () => {
    const page = await look('#s=basics/observer&seed=1&e=4', { ...LAPTOP, reducedMotion: 'reduce' });
    await page.getByText('No tree has been loaded yet').waitFor();
    expect(await page.locator('.ensemble-quorum').evaluate((note) => note.scrollWidth - note.clientWidth)).toBe(0);
  });

  test("a sequential name keeps its number in a client's bubble and in Logs", async () => {
    const page = await look('#s=services/recipes&seed=1&e=741', { viewport: { width: 1366, height: 680 } });
    await page.locator('.subject-request').getByText(/…0+1$/).waitFor();
    await page.locator('.log-latest').getByText('create /queue/alice-697-…1').waitFor();
    expect(await listCut(page, '.subject-request b')).toEqual([]);
  });

  test("a record's states look different under forced colors", async () => {
    const page = await look(await linkTo(PARTITIONED, TWO_LEADERS), WIDE);
    await page.emulateMedia({ forcedColors: 'active' });
    const looksOf = (selector: string): Promise<string[]> =>
      page.locator(selector).evaluateAll((all) =>
        all.map((each) => {
          const { borderStyle, borderBottomWidth, fontWeight, backgroundImage } = getComputedStyle(each);
          return [borderStyle, borderBottomWidth, fontWeight, backgroundImage].join();
        }),
      );

    // The key has logged, fsynced, applied, on all, and diverged.
    await page.locator('[data-sample=diverged]').waitFor();
    const key = await looksOf('.log-legend .record');
    expect(new Set(key).size).toBe(5);
    expect(key).toEqual(expect.arrayContaining(await looksOf('.log-record[data-storage=fsynced]')));
    for (const hatched of ['.log-record[data-diverged]', '.log-barrier']) {
      expect((await looksOf(hatched))[0]).toContain('gradient');
    }
  });

  test('only the newest record slides in, and none does with reduced motion', async () => {
    const page = await look('#s=basics/live-ensemble&seed=1&e=698', WIDE);
    const records = page.locator('[data-cells=small] .log-record');
    const listAnimated = (): Promise<string[]> =>
      records.evaluateAll((all) =>
        all.flatMap((each) => (getComputedStyle(each).animationName === 'log-slide' ? each.textContent : [])),
      );

    await records.first().waitFor();
    expect(await listAnimated()).toEqual(['7', '7', '7']);

    await page.emulateMedia({ reducedMotion: 'reduce' });
    expect(await listAnimated()).toEqual([]);
  });

  test('what a program reports stays text', async () => {
    const source = `export function app(zk) { zk.report({ role: '${MARKUP}', value: '${MARKUP}' }); }`;
    const text = `name: Markup\nclients: [{ name: app, run: app }]\nprogram: { app.js: "${source}" }\nscript: [{ wait: 5s }]\n`;
    const page = await look(await linkTo(text, 600));
    expect(await page.locator('.app-role').textContent()).toBe(MARKUP);
    expect(await page.locator('img[src="x"]').count()).toBe(0);
  });

  describe('a page load', () => {
    const loadOf = (page: Page): Promise<number> => page.evaluate(() => performance.timeOrigin);
    let lastLoad: number | undefined;

    test('serves another run, which has replaced the old one even at the same event', async () => {
      lastLoad = await loadOf(await look('#s=basics/first-steps&seed=1&e=5'));
      const page = await look('#s=failures/leader-crash&seed=1&e=5');
      expect([await titled(page, 'Leader crash').count(), await loadOf(page)]).toEqual([1, lastLoad]);
    });

    test('serves the next check too, until there has been any input', async () => {
      const page = await look('#s=basics/first-steps&seed=1&e=5');
      // There's no earlier load if this test runs alone.
      if (lastLoad !== undefined) expect(await loadOf(page)).toBe(lastLoad);

      expect(await isUntouched(page)).toBe(true);
      await page.keyboard.press('Shift');
      expect(await isUntouched(page)).toBe(false);
    });
  });
});
