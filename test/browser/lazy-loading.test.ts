// Code that loads late, as on a slow connection, must not undo what the user has selected in the meantime.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { DEFAULT_ADDRESS } from '../../web/store/route.ts';
import { LOADING_TEXT } from '../../web/text/page.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { chooseScenario, delayRequests, openPanel, titled, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  async function openWithout(
    files: string,
    fragment = '',
  ): Promise<{ readonly page: Page; readonly release: () => void }> {
    const context = await bench.browser.newContext();
    const page = await context.newPage();
    const release = await delayRequests(page, files);
    await page.goto(bench.address + fragment);
    return { page, release };
  }

  test(
    'a link that is still loading is dropped when the user chooses another scenario',
    { tags: ['release'] },
    async () => {
      const { page, release } = await openWithout('**/open-link-*.js', '#s=failures/leader-crash&seed=1&e=300');
      await page.locator('.page').waitFor();
      await chooseScenario(page, 'first steps');
      const name = titled(page, 'First steps');
      await name.waitFor();
      const arrived = page.waitForResponse('**/open-link-*.js');
      release();
      await arrived;
      await page.waitForTimeout(1000);
      expect(await name.count()).toBe(1);
    },
  );

  test(
    'a link that is waiting for the library is dropped when the user starts an application',
    { tags: ['release'] },
    async () => {
      const { page, release } = await openWithout('**/scenario-files-*.js', '#s=failures/leader-crash&seed=1&e=300');
      await page.locator('.run-title').click();
      await page.getByRole('menuitem', { name: /New application/ }).click();
      await titled(page, 'My application').waitFor();
      release();
      await page.locator('.cm-line', { hasText: 'Two clerks' }).waitFor();
      await page.waitForTimeout(1000);
      expect(await titled(page, 'My application').count()).toBe(1);
    },
  );

  test.for([
    ['another panel', 'Story'],
    ['the open panel', 'Inspect'],
  ] as const)(
    '%s stays selected if the user selected it while a scenario was loading',
    { tags: ['release'] },
    async ([, before]) => {
      // The page writes the old address with the first file. The worker needs the second one to open any scenario except
      // the default one.
      const { page, release } = await openWithout('**/{fragment,recording-file}-*.js', DEFAULT_ADDRESS);
      await page.locator('.page[data-phase=ready]').waitFor();
      await openPanel(page, before);
      await chooseScenario(page, 'leader crash');
      await openPanel(page, 'Inspect');
      release();
      await titled(page, 'Leader crash').waitFor();
      await page.waitForTimeout(300);
      expect(await page.getByRole('tab', { name: 'Inspect' }).getAttribute('aria-selected')).toBe('true');
    },
  );

  test('a pane says that it is loading', { tags: ['release'] }, async () => {
    const { page, release } = await openWithout('**/InspectPane-*.js', DEFAULT_ADDRESS);
    await openPanel(page, 'Inspect');
    await page.locator('[data-pane=inspect]').getByText('Loading…').waitFor();
    release();
    await page.locator('.inspector').waitFor();
  });

  test("a field that renders late doesn't steal the focus", async () => {
    const page = await bench.openAt(1);
    await openPanel(page, 'Inspect');

    // The prompt takes the focus in a later animation frame.
    const release = await page.evaluateHandle(() => {
      const [request, held] = [requestAnimationFrame, [] as FrameRequestCallback[]];
      window.requestAnimationFrame = (callback) => held.push(callback);
      return () => {
        window.requestAnimationFrame = request;
        for (const callback of held) request(callback);
      };
    });

    await page.keyboard.press('k');
    await page.keyboard.press('Control+k');
    const search = page.getByRole('combobox', { name: 'Search or run a command' });
    await search.fill('lead');
    await release.evaluate((run) => run());
    await page.locator('[data-pane=story] .zk-input').waitFor({ state: 'attached' });
    await page.waitForTimeout(200);
    await page.keyboard.type('er');
    expect(await search.inputValue()).toBe('leader');
  });

  test('a popover and a folded section open while a run plays, even if React is never idle', async () => {
    const page = await bench.browser.newPage();
    await page.goto(bench.address + DEFAULT_ADDRESS);
    await page.getByRole('button', { name: /^s3 Leader/ }).waitFor();
    await openPanel(page, 'Inspect');
    const section = page.locator('.ui-disclosure').first();
    await section.waitFor();
    const release = await delayRequests(page, '**/assets/*.js');
    await section.locator('summary').click();
    await section.getByText(LOADING_TEXT).waitFor();

    // React's scheduler gets its turns through a MessageChannel.
    await page.evaluate(() => void (MessagePort.prototype.postMessage = () => undefined));
    release();
    await section.getByText(LOADING_TEXT).waitFor({ state: 'detached' });
    await page.getByRole('button', { name: '3 servers' }).click();
    await page.getByRole('radiogroup', { name: 'Voters' }).waitFor();
    await page.close();
  });
});
