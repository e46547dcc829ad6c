// A student can tell from the page's report alone which call went wrong.

import { expect, test } from 'vitest';
import { solutionOf } from '../lab/solutions.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { glimpse, region, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test(
    "lab 3's report shows one call with its arguments, and folds the other tests",
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=sync', { viewport: { width: 1366, height: 650 } });
      const results = region(page, 'Results');
      const program = page.getByRole('textbox', { name: 'Your program' });
      const grade = async (source: string): Promise<void> => {
        await program.press('ControlOrMeta+a');
        await page.keyboard.insertText(source);
        await program.press('ControlOrMeta+Enter');
      };

      await Promise.all([
        glimpse(page, '.first-mistake', 'Still grading'),
        page.getByRole('button', { name: 'Grade' }).click(),
      ]);

      const run = (await results.getByRole('button', { name: 'Open the failing run' }).boundingBox())!;
      expect(run.y + run.height).toBeLessThan(650);
      const picture = (await results.getByRole('figure').boundingBox())!;
      expect(picture.y + picture.height).toBeLessThan(650);
      await results.locator('.scene').waitFor();
      expect((await program.locator('.cm-line', { hasText: 'function planSync' }).boundingBox())!.y).toBeLessThan(600);
      await results.getByText('0 of 100 points').waitFor();
      expect(await results.getByRole('figure').boundingBox()).toEqual(picture);
      expect(await results.innerText()).toMatch(
        /needed TRUNC to 1\.2[^]*"fish"[^]*lastProcessedZxid: 2\.0\s+committedLog: \[1\.1, 1\.2\]/,
      );

      expect(await results.innerText()).not.toMatch(/digest|public-3/);

      await results.getByText('All tests: 1 of 6 passed').click();
      await results.getByText('✓ 0/8').waitFor();
      expect(await accessibilityViolations(page)).toEqual([]);

      await grade(solutionOf('sync', [['committedLog.at(-1)?.zxid', 'committedLog.at(-1).zxid']]));
      await results.locator('.first-mistake').getByText('committedLog: []').waitFor();
      await results
        .locator('.first-mistake')
        .getByRole('button', { name: /^sync\.ts:34/ })
        .waitFor();
    },
  );

  test(
    'the syllabus leads to lab 0, whose editor keeps its place and gets an edit from the workbench',
    { tags: ['release'] },
    async () => {
      const page = await open('#labs', { viewport: { width: 1366, height: 650 } });
      const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
      const last = (await page
        .getByRole('link', { name: /Raft.*20 to 30 hours · 5 languages · after lesson 21/ })
        .boundingBox())!;
      expect(last.y + last.height).toBeLessThan(650);
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole('link', { name: /^0 Partitions/ }).click();

      const program = page.getByRole('textbox', { name: 'Your program' });
      const scrollTop = (): Promise<number> => page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollTop);
      await program.press('ControlOrMeta+a');
      await page.keyboard.insertText(`${'#\n'.repeat(60)}${solutionOf('happen', [['PROPOSAL', 'COMMIT']])}# my place`);
      await press('Grade');
      await page
        .getByRole('figure')
        .getByText(/COMMIT.*held/)
        .waitFor();

      const scrolled = await scrollTop();

      await Promise.all([glimpse(page, '.first-mistake', 'Opening the run…'), press('Open the failing run')]);
      await page.getByText('This is where the run goes wrong').waitFor();
      await press('Edit scenario');
      await page.locator('.cm-line', { hasText: 'COMMIT, to' }).click({ position: { x: 10, y: 8 } });
      for (const key of ['End', 'Shift+Home']) await page.keyboard.press(key);
      await page.keyboard.insertText('- hold: { type: PROPOSAL, ');
      await page.keyboard.insertText('to: s1 }');
      await page.keyboard.press('ControlOrMeta+Enter');
      await page.getByText('This is where the run goes wrong').waitFor({ state: 'detached' });
      await page.getByRole('link', { name: 'Back to the lab' }).click();

      await program.getByText('PROPOSAL').waitFor();
      expect(await page.locator('.cm-activeLine').textContent()).toBe('# my place');
      await expect.poll(scrollTop).toBe(scrolled);
      await program.press('ControlOrMeta+z');
      await program.getByText('PROPOSAL').waitFor({ state: 'detached' });
      await program.press('ControlOrMeta+z');
      await program.getByText('Solved for you').waitFor();
    },
  );

  test("lab 4's steps are in view and mark their lines, and after a reload its failure is retried first", async () => {
    const page = await open('#labs=lock', { viewport: { width: 1366, height: 650 } });
    const results = region(page, 'Results');
    const program = page.getByRole('textbox', { name: 'Your program' });
    const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

    await press('Grade');
    await results.getByRole('button', { name: 'Select step 1', exact: true }).click();
    expect(await program.locator('.cm-marked').textContent()).toContain('zk.create');
    const steps = (await results.getByRole('list', { name: 'What happened' }).boundingBox())!;
    expect(steps.y + steps.height).toBeLessThan(650);
    expect(await accessibilityViolations(page)).toEqual([]);

    // A Stop that comes too late changes nothing.
    await page.getByRole('button', { name: 'Grade', disabled: false }).waitFor();
    await page.getByRole('button', { name: 'Stop', exact: true }).click({ force: true });
    expect(await page.getByRole('button', { name: 'Grade' }).isEnabled()).toBe(true);
    expect(await results.getByRole('list', { name: 'What happened' }).count()).toBe(1);

    await page.reload();
    await press('Grade');
    await results.getByText('The run that failed last time still fails').waitFor();
    await program.press('ControlOrMeta+a');
    await page.keyboard.insertText(solutionOf('lock'));
    await program.press('ControlOrMeta+Enter');
    await results.getByText('The run that failed last time passes now').waitFor();
    await press('Stop');
  });

  test("after a reload, lab 6 still gets an edit, and a notice names what it can't get", async () => {
    const page = await open('#labs=find');
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await page.getByRole('menuitem', { name: 'bug-1' }).click();
    await page.waitForFunction(() => !location.hash.startsWith('#labs'));
    await page.reload();

    await page.getByRole('button', { name: 'Edit scenario', exact: true }).click();
    await page.locator('.cm-line', { hasText: 'create /a' }).click({ position: { x: 10, y: 8 } });
    await page.keyboard.press('End');
    await page.keyboard.insertText('pple');
    const notice = page.getByText('This edit won’t return to the lab').first();
    expect(await notice.count()).toBe(0);

    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.insertText('about: Mine\n');
    await page.getByText('can’t set “about”').first().waitFor();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText('name: Another');
    await page.getByText('doesn’t fit your answer in find.yaml').first().waitFor();

    await page.getByRole('link', { name: 'Back to the lab' }).click();
    await page.getByRole('textbox', { name: 'Your program' }).getByText('create /apple').waitFor();
  });

  test('a wrapped line continues to the right of its start', { tags: ['release'] }, async () => {
    const page = await open('#labs=happen');
    await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(`      # ${'long '.repeat(30)}`);
    const comment = page.locator('.cm-line > span', { hasText: 'long' });
    const [first, second] = await comment.evaluate((span) =>
      [...new Set(Array.from(span.getClientRects(), ({ x }) => x))].sort((a, b) => a - b),
    );
    expect(Math.round(second! - first!)).toBeLessThan(20);
    expect(await comment.evaluate((span) => span.getClientRects()[0]!.x)).toBe(first);
  });
});
