// Retakes the README's animation and the manual's pictures of the workbench, with `npm run picture`.

import { mkdirSync, writeFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { animatedPng, type TimedScreenshot } from './apng.ts';
import { findChromium } from './chromium.ts';
import { latestResult, atEvent, confirmedWrites, region, runCommand, workbench } from './workbench.ts';

const FRAME_MS = 500;
const MOTION_FRAME_MS = 180;
const TICK_MS = 60;
const BYTES_MAX = 1_500_000;

async function stopClock(page: Page): Promise<void> {
  await page.mouse.move(0, 0);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
}

/** The worker answers in real time, so it gets some between two ticks. */
async function advance(page: Page, totalMs: number): Promise<void> {
  for (let ms = 0; ms < totalMs; ms += TICK_MS) {
    await page.clock.runFor(TICK_MS);
    await page.waitForTimeout(80);
  }
}

/** Numbers the panes as docs/workbench.md does. */
async function saveLabeled(page: Page, path: string): Promise<void> {
  const labels = await page.evaluateHandle(() =>
    ['ensemble', 'logs', 'znodes', 'story', 'timeline'].map((pane, i) => {
      const { right, bottom } = document.querySelector(`[data-pane=${pane}]`)!.getBoundingClientRect();
      const label = document.body.appendChild(document.createElement('b'));
      label.textContent = String(i + 1);
      label.style.cssText = `position: fixed; z-index: 9; left: ${right - (pane === 'ensemble' || pane === 'timeline' ? 260 : 44)}px; top: ${bottom - (pane === 'story' || pane === 'ensemble' ? 84 : 36)}px;
        width: 30px; border-radius: 50%; background: #1d5fbf; color: white; font-size: 18px; line-height: 30px; text-align: center`;
      return label;
    }),
  );
  await page.screenshot({ path, animations: 'disabled' });
  await labels.evaluate((all) => all.forEach((label) => label.remove()));
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  /** Screenshots take a while, so the page's clock advances only between them. */
  async function openWithClock(fragment: string, viewport: { width: number; height: number }): Promise<Page> {
    const page = await bench.browser.newPage({ viewport });
    page.setDefaultTimeout(120_000);
    await page.clock.install();
    await page.goto(bench.address + fragment);
    await page.locator('.scene').waitFor();
    return page;
  }

  test('the leader is killed and replaced', { timeout: 1_200_000 }, async () => {
    const page = await openWithClock('#s=basics/live-group', { width: 1366, height: 650 });
    await region(page, 'Znodes').getByRole('tree').waitFor();
    await stopClock(page);
    const frames: TimedScreenshot[] = [];
    const record = async (): Promise<void> => {
      await advance(page, MOTION_FRAME_MS);
      const png = await page.screenshot({ animations: 'disabled' });
      const repeated = frames.at(-1)?.png.equals(png) === true ? frames.pop() : undefined;
      frames.push({ png, ms: (repeated?.ms ?? 0) + MOTION_FRAME_MS });
    };

    for (let ms = 0; ms < 2000; ms += MOTION_FRAME_MS) await record();
    await page.getByRole('button', { name: 'Kill the leader' }).dispatchEvent('click');
    while ((await latestResult(page).count()) === 0) await record();
    for (let ms = 0; ms < 1000; ms += MOTION_FRAME_MS) await record();
    frames.push({ ...frames.pop()!, ms: 6000 });

    const animation = animatedPng(frames);
    // The web UI embeds everything in docs/images, so the animation has its own folder.
    mkdirSync('docs/animations', { recursive: true });
    writeFileSync('docs/animations/failover.png', animation);
    expect(animation.length).toBeLessThan(BYTES_MAX);
  });

  test('five servers are split and healed', { timeout: 1_200_000 }, async () => {
    const page = await openWithClock('#s=basics/live-group', { width: 1366, height: 650 });
    await region(page, 'Znodes').getByRole('tree').waitFor();
    await runCommand(page, '5 servers');
    await page.getByRole('button', { name: 'Split the network' }).waitFor();
    await stopClock(page);
    const playUntil = async (isDone: () => Promise<boolean>): Promise<void> => {
      while (!(await isDone())) await advance(page, FRAME_MS);
    };
    const shows = (locator: Locator) => async (): Promise<boolean> => (await locator.count()) > 0;
    await playUntil(async () => (await confirmedWrites(page)) >= 12);
    await page.getByRole('button', { name: 'Split the network' }).dispatchEvent('click');
    await playUntil(shows(page.locator('.timeline-caption, [aria-current=step]').getByText('switches its vote')));
    await advance(page, FRAME_MS);
    await saveLabeled(page, 'docs/images/workbench.png');
    await playUntil(shows(latestResult(page)));
    await page.getByRole('button', { name: 'Heal the partition' }).dispatchEvent('click', { detail: 1 });
    const result = page.locator('.result-row').last();
    await playUntil(shows(page.locator('.story-open[data-lasting]', { hasText: 'SNAP' })));
    await playUntil(shows(result));
    await result.dispatchEvent('click');
    await playUntil(shows(region(page, 'Result').getByText('discarded')));
    await playUntil(async () => !(await shows(page.locator('.result-card[data-running]'))()));
    await page.screenshot({ path: 'docs/images/workbench-healed.png', animations: 'disabled' });
  });

  test('a link is made lossy', { timeout: 300_000 }, async () => {
    const page = await bench.openWindow('#s=basics/live-group&seed=1&e=900', {
      viewport: { width: 1440, height: 650 },
    });
    await atEvent(page, 900);

    // At this time, no message covers the link.
    await runCommand(page, '4s');
    await page.getByText('4.000000 s').waitFor();
    const link = (await page.locator('[data-link="0-2"]').boundingBox())!;
    await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2);
    const loss = page.getByRole('textbox', { name: 'Loss, s1 ↔ s3' });
    await loss.fill('30');
    await loss.press('Enter');
    await page.locator('.scene-sign[aria-label*="30% loss"]').waitFor();
    await page.screenshot({
      path: 'docs/images/workbench-link.png',
      clip: { x: 0, y: 88, width: 1096, height: 506 },
      animations: 'disabled',
    });
  });
});
