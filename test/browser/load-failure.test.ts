import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { saveScreenshot, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('the home page stays while the server is away, and a retry continues', async () => {
    bench.expectError(/Failed to (load resource|fetch)|Unable to preload/);
    const page = await bench.browser.newPage({ viewport: { width: 1366, height: 650 } });
    await page.goto(bench.address);
    const heading = await page.locator('h1').textContent();
    await page.route('**', (route) => route.abort());
    await page.getByRole('link', { name: 'What if?', exact: true }).first().click();
    const retry = page.locator('#load-failure').getByRole('button', { name: 'Try again' });
    await retry.click();
    await page.getByText("still doesn't answer").waitFor();
    expect(await page.locator('h1').textContent()).toBe(heading);
    await saveScreenshot(page, 'load-failure');
    await page.unroute('**');
    await retry.click();
    await page.locator('.gallery-cards').first().waitFor();
  });

  test("a main script that doesn't load is reported", async () => {
    bench.expectError(/Failed to load resource/);
    const page = await bench.browser.newPage({ viewport: { width: 390, height: 664 }, colorScheme: 'dark' });
    await page.route('**/assets/*.js', (route) => route.abort());
    await page.goto(bench.address);
    expect(await page.getByRole('alert').textContent()).toContain("couldn't be loaded");
    expect(await accessibilityViolations(page)).toEqual([]);
    await saveScreenshot(page, 'load-failure-phone');
  });

  test('an exception at startup is reported', async () => {
    bench.expectError(/addEventListener is not a function/);
    const page = await bench.browser.newPage();
    await page.addInitScript(() => Object.assign(MediaQueryList.prototype, { addEventListener: undefined }));
    await page.goto(`${bench.address}#what-if`);
    expect(await page.getByRole('alert').textContent()).toMatch(/couldn't (start|be loaded)/);
  });

  test('a sandboxed frame says what it lacks, and links to a tab', async () => {
    bench.expectError(/blocked by CORS policy|net::ERR_FAILED/);
    const page = await bench.browser.newPage();
    await page.goto(`${bench.address}without-server.js`);
    await page.setContent(`<iframe sandbox="allow-scripts" src="${bench.address}#what-if"></iframe>`);
    const alert = page.frameLocator('iframe').getByRole('alert');
    expect(await alert.textContent()).toContain('allow-same-origin');
    expect(await alert.getByRole('link').getAttribute('href')).toBe(`${bench.address}#what-if`);
  });
});
