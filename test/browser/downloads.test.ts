// Limits on what the page downloads. They have a tier of their own, so that CI reports them early.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { measureFirstFrame } from './first-frame.ts';
import { delayRequests, workbench, WORKER_SCRIPT } from './workbench.ts';

const SCRIPT_MAX = 325_000;

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const headline = (page: Page, name: string | RegExp) => page.getByRole('heading', { level: 1, name });
  const press = (page: Page, name: string | RegExp): Promise<void> =>
    page.getByRole('button', { name }).first().click();

  test('the home page shows servers before the simulator loads, keeps early actions, and loads little script', async () => {
    const context = await bench.browser.newContext({ viewport: { width: 1440, height: 900 } });
    const page = await context.newPage();
    const release = await delayRequests(page, WORKER_SCRIPT);
    const requested: string[] = [];
    context.on('request', (request) => requested.push(request.url()));
    await page.goto(bench.address);
    await page.getByRole('button', { name: /^s3, leader/ }).waitFor();
    await press(page, 'Kill the leader');
    await press(page, 'Cut the link between s1 and s2');
    release();
    await headline(page, /^No answer/).waitFor();
    expect(await page.getByRole('list', { name: 'Your attempts' }).getByRole('listitem').count()).toBe(2);
    expect(requested.filter((url) => !url.startsWith(bench.address) && !url.startsWith('data:'))).toEqual([]);
    const scripts = [...new Set(requested.flatMap((url) => /assets\/([^/]+\.js)$/.exec(url)?.[1] ?? []))];
    expect(scripts.some((name) => name.startsWith('worker-'))).toBe(true);
    const sizes = scripts.map(
      (name) => [name, gzipSync(readFileSync(join(bench.outDir, 'assets', name))).length] as const,
    );
    expect(
      sizes.reduce((sum, [, size]) => sum + size, 0),
      JSON.stringify(sizes),
    ).toBeLessThan(SCRIPT_MAX);
  });

  test('the first frame needs neither the library nor a second copy of the simulator', async () => {
    const { files, requests, gzipBytes } = await measureFirstFrame(bench);
    expect(files.filter((file) => /scenario-files|handle-request/.test(file))).toEqual([
      expect.stringContaining('handle-request'),
    ]);
    expect(requests).toBeLessThanOrEqual(64);
    expect(gzipBytes).toBeLessThan(1_001_000);
  });

  test('a page of the manual loads only its own pictures, and no script contains one', async () => {
    const page = await bench.browser.newPage();
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.goto(`${bench.address}#docs=tutorial`);
    await headline(page, 'Tutorial').waitFor();
    const shown = await page.locator('.docs-text img').evaluateAll(async (images: HTMLImageElement[]) => {
      await Promise.all(images.map((image) => image.decode()));
      return images.map(({ src }) => src);
    });

    expect(shown).not.toEqual([]);
    expect(new Set(requested.filter((url) => /\.(png|svg)$/.test(url)))).toEqual(new Set(shown));
    const scripts = requested.flatMap((url) => /assets\/[^/]+\.js$/.exec(url) ?? []);
    expect(
      scripts.filter((path) => readFileSync(join(bench.outDir, path), 'utf8').includes('data:image/png;base64,iVBOR')),
    ).toEqual([]);
  });

  test('a picture has its room before it arrives, and says so if it never does', async () => {
    bench.expectError(/404.*\/pictures\//);
    const page = await bench.browser.newPage();
    const release = await delayRequests(page, /\/pictures\//);
    await page.goto(`${bench.address}#docs=tutorial`, { waitUntil: 'commit' });
    const picture = page.locator('.docs-text img').first();
    const before = await picture.boundingBox();
    release();
    await picture.evaluate((image: HTMLImageElement) => image.decode());
    expect((await picture.boundingBox())?.height).toBeCloseTo(before!.height, 0);

    await page.route(/\/pictures\//, (route) => route.fulfill({ status: 404 }));
    await page.reload();
    await page.getByText('that copy has no pictures').first().waitFor();
  });
});
