// Retakes the README's animation and the manual's pictures of the workbench, with `npm run picture`.

import { mkdirSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { animatedPng, type TimedScreenshot } from './apng.ts';
import { findChromium } from './chromium.ts';
import { atEvent, confirmedWrites, region, runCommand, workbench } from './workbench.ts';

const FRAME_MS = 500;
const TICK_MS = 100;
const BYTES_MAX = 1_500_000;

/** Numbers the panes as docs/workbench.md does. */
async function saveLabeled(page: Page, path: string): Promise<void> {
  const labels = await page.evaluateHandle(() =>
    ['ensemble', 'logs', 'znodes', 'now', 'timeline'].map((pane, i) => {
      const { right, bottom } = document.querySelector(`[data-pane=${pane}]`)!.getBoundingClientRect();
      const label = document.body.appendChild(document.createElement('b'));
      label.textContent = String(i + 1);
      label.style.cssText = `position: fixed; z-index: 9; left: ${right - (i === 0 ? 130 : 44)}px; top: ${bottom - (pane === 'now' ? 84 : 36)}px;
        width: 30px; border-radius: 50%; background: #1d5fbf; color: white; font-size: 18px; line-height: 30px; text-align: center`;
      return label;
    }),
  );
  await page.screenshot({ path, animations: 'disabled' });
  await labels.evaluate((all) => all.forEach((label) => label.remove()));
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('five servers are split and healed', { timeout: 1_200_000 }, async () => {
    const page = await bench.browser.newPage({ viewport: { width: 1366, height: 650 } });
    page.setDefaultTimeout(120_000);
    // Screenshots take a while, so the page's clock advances only between them.
    await page.clock.install();
    await page.goto(`${bench.address}#s=basics/live-ensemble`);
    await region(page, 'Znodes').getByRole('tree').waitFor();
    await runCommand(page, '5 servers');
    await page.getByRole('button', { name: 'Split the network' }).waitFor();
    await page.mouse.move(0, 0);
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
    const advance = async (): Promise<void> => {
      for (let ms = 0; ms < FRAME_MS; ms += TICK_MS) {
        await page.clock.runFor(TICK_MS);
        await page.waitForTimeout(40);
      }
    };
    const frames: TimedScreenshot[] = [];
    const record = async (ms = FRAME_MS): Promise<void> => {
      await advance();
      // The caption and the playhead catch up with the worker's last reply in the next animation frame.
      await page.waitForTimeout(200);
      await page.clock.runFor(20);
      frames.push({ png: await page.screenshot({ animations: 'disabled' }), ms });
    };
    const caption = async (): Promise<string> => (await page.locator('.timeline-caption').textContent()) ?? '';
    // Timeouts play at four times their speed, and steps at their own.
    const recordUntil = async (isDone: () => Promise<boolean>): Promise<void> => {
      while (!(await isDone())) {
        const isStep = (await page.getByText('Slow motion').count()) > 0;
        await advance();
        await record(isStep ? 2 * FRAME_MS : FRAME_MS / 2);
      }
    };
    const hasCard = async (): Promise<boolean> => (await region(page, 'Result').count()) > 0;
    while ((await confirmedWrites(page)) < 12) await advance();
    await record(1500);
    await page.getByRole('button', { name: 'Split the network' }).dispatchEvent('click');
    await record(1500);
    await recordUntil(async () => (await caption()).includes('switches its vote'));
    await saveLabeled(page, 'docs/images/workbench.png');
    await recordUntil(hasCard);
    await record(2500);
    await page.getByRole('button', { name: 'Heal the partition' }).dispatchEvent('click', { detail: 1 });
    await recordUntil(async () => (await caption()).includes('discard'));
    await recordUntil(async () => (await region(page, 'Result').getByText('discarded').count()) > 0);
    await recordUntil(
      async () =>
        (await page
          .locator('.result-body')
          .getByText(/^From .* to /)
          .count()) === 0,
    );
    await record(6000);
    writeFileSync('docs/images/workbench-healed.png', frames.at(-1)!.png);

    const animation = animatedPng(frames);
    // The web UI embeds everything in docs/images, so the animation has its own folder.
    mkdirSync('docs/animations', { recursive: true });
    writeFileSync('docs/animations/partition.png', animation);
    expect(animation.length).toBeLessThan(BYTES_MAX);
  });

  test('a link is made lossy', { timeout: 300_000 }, async () => {
    const page = await bench.openWindow('#s=basics/live-ensemble&seed=1&e=900', { viewport: { width: 1440, height: 900 } });
    await atEvent(page, 900);
    const link = (await page.locator('[data-link="0-2"]').boundingBox())!;
    await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2);
    const loss = page.getByRole('textbox', { name: 'Loss, s1 ↔ s3' });
    await loss.fill('30');
    await loss.press('Enter');
    await page.locator('.scene-label', { hasText: '30% loss' }).waitFor();
    await page.screenshot({
      path: 'docs/images/workbench-link.png',
      clip: { x: 0, y: 88, width: 1114, height: 425 },
      animations: 'disabled',
    });
  });
});
