import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { atEvent, openPanel, runCommand, saveScreenshot, titled, workbench } from './workbench.ts';

const FAILOVER = '#s=apps/master-failover&seed=1&e=900';
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const line = (page: Page, text: string) => page.locator('.cm-line', { hasText: text });
const status = (page: Page, text: string | RegExp) => page.locator('.code-status', { hasText: text }).waitFor();

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test(
    'deleting the fencing line survives a reload, and Find a bug marks the assertion that then fails',
    { tags: ['release'] },
    async () => {
      const page = await bench.open(FAILOVER, LAPTOP);
      await openPanel(page, 'Code');
      await page.getByRole('button', { name: 'master2 at line' }).click();
      expect(await line(page, 'await own').and(page.locator('[data-who]')).getAttribute('data-who')).toBe('master2');
      await page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollTo(0, 0));
      await line(page, 'if (fencing').click();
      await page.keyboard.press('ControlOrMeta+Shift+K');
      await button(page, 'Replay with my changes').waitFor();
      await page.reload();
      await button(page, 'Replay with my changes').waitFor();
      await button(page, 'Find a bug').click();
      await status(page, 'This run shows it');
      expect(await page.locator('.cm-failed[data-who=journal]').textContent()).toContain('was overwritten');
      await page.locator('.app-card.is-wrong').waitFor();
      await saveScreenshot(page, 'code-violation');

      await line(page, 'Fencing:').click();
      await page.keyboard.press('End');
      await page.keyboard.insertText('\nif (fencing && token < newest) throw 1;');
      await button(page, 'Replay with my changes').click();
      await status(page, 'Replayed with the same faults: no violation');
      await page.locator('.try-bar .ui-switch').click();
      await page.locator('.cm-failed').waitFor();
    },
  );

  test('Stop opens the bug that is being minimized', { tags: ['release'] }, async () => {
    const page = await bench.open(FAILOVER, LAPTOP);
    await openPanel(page, 'Code');
    await page.locator('.try-bar .ui-switch').click();
    await status(page, 'Replayed');
    await button(page, 'Find a bug').click();
    await status(page, 'Removing the faults');
    await button(page, 'Stop').click();
    await status(page, 'This run shows it');
  });

  test("Find a bug counts its runs, and Stop says what it didn't try", { tags: ['release'] }, async () => {
    const page = await bench.open(FAILOVER, LAPTOP);
    await openPanel(page, 'Code');
    await button(page, 'Find a bug').click();
    await page.locator('.code-status', { hasText: /Trying faults: [1-9]\d* of 300 runs/ }).waitFor();

    await button(page, 'Stop').click();
    await status(page, 'No bug in');
    await status(page, /never lost its connection|still untried/);

    // A Stop that comes too late changes nothing.
    await button(page, 'Stop').click({ force: true });
    expect(await button(page, 'Find a bug').isEnabled()).toBe(true);
    expect(await page.locator('.code-status').textContent()).toContain('No bug in');
  });

  test(
    'a new application is one draft with its scenario, takes a file, and shows a silent error',
    { tags: ['release'] },
    async () => {
      const page = await bench.open(FAILOVER, LAPTOP);
      await button(page, 'Master failover').click();
      await page.getByRole('menuitem', { name: /New application/ }).click();
      await button(page, 'app.mjs').click();
      await page.getByText('zablab/session.ts').click();
      await line(page, 'function eachSession').waitFor();
      await button(page, 'zablab/session.ts').click();
      await page.getByText('Add a file…').click();
      await page.getByLabel('File name').fill('extra');
      await saveScreenshot(page, 'code-new-file');
      await button(page, 'Add').click();
      const rewrite = async (marker: string, source: string) => {
        await line(page, marker).click();
        await page.keyboard.press('ControlOrMeta+A');
        await page.keyboard.insertText(source);
      };

      await rewrite('Import this', 'export async function oops() { typo; }');
      await button(page, 'extra.js').click();
      await page.getByText('app.mjs').click();
      await page.getByRole('button', { name: 'Maximize Code' }).click();
      await rewrite(
        'Two clerks',
        "import { oops } from './extra.js';\nexport function clerk() { oops(); }\nexport function guard() {}",
      );

      await saveScreenshot(page, 'code-maximized');
      await button(page, 'Edit scenario').click();
      await line(page, 'name: usher').click();
      for (const key of ['End', 'Shift+Home']) await page.keyboard.press(key);
      await page.keyboard.insertText('- { name: guard, run: guard }');
      await page.keyboard.press('ControlOrMeta+Enter');
      await page
        .getByRole('button', { name: /^guard/ })
        .first()
        .waitFor();

      await button(page, 'Edit scenario').click();
      await status(page, 'unhandled rejection at extra.js:1');
      // The run shows before the draft counts as run.
      await expect.poll(() => button(page, 'Replay with my changes').count(), { timeout: 20_000 }).toBe(0);
    },
  );

  test('fixing the error that stopped a run plays on to the next one', async () => {
    const page = await bench.open(FAILOVER, LAPTOP);
    await button(page, 'Master failover').click();
    await page.getByRole('menuitem', { name: /New application/ }).click();
    for (const body of ['first;', 'await zk.sleep(1000); second;']) {
      await line(page, 'function clerk').click();
      await page.keyboard.press('ControlOrMeta+A');
      await page.keyboard.insertText(`export async function clerk(zk) { ${body} }\nexport function usher() {}`);
      await button(page, 'Replay with my changes').click();
      await page.locator('.cm-failed', { hasText: body }).waitFor();
    }

    await openPanel(page, 'Story');
    await page.locator('.violation-steps', { hasText: /second'? is not defined/ }).waitFor();
  });

  test('the bar says since when an application has been broken', { tags: ['release'] }, async () => {
    const page = await bench.open('#s=apps/lock&seed=1&e=900', { ...LAPTOP, colorScheme: 'dark' });
    await openPanel(page, 'Code');
    await page.locator('.try-bar .ui-switch').click();
    await status(page, 'Replayed');
    await button(page, 'Lose the reply to a create').click();
    await runCommand(page, '30s');
    await page.getByRole('button', { name: /^Broken since/ }).click();
    await page.getByRole('dialog').getByText('No process has completed any turns').waitFor();
    await page.keyboard.press('Escape');
    await saveScreenshot(page, 'application-broken');
    await page.setViewportSize({ width: 390, height: 664 });
    await page.getByRole('button', { name: /^Broken since/ }).click();
    await saveScreenshot(page, 'application-broken-phone');
  });

  test("the manual's application opens with its program", { tags: ['release'] }, async () => {
    const page = await bench.openWindow('#docs=applications', LAPTOP);
    await button(page, 'Open in workbench').click();
    await openPanel(page, 'Code');
    await line(page, 'function clerk').waitFor();
  });

  test(
    'only a run with programs loads the interpreter, and the home page leads to one',
    { tags: ['release'] },
    async () => {
      const page = await bench.browser.newPage(LAPTOP);
      const loaded: string[] = [];
      page.on('request', (request) => loaded.push(request.url()));
      await page.goto(`${bench.address}#s=basics/first-steps&seed=1&e=300`);
      await atEvent(page, 300);
      expect(loaded.join()).not.toContain('emscripten');
      await page.goto(`${bench.address}?home`);
      await page.getByRole('link', { name: 'See what ZooKeeper is for' }).click();
      await page.locator('.course-opening').getByRole('link', { name: 'Open in the workbench' }).click();
      await titled(page, 'Master failover').waitFor();
      expect(loaded.join()).toContain('emscripten');
    },
  );

  test('on a phone, Code completes the API and marks a syntax error', { tags: ['release'] }, async () => {
    const page = await bench.open(FAILOVER, { viewport: { width: 390, height: 664 }, colorScheme: 'dark' });
    await page.getByRole('tab', { name: 'Code' }).click();
    await line(page, 'import type').click();
    await page.keyboard.press('End');
    await page.keyboard.type(' zk.sessionE');
    await page.getByRole('option', { name: 'sessionEnd' }).waitFor();
    await saveScreenshot(page, 'code-completion');
    await page.keyboard.type(' = ;');
    await button(page, 'Replay with my changes').click();
    await status(page, 'master-failover.ts, line 3: syntax error');
    await saveScreenshot(page, 'code-error');
    await button(page, 'Discard my changes').click();
    await line(page, 'sessionE').waitFor({ state: 'detached' });
  });

  test(
    'a scenario dropped with its program runs, and an endless built-in call leaves the page usable',
    { tags: ['release'] },
    async () => {
      const page = await bench.open(FAILOVER, LAPTOP);
      const files = {
        'mine.yaml': 'name: Mine\nprogram: mine.js\nclients: [{ name: a, run: a }]',
        'mine.js': 'export function a() {\n  for (;;) [].indexOf.call({ length: 2 ** 50 }, 1);\n}',
      };

      await page.evaluate((texts) => {
        const dataTransfer = new DataTransfer();
        for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
        document.dispatchEvent(new DragEvent('drop', { dataTransfer }));
      }, files);

      await titled(page, 'Mine').waitFor();
      await page.locator('.violation-steps').waitFor();
      await openPanel(page, 'Code');
      expect(await page.locator('.cm-failed').textContent()).toContain('indexOf');
    },
  );

  test('an error goes away when its edit is undone', { tags: ['release'] }, async () => {
    const page = await bench.open(FAILOVER, LAPTOP);
    await openPanel(page, 'Code');
    await page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollTo(0, 0));
    await line(page, 'if (fencing').click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(' = = 1');
    await button(page, 'Replay with my changes').click();
    const error = page.locator('.code-status[data-bad=true]');
    await error.waitFor();

    await line(page, 'if (fencing').click();
    await page.keyboard.press('ControlOrMeta+Z');
    await error.waitFor({ state: 'detached' });
  });
});
