// A student answers a problem, watches the run that proves it, and comes back.

import { expect, test } from 'vitest';
import { generateProblem } from '../../src/practice/generate.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('names a misconception, plays the run, and returns to the marked problem', async () => {
    const page = await open('#practice=winners&n=7', { reducedMotion: 'reduce' });
    const { choices, misconceptions } = generateProblem('winners', 7);
    const best = choices[misconceptions[0]!.ticks.indexOf(true)]!.label;

    await page.getByRole('checkbox', { name: best }).press('Space');
    expect(await page.getByRole('button', { name: /^Watch/ }).count()).toBe(0);
    await page.getByRole('button', { name: 'Check' }).dblclick();
    await page.getByRole('heading', { name: /The best vote doesn’t always win/ }).waitFor();
    expect(await page.locator('.practice').textContent()).not.toContain("'");
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('button', { name: `Watch ${best}` }).click();
    await page.getByText(`Can ${best} win?`).first().waitFor();
    await page.waitForURL(/[#&]s=/);
    await page.goBack();
    await page.getByRole('button', { name: `Watch ${best}` }).click();
    await page.waitForURL(/[#&]s=/);
    await page.getByRole('link', { name: 'Back to the problem' }).click();
    await page.getByRole('heading', { name: /The best vote/ }).waitFor();
    expect(await page.getByRole('checkbox', { name: best }).isChecked()).toBe(true);

    await page.getByRole('link', { name: 'Another problem' }).click();
    await page.getByRole('button', { name: 'Check' }).waitFor();
    expect(page.url()).toMatch(/#practice=winners&n=\d+$/);
  });

  test("Learn leads to each kind, and a history shows an answer's order", { tags: ['release'] }, async () => {
    const page = await open('#lessons');
    await page.getByRole('link', { name: 'Practice what can happen' }).click();
    await page.getByRole('link', { name: /What keeps it linearizable/ }).click();
    await page.getByRole('button', { name: 'Just show me' }).click();
    await page
      .getByRole('button', { name: /^Show order/ })
      .first()
      .click();
    await page.getByRole('cell', { name: /^\(\d\) get → \?/ }).waitFor();

    await page.goBack();
    await page.getByRole('heading', { name: 'Practice', level: 1 }).waitFor();
  });
});
