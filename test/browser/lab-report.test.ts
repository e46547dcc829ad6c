// A student can tell from the page's report alone which call went wrong.

import { expect, test } from 'vitest';
import { solutionOf } from '../lab/solutions.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { region, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { open, problems } = workbench(chromium);

  test("lab 3's report shows one call with its arguments, and folds the other tests", async () => {
    const page = await open('#labs=sync', { viewport: { width: 1366, height: 650 } });
    const results = region(page, 'Results');
    const program = page.getByRole('textbox', { name: 'Your program' });
    const grade = async (source: string): Promise<void> => {
      await program.press('ControlOrMeta+a');
      await page.keyboard.insertText(source);
      await program.press('ControlOrMeta+Enter');
    };

    await page.getByRole('button', { name: 'Grade' }).click();
    const run = (await results.getByRole('button', { name: 'Open the failing run' }).boundingBox())!;
    expect(run.y + run.height).toBeLessThan(650);
    expect(await results.innerText()).toMatch(/needed TRUNC to 1\.2[^]*"fish"[^]*lastProcessedZxid: 2\.0\s+committedLog: \[1\.1, 1\.2\]/);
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
    expect(problems).toEqual([]);
  });
});
