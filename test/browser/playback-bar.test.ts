// The playback bar, whose lanes fold into a strip, and the run bar, which has the ensemble's settings.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { RESULT_TEXT } from '../../web/text/fault-result.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, eventOf, region, runCommand, server, showLanes, titled, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
const pictureHeight = async (page: Page): Promise<number> =>
  (await page.locator('.live-scene').boundingBox())?.height ?? 0;

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test('on a laptop, the strip shows a fault, its outage, and who leads, and a click on it seeks', async () => {
    const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
    await button(page, 'Isolate the leader').click();
    await runCommand(page, '40s');
    const strip = page.locator('.strip');
    for (const text of [/^Isolate s\d/, /^(No writes for )?10\.7\ss$/, /^s\d leads epoch 2/]) {
      await strip.getByText(text).first().waitFor();
    }

    expect(await strip.getByText(/^s\d leads/).count()).toBe(2);
    expect(await pictureHeight(page)).toBeGreaterThan(430);
    for (const name of [/^Speed/, 'Seed 1', '3 servers']) expect(await button(page, name).isVisible()).toBe(true);
    expect(await accessibilityViolations(page)).toEqual([]);

    const last = await eventOf(page);
    await strip.click({ position: { x: 60, y: 44 } });
    await expect.poll(() => eventOf(page)).toBeLessThan(last);
  });

  test(
    'the lanes unfold with Metrics as their second tab, keep the focus, and stay unfolded after a reload',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650, 'failures/leader-crash', LAPTOP);
      await button(page, 'Timeline').press('Enter');
      await page.getByRole('tab', { name: 'Lanes' }).press('ArrowRight');
      await page.getByRole('tabpanel', { name: 'Metrics' }).locator('.metrics-plot').waitFor();
      expect(await page.locator(':focus').textContent()).toBe('Metrics');
      expect(await accessibilityViolations(page, '[data-pane=timeline]')).toEqual([]);

      await page.reload();
      await region(page, 'Timeline').getByText('Leader, epoch 1').waitFor();
      await button(page, 'Timeline').click();
      await page.locator('.strip').waitFor();
    },
  );

  test(
    'a larger window has a larger picture with larger cards, and its lanes stay folded',
    { tags: ['release'] },
    async () => {
      const page = await openAt(900, 'basics/election-of-five', LAPTOP);
      const cardWidth = async (): Promise<number> => (await server(page, 's1').boundingBox())!.width;
      const first = await cardWidth();
      for (const [width, height] of [
        [1440, 779],
        [1440, 790],
        [1920, 950],
      ] as const) {
        const before = await pictureHeight(page);
        await page.setViewportSize({ width, height });
        await expect.poll(() => pictureHeight(page)).toBeGreaterThan(before);
      }

      await expect.poll(cardWidth).toBeGreaterThan(1.3 * first);
      expect(await page.locator('.lanes').count()).toBe(0);
    },
  );

  test(
    'after a fault, the bar offers its repair and the next fault, and the strip leads back to the start',
    { tags: ['release'] },
    async () => {
      const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
      await button(page, 'Kill the leader').click();
      await button(page, 'Start: Down s3').getByText('Start').waitFor();
      await runCommand(page, '55s');

      // The strip reaches back to the latest result's fault until its card is closed.
      await button(page, /Details$/).click();
      await button(page, RESULT_TEXT.close).click();
      for (const name of ['Kill the leader', 'More faults']) await button(page, name).waitFor();
      await button(page, /^From 15/).click();
      await page.locator('.strip').getByText('Down s3').waitFor();
    },
  );

  test("a second click in the same place doesn't inject the fault that has slid there", async () => {
    const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
    const kill = button(page, 'Kill the leader');
    const isolate = (await button(page, 'Isolate the leader').boundingBox())!;
    const [x, y] = [isolate.x + isolate.width - 15, isolate.y + isolate.height / 2];
    await page.mouse.click(x, y);
    await page.locator('.fault-bar button:hover', { has: page.getByText('Kill the leader') }).waitFor();
    await page.mouse.click(x, y);

    // Commands run in order, so a kill would have come before this.
    await button(page, /^Heal:/).press('Enter');
    await button(page, /^Heal:/).waitFor({ state: 'detached' });
    expect(await button(page, /^Start: Down/).count()).toBe(0);

    await kill.click();
    await button(page, /^Start: Down/).waitFor();
  });

  test('a double click on Kill the leader counts once', { tags: ['release'] }, async () => {
    const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
    // The next action clears a refusal, so it has to be caught when it appears.
    const refusal = await page.evaluateHandle(() => {
      const seen = { hasAppeared: false };
      const look = (): void => void (seen.hasAppeared ||= /can.t run/.test(document.body.textContent));
      new MutationObserver(look).observe(document.body, { subtree: true, childList: true });
      return seen;
    });

    await button(page, 'Kill the leader').dblclick();
    await server(page, 's3', 'Down').waitFor();

    // Commands run in order, so the second click would have had its effect before this.
    await runCommand(page, 'kill: s1');
    await server(page, 's1', 'Down').waitFor();
    expect(await refusal.jsonValue()).toEqual({ hasAppeared: false });
  });

  test('an embedded timeline shows its lanes at any height', { tags: ['release'] }, async () => {
    const embedded = await open('?embed=timeline,metrics#s=failures/leader-crash&seed=1&e=650', LAPTOP);
    await embedded.locator('.lanes').waitFor();
    await embedded.locator('.metrics-plot').waitFor();
  });

  test("a bug's steps are on the strip, and its run bar fits at every width", { tags: ['release'] }, async () => {
    const page = await openAt(880, 'bugs/zookeeper-4643', LAPTOP);
    await page
      .locator('.strip')
      .getByRole('button', { name: /^Step 1:/ })
      .click();

    await expect.poll(() => eventOf(page)).toBeLessThan(880);
    await runCommand(page, 'event 880');
    await atEvent(page, 880);
    await showLanes(page);
    for (const width of [1366, 1100, 840]) {
      await page.setViewportSize({ width, height: 650 });
      for (const bar of ['.run-bar', '.timeline']) {
        await expect.poll(() => page.locator(bar).evaluate((of) => of.scrollWidth - of.clientWidth)).toBe(0);
      }
    }
  });

  test(
    'on a laptop, a comparison with the fix shows its consequences without scrolling, and one znode on both sides',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=bugs/zookeeper-4643', LAPTOP);
      await button(page, 'Compare with the fix').click();
      const last = page.locator('.compare-differences tbody tr').last();
      await last.waitFor();
      const [row, bar] = [await last.boundingBox(), await region(page, 'Timeline').boundingBox()];
      expect(row!.y + row!.height).toBeLessThan(bar!.y);
      await expect
        .poll(() => page.locator('.compare-stage .subject-znode b').allTextContents())
        .toEqual(Array(6).fill('/a'));
    },
  );

  test(
    'selected servers lose power together, and the palette offers another tickTime',
    { tags: ['release'] },
    async () => {
      const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
      for (const name of ['s1', 's2']) await server(page, name).click({ modifiers: ['Shift'] });
      await button(page, 'Cut power').click();
      await page.locator('.strip').getByText('Power off s1 and s2').waitFor();
      await runCommand(page, 'tickTime');
      await titled(page, /tickTime/).waitFor();
    },
  );
});
