// The scenario editor: writing, running, and changing a scenario in the page.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { VERBS_BY_NAME } from '../../src/actions/catalog.ts';
import { EDITOR_TEXT } from '../../web/text/editor.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { suite } from '../support/suites.ts';
import { NOTHING } from '../web/moment.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, cursorOf, dropText, saveScreenshot, node, titled, workbench, showConsole } from './workbench.ts';

const hashOf = (page: Page): Promise<string | null> => page.locator('.page').getAttribute('data-hash');
const editor = (page: Page) => page.getByRole('textbox', { name: 'Scenario (YAML)' });
/** Returns the text in the editor. */
const shown = (page: Page) => editor(page).innerText();

const runningLine = async (page: Page): Promise<string> => (await page.locator('.cm-running').allInnerTexts()).join();

const PARTITION = `clients: [alice]
script:
  - until: all serving
  - alice: create /motd hello
    within: 5s
  - partition: [[leader]]
  - until: new leader
  - heal: all
expect:
  - /motd = lost on all`;

async function openScript(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Edit scenario' }).click();
  await editor(page).waitFor();
}

/**
 * Replaces the editor's text. Deletes the old text first, because Chromium adds inline styles to text inserted over a
 * selection. The page's content security policy would report them as an error.
 */
async function rewrite(page: Page, text: string): Promise<void> {
  await editor(page).press('Control+a');
  await page.keyboard.press('Delete');
  await page.keyboard.insertText(text);
}

/** Runs a command in the console, and waits until the editor has recorded it and playback has paused. */
async function createZoo(page: Page): Promise<void> {
  await showConsole(page);
  await page.getByRole('textbox', { name: 'Command for alice' }).fill('create /zoo cats');
  await page.keyboard.press('Enter');
  await page.getByRole('listitem').getByText('alice> create /zoo cats').waitFor();
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await editor(page).press('Control+End');
  await page.getByText('clicks:').waitFor();
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { openAt } = bench;

  test('a drag ends when a shorter scenario replaces the text', { tags: ['release'] }, async () => {
    const page = await openAt(700);
    await openScript(page);
    const { x, y } = (await editor(page).locator('.cm-line').nth(4).boundingBox())!;
    await page.mouse.move(x + 60, y + 5);
    await page.mouse.down();

    await dropText(page, 'name: Short\n');
    await editor(page).getByText('Short').waitFor();
    await page.mouse.move(x + 20, y - 30);
    await page.mouse.up();
  });

  test('help closes when a shorter scenario replaces the text', { tags: ['release'] }, async () => {
    const page = await openAt(700);
    await openScript(page);

    // The editor places the help at the next frame. Without frames, it does so at the next click.
    await page.evaluate(() => void (window.requestAnimationFrame = () => 0));
    await editor(page).getByText('ensemble', { exact: true }).hover();
    await page.locator('.cm-help').waitFor();

    await dropText(page, 'name: Short\n');
    await editor(page).getByText('Short').click();
  });

  test('an error appears below its line with an example, which fixes it', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'name: mine\nensemble: 5\n');
    await page.getByRole('alert').getByText('"ensemble" must be a mapping, but got "5".').waitFor();
    await page.keyboard.press('Control+Enter');
    await saveScreenshot(page, 'script-mistake');
    expect(await accessibilityViolations(page)).toEqual([]);
    await atEvent(page, 100);
    await page.getByRole('button', { name: EDITOR_TEXT.useExample }).click();
    await page.getByRole('button', { name: EDITOR_TEXT.errorAt(2) }).waitFor({ state: 'detached' });
    await page.keyboard.press('Control+Enter');
    await node(page, /^s5\b/).first().waitFor();
    await page.getByText(/Ran with 2 lines changed/).waitFor();
    expect(await shown(page)).toContain('ensemble: { servers: 5 }');
  });

  test("each error's button fixes its own line, also after an earlier error is gone", async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'clients: [alice]\nscript:\n  - untill: all serving\n  - alice: craete /cfg v1\n');

    const buttons = page.getByRole('button', { name: EDITOR_TEXT.useExample });
    for (const count of [2, 1]) {
      await expect.poll(() => buttons.count()).toBe(count);
      await buttons.first().click();
    }
    await expect.poll(() => shown(page)).toMatch(/- until: all serving\s+- alice: create \/cfg v1/);
  });

  test('a dropped file with an error opens in the editor without a notice', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await dropText(page, 'name: mine\nscript:\n  - kil: s1\n');
    await page.getByRole('alert').getByText('Did you mean kill?').waitFor();
    expect(await page.locator('.notice').count()).toBe(0);
    await page.keyboard.press('Control+.');
    await expect.poll(() => shown(page)).toContain('- kill: s1');
    await atEvent(page, 100);
  });

  test('a template starts a new scenario, and a failing line says why', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await page.locator('.run-title').click();
    await page.getByRole('menuitem', { name: /^New scenario/ }).click();
    await expect.poll(() => runningLine(page)).toContain('create /app hello');
    await page.getByRole('button', { name: 'Script passes' }).waitFor();

    // The editor has the focus.
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('  - { alice: get /app, expect: bye }');
    await page.getByText(/^This line fails: .*hello/).waitFor();
    expect(await page.locator('.cm-result[data-result^="✓ "]').count()).toBe(2);

    await page.getByRole('button', { name: EDITOR_TEXT.create, exact: true }).click();
    await page.getByRole('menuitem', { name: /^Partition/ }).click();
    await expect.poll(() => shown(page)).toContain('name: My partition');
    await page.reload();
    await expect.poll(() => shown(page)).toContain('name: My partition');
  });

  test(
    "a refused line doesn't inherit the result of the line that it was split from",
    { tags: ['release'] },
    async () => {
      const page = await openAt(100);
      const resultsOn = (text: string) => page.locator('.cm-line', { hasText: text }).locator('.cm-result');
      await openScript(page);
      await rewrite(page, 'script:\n  - until: all serving\nexpect:\n  - leader elected');
      await resultsOn('leader elected').waitFor();

      await page.keyboard.insertText('\n  - /x exists on all');
      await page.getByText('Error on line 5').waitFor();
      expect(await resultsOn('/x exists on all').count()).toBe(0);
      expect(await resultsOn('all serving').count()).toBe(1);
    },
  );

  test("a line's result runs the text and goes to its moment, and Run stays there", { tags: ['release'] }, async () => {
    const page = await openAt(100, 'basics/first-steps', { viewport: { width: 1366, height: 650 } });
    const resultOf = (text: string) => editor(page).locator('.cm-line', { hasText: text }).getByRole('button');
    await openScript(page);
    await rewrite(page, PARTITION);
    await resultOf('new leader').click();
    await expect.poll(() => runningLine(page)).toContain('until: new leader');
    await page.getByRole('button', { name: '1 line failed' }).waitFor();
    expect(await page.locator('.cm-ahead').allInnerTexts()).toMatchObject(
      [/heal/, /lost/].map((text) => expect.stringMatching(text)),
    );

    expect(await accessibilityViolations(page, '[data-pane=editor]')).toEqual([]);

    // The caret is still at the end.
    const place = await cursorOf(page);
    for (let i = 0; i < 'lost on all'.length; i++) await page.keyboard.press('Backspace');
    await page.keyboard.insertText('hello on leader');
    expect(await runningLine(page)).toBe('');
    await page.keyboard.press('Control+Enter');
    await page.getByText('The run is identical so far.').waitFor();
    await page.getByRole('button', { name: 'Script passes' }).waitFor();
    expect(await cursorOf(page)).toEqual(place);

    await editor(page).getByText('5s').click();
    expect(await cursorOf(page)).toEqual(place);
    await page.keyboard.press('Control+Shift+Enter');
    await expect.poll(() => runningLine(page)).toContain('create /motd');
  });

  test('the mark scrolls only an editor that nobody is using', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    const scrolled = () => page.locator('.cm-scroller').evaluate(({ scrollTop }) => scrollTop);
    await openScript(page);
    await rewrite(page, `script:\n  - kill: s1\n${'#\n'.repeat(40)}  - wait: 2s\n  - start: s1\n  - wait: 9s\n`);
    await page.keyboard.press('Control+Home');
    await page.keyboard.press('Control+Enter');
    await expect.poll(() => runningLine(page), { timeout: 30_000 }).toContain('wait: 2s');
    expect(await scrolled()).toBeLessThan(20);

    await page.getByRole('button', { name: 'Next step' }).focus();
    await page.mouse.move(0, 0);
    await expect.poll(scrolled, { timeout: 30_000 }).toBeGreaterThan(200);
  });

  test('Use this inserts the line that a warning names', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'clients: [alice]\nscript:\n  - alice: create /config v1\n');
    await page.getByRole('button', { name: EDITOR_TEXT.useExample }).click();
    await page.getByRole('button', { name: /^✓ created \/config/ }).waitFor();
    expect(await shown(page)).toMatch(/until: alice is connected\s+- alice: create/);
  });

  test('completion continues a condition word by word', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'clients: [alice]\nscript:\n  - alice: create /k\n  - until: /k');
    await page.keyboard.type(' ');
    await page.getByRole('option', { name: 'missing' }).waitFor();
    await saveScreenshot(page, 'script-condition');
    await page.keyboard.type('exists on ');
    await page.getByRole('option', { name: 'followers' }).waitFor();
  });

  test('completion catches up with what was typed while the worker was busy', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    await page.evaluate(() => {
      const send = Reflect.get(Worker.prototype, 'postMessage') as (this: Worker, message: unknown) => void;
      Worker.prototype.postMessage = function (message: { assist?: { kind: string } }): void {
        if (message.assist?.kind !== 'suggest') return send.call(this, message);
        Worker.prototype.postMessage = send;
        document.body.classList.add('is-held');
        addEventListener('release', () => send.call(this, message), { once: true });
      };
    });

    // There's nothing to suggest on an empty line.
    await rewrite(page, 'name: mine\nscript:\n  - kill: leader\n');
    await page.locator('.is-held').waitFor();

    await page.keyboard.type('  - lin');
    await editor(page).getByText('- lin').first().waitFor();
    await page.evaluate(() => dispatchEvent(new Event('release')));
    await page.getByRole('option', { name: /^link/ }).waitFor();
  });

  test(
    'completion shows its whole help inside the editor, and Tab inserts the example',
    { tags: ['release'] },
    async () => {
      const page = await openAt(100);
      await openScript(page);
      await rewrite(page, 'name: mine\nscript:\n  - kill: leader\n');
      await page.keyboard.type('  - lin');
      const help = page.locator('.cm-help', { hasText: 'loss: 30%' });
      await help.waitFor();
      await saveScreenshot(page, 'script-completion');
      const [inner, outer] = [(await help.boundingBox())!, (await page.locator('.editor').boundingBox())!];
      expect(inner.width).toBeGreaterThan(250);
      expect(inner.x + inner.width).toBeLessThanOrEqual(outer.x + outer.width);
      await page.keyboard.press('Tab');
      await expect.poll(() => shown(page)).toContain('- link: { from: s1, to: s2, latency: 50ms, loss: 30% }');
      await editor(page).getByText('kill', { exact: true }).hover();
      await page.locator('.cm-help', { hasText: VERBS_BY_NAME.kill.description }).waitFor();
    },
  );

  test('each click adds a script line, and the saved file reproduces the run elsewhere', async () => {
    const page = await openAt(650);
    await openScript(page);
    await createZoo(page);
    expect(await shown(page)).toMatch(/- \{ at: [\d.]+m?s, after: 650, alice: create \/zoo cats \}/);
    const { event, hash } = await cursorOf(page);
    const [download] = await Promise.all([page.waitForEvent('download'), editor(page).press('Control+s')]);
    expect(download.suggestedFilename()).toBe('first-steps.yaml');
    const text = readFileSync(await download.path(), 'utf8');
    const session = openSession({ text, file: 'saved', event });
    expect(session.branches[0]!.run.seed).toBe('1');
    expect(frameAt(session, NOTHING).cursor).toMatchObject({ event, hash });
  });

  test('undo restores an unrun draft after another scenario is opened', async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'name: precious\n');
    await dropText(page, 'name: Leader crash\n');
    await page.getByText('name: Leader crash').waitFor();
    await editor(page).press('Control+z');
    await page.getByText('name: precious').waitFor();
    await page.getByRole('button', { name: EDITOR_TEXT.revert }).click();
    await page.getByText('name: Leader crash').waitFor();
  });

  test('a local file can be opened', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: 'Open', exact: true }).click(),
    ]);

    await chooser.setFiles({
      name: 'own.yaml',
      mimeType: 'text/yaml',
      buffer: Buffer.from('name: My own\nensemble: { servers: 4 }\n'),
    });

    await node(page, /^s4\b/).first().waitFor();
    await page.getByText('name: My own').waitFor();
  });

  test(
    'switching a line off reruns without it, and undo restores the original run and event',
    { tags: ['release'] },
    async () => {
      const page = await openAt(780, 'failures/leader-crash');
      const hash = await hashOf(page);
      await openScript(page);
      await page.getByRole('checkbox', { name: 'kill: leader' }).click();
      await page.getByText(/The runs diverge between events \d+ and \d+/).waitFor();
      expect(await hashOf(page)).not.toBe(hash);
      expect(await shown(page)).toContain('off: true');
      await saveScreenshot(page, 'script-step-off');
      await page.keyboard.press('Control+z');
      await page.locator(`.page[data-hash="${hash}"]`).waitFor();
      await page.getByRole('checkbox', { name: 'kill: leader', checked: true }).waitFor();
      await editor(page).locator('.cm-line', { hasText: 'kill: leader' }).click();
      await page.keyboard.press('Alt+Enter');
      await page.getByRole('checkbox', { name: 'kill: leader', checked: false }).waitFor();
    },
  );

  test("Alt+Enter works on any of a line's rows", { tags: ['release'] }, async () => {
    const page = await openAt(780, 'failures/leader-crash');
    await dropText(page, 'name: Two rows\nscript:\n  - kill: s1\n    for: 2s\n  - wait: 3s\n');
    await titled(page, 'Two rows').waitFor();
    await openScript(page);
    await editor(page).locator('.cm-line', { hasText: 'for: 2s' }).click();
    await page.keyboard.press('Alt+Enter');
    await page.getByRole('checkbox', { name: 'kill: s1', checked: false }).waitFor();
    await page.getByRole('checkbox', { name: 'wait: 3s', checked: true }).waitFor();
  });

  test('a click can be undone like any other edit', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    const hash = await hashOf(page);
    await openScript(page);
    await createZoo(page);
    await editor(page).press('Control+z');
    await page.getByText(/^Ran with 2 lines removed/).waitFor();
    expect(await shown(page)).not.toContain('clicks:');
    await page.getByRole('slider', { name: 'Event' }).fill('650');
    await page.locator(`.page[data-hash="${hash}"]`).waitFor();
  });

  test('a choice in the run bar edits the text, which Save and Run then follow', async () => {
    const page = await bench.open();
    await dropText(page, 'name: Mine\npreset: 3.9.5\nscript:\n  - until: all serving\n');
    await titled(page, 'Mine').waitFor();
    await editor(page)
      .or(page.getByRole('button', { name: 'Edit scenario' }))
      .first()
      .waitFor();
    if (!(await editor(page).isVisible())) await openScript(page);

    await page.getByRole('button', { name: 'Release 3.9.5' }).click();
    await page.getByRole('menuitem', { name: '3.4.x' }).click();
    await page.getByRole('menuitem', { name: '3.4.14' }).click();
    await editor(page).getByText('3.4.14').waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), editor(page).press('Control+s')]);
    expect(readFileSync(await download.path(), 'utf8')).toContain('preset: 3.4.14');

    await editor(page).press('Control+z');
    await page.getByRole('button', { name: 'Release 3.9.5' }).waitFor();
    await editor(page).press('Control+Shift+z');
    await page.getByRole('button', { name: 'Release 3.4.14' }).waitFor();

    await rewrite(page, 'name: Mine\npreset: 3.8.4');
    await editor(page).press('Control+Enter');
    await page.getByRole('button', { name: 'Release 3.8.4' }).waitFor();
  });

  test('a built-in scenario keeps its link and its switch through a choice', { tags: ['release'] }, async () => {
    const page = await openAt(300, 'bugs/zookeeper-4643');
    await openScript(page);
    await page.getByRole('radio', { name: 'With the fix' }).click();
    await editor(page).getByText('mutations: []').waitFor();
    await editor(page).press('Control+Enter');
    await page.getByText(/^Ran /).waitFor();
    await page.waitForFunction(() => /s=bugs.*mutate=none/.test(location.hash));

    await page.getByRole('radio', { name: 'With the bug' }).click();
    await editor(page).getByText('mutations: []').waitFor({ state: 'detached' });
  });

  test('Undo takes back an edit, and then the fix that was chosen before it', { tags: ['release'] }, async () => {
    const page = await openAt(300, 'bugs/zookeeper-4643');
    await openScript(page);
    await page.getByRole('radio', { name: 'With the fix' }).click();
    await editor(page).getByText('mutations: []').waitFor();
    await editor(page).press('Control+Home');
    await page.keyboard.insertText('# mine\n');
    await editor(page).press('Control+Enter');
    await page.getByText(/^Ran /).waitFor();

    await editor(page).press('Control+z');
    await editor(page).getByText('# mine').waitFor({ state: 'detached' });
    expect(await shown(page)).toContain('mutations: []');
    await editor(page).press('Control+z');
    await editor(page).getByText('mutations: []').waitFor({ state: 'detached' });
    await page.getByRole('radio', { name: 'With the bug', checked: true }).waitFor();
  });

  test('Tab indents, and Escape before it leaves the editor', { tags: ['release'] }, async () => {
    const page = await openAt(100);
    await openScript(page);
    await rewrite(page, 'name: mine\n');
    await page.keyboard.press('Control+End');
    await page.keyboard.press('Tab');
    expect(await shown(page)).toMatch(/\n {2}\n?$/);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    expect(await page.evaluate(() => document.activeElement?.closest('.editor'))).toBeNull();
  });

  test(
    'axe finds no accessibility violations in the editor on a phone in dark mode',
    { tags: ['release'] },
    async () => {
      const page = await openAt(100, 'basics/first-steps', {
        colorScheme: 'dark',
        viewport: { width: 390, height: 844 },
      });
      await dropText(page, 'name: mine\nensemble: three\n');
      await page.getByRole('button', { name: EDITOR_TEXT.useExample }).waitFor();
      expect(await accessibilityViolations(page, '[data-pane=editor]')).toEqual([]);
    },
  );
});
