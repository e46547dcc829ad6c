// Each kind of picture that Share saves is drawn by a program that isn't a browser.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { EXPORT_TEXT } from '../../web/text/share.ts';
import { suite, type Tool } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { region, runCommand, workbench } from './workbench.ts';

function findTools(): Tool<string> {
  return spawnSync('rsvg-convert', ['--version']).status === 0
    ? findChromium()
    : { install: 'apt install librsvg2-bin' };
}

async function save(page: Page, pane: string, format: string): Promise<Buffer> {
  await page.getByRole('combobox', { name: EXPORT_TEXT.pane }).selectOption(pane);
  const button = page.getByRole('button', { name: format, exact: true });
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return readFileSync(await file.path());
}

/** Returns the shares of the picture's pixels that are light, and that are dark. */
function measureInk(page: Page, png: Buffer): Promise<{ light: number; dark: number }> {
  return page.evaluate(async (bytes) => {
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(bytes)]));
    const pen = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    pen.drawImage(image, 0, 0);

    const { data } = pen.getImageData(0, 0, image.width, image.height);
    const greens = data.filter((_, i) => i % 4 === 1 && data[i + 2] === 255);
    const shareOf = (isCounted: (green: number) => boolean) => (4 * greens.filter(isCounted).length) / data.length;
    return { light: shareOf((green) => green > 200), dark: shareOf((green) => green < 128) };
  }, png.toString('base64'));
}

async function expectPlain(page: Page, svg: Buffer, words: string): Promise<void> {
  expect(String(svg)).toMatch(new RegExp(`<(text|tspan)[^>]*>[^<]*${words}`));
  expect(String(svg)).not.toMatch(/foreignObject|var\(|<image|color\(|\d%"|>(Find|Heal|More faults|Inspect)</);

  const { light, dark } = await measureInk(page, execFileSync('rsvg-convert', { input: svg }));
  expect(light).toBeGreaterThan(0.5);
  expect(dark).toBeGreaterThan(0.002);
}

suite('browser', findTools(), (chromium) => {
  const { open } = workbench(chromium);
  const share = (page: Page): Promise<void> => page.getByRole('button', { name: 'Share', exact: true }).click();

  test("the workbench's panes and the whole run have their text, and no controls", async () => {
    const page = await open('#s=failures/leader-in-minority&seed=1&e=1500', { reducedMotion: 'reduce' });
    await page.locator('[data-picture]').waitFor();
    await page.locator('.znode-dot').first().waitFor();
    await share(page);

    await expectPlain(page, await save(page, 'Ensemble', 'SVG'), 'Leader');
    await expectPlain(page, await save(page, 'Logs', 'SVG'), 's5');
    const chart = await save(page, 'Messages, for a slide', 'SVG');
    await expectPlain(page, chart, 'vote s4');
    expect(String(chart)).toMatch(/<text[^>]*>s5<\/text>/);
    expect((await measureInk(page, await save(page, 'Logs', 'PNG'))).dark).toBeGreaterThan(0.002);

    // The tree's dots are pseudo-elements.
    const tree = await save(page, 'Znodes', 'SVG');
    await expectPlain(page, tree, 'zookeeper');
    expect(String(tree)).toContain('width="9" height="9" rx="4.5"');

    await page.getByRole('dialog').locator('summary').click();
    const diagram = page.getByRole('button', { name: EXPORT_TEXT.files['space-time.svg'] });
    const [file] = await Promise.all([page.waitForEvent('download'), diagram.click()]);
    await expectPlain(page, readFileSync(await file.path()), 's1');
  });

  test('a picture is cropped to what it shows, and a zxid shares its line with the word after it', async () => {
    const page = await open('#s=failures/leader-crash&seed=1&e=560', { viewport: { width: 1440, height: 900 } });
    await page.locator('.znode-dot').first().waitFor();
    await share(page);
    const [logs, tree] = [String(await save(page, 'Logs', 'SVG')), String(await save(page, 'Znodes', 'SVG'))];

    expect(logs).toMatch(/>1\.1 <tspan[^>]*>session</);
    const heights = [logs, tree].map((svg) => Number(/height="(\d+)"/.exec(svg)?.[1]));
    expect(Math.max(...heights)).toBeLessThan(220);
    expect(tree).not.toContain('d=""');
  });

  test("a lesson's history can be saved", { tags: ['release'] }, async () => {
    const page = await open('#s=pitfalls/treating-a-read-as-current&step=2', { reducedMotion: 'reduce' });
    await page.locator('.history-bar').first().waitFor();
    await share(page);
    await expectPlain(page, await save(page, 'History of the requests', 'SVG'), 'alice');
  });

  test('a picture of a full Logs pane has every row that’s on screen', { tags: ['release'] }, async () => {
    const page = await open('#s=basics/live-group&seed=1&e=900', { viewport: { width: 1280, height: 800 } });
    await page.locator('.znode-dot').first().waitFor();
    await runCommand(page, '4s');
    await region(page, 'Logs').getByText('set /bob 4').waitFor();
    await page.getByRole('button', { name: 'Isolate the leader' }).click();
    await runCommand(page, '15s');
    const rows = region(page, 'Logs').getByText(/^(set|close) /);
    await region(page, 'Logs').getByText('set /alice 15').waitFor();
    const shown = await rows.evaluateAll((all) =>
      all.flatMap((row) => {
        const { x, y, height } = row.getBoundingClientRect();
        return document.elementFromPoint(x + 1, y + height / 2)?.textContent.includes(row.textContent) === true
          ? row.textContent
          : [];
      }),
    );

    await share(page);
    const svg = String(await save(page, 'Logs', 'SVG'));
    expect(shown.length).toBeGreaterThan(3);
    expect(shown.filter((row) => !svg.includes(`>${row}<`))).toEqual([]);
  });
});
