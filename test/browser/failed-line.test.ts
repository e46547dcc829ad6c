// A failed line's Why? in the run bar and in the editor.

import { expect, test } from 'vitest';
import { FAILING_SCRIPTS } from '../explain/failing-scripts.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { dropText, eventOf, runCommand, saveScreenshot, titled, workbench } from './workbench.ts';

const { text } = FAILING_SCRIPTS.find(({ title }) => title === 'a later write')!;
const CAUSE = `bob's set /a 2 came later, and replaced "1".`;

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test(
    'the bar reports a failed line, its entries lead to their moments, and the editor gives the same answer',
    { tags: ['release'] },
    async () => {
      const page = await openAt(100);
      await dropText(page, text);
      await titled(page, /^t$/).waitFor();
      await runCommand(page, '5s');
      await page.getByRole('button', { name: '1 line failed' }).click();
      const why = page.getByRole('dialog', { name: 'Why?' });
      await why.getByText(CAUSE).waitFor();
      await saveScreenshot(page, 'failed-line');
      expect(await accessibilityViolations(page)).toEqual([]);
      const before = await eventOf(page);
      await why.getByRole('button', { name: /alice create \/a 1/ }).click();
      await expect.poll(() => eventOf(page)).toBeLessThan(before);
      const created = await eventOf(page);
      await why.getByRole('button', { name: /False at the end/ }).click();
      await expect.poll(() => eventOf(page)).toBeGreaterThan(created);
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Edit scenario' }).click();
      await page.locator('.cm-why').getByText('Why?').click();
      await page.locator('.cm-why').getByText(CAUSE).waitFor();

      // The empty last line comes after the explanation, and so must its number.
      const topOf = async (selector: string) => Math.round((await page.locator(selector).last().boundingBox())!.y);
      await expect.poll(async () => (await topOf('.cm-gutterElement')) - (await topOf('.cm-line'))).toBe(0);
      await saveScreenshot(page, 'failed-line-editor');
    },
  );
});
