// Learn's seven services, and an application's Story, in the built page.

import { expect, test } from 'vitest';
import { SERVICES, SERVICES_TEXT } from '../../web/text/services.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { dropText, openPanel, runCommand, storyRows, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 } };

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test(
    'one click on Learn opens a service, whose fault is on a laptop’s first screen',
    { tags: ['release'] },
    async () => {
      const page = await open('#learn', LAPTOP);
      const links = page.getByRole('navigation', { name: SERVICES_TEXT.page }).getByRole('link');
      await links.first().click();
      const demo = page.frameLocator('.course-opening iframe');
      const kill = demo.getByRole('button', { name: 'Kill the active master' });
      for (const box of [
        await kill.boundingBox(),
        await page.getByText(SERVICES_TEXT.terms).boundingBox(),
        await links.nth(SERVICES.length - 1).boundingBox(),
      ]) {
        expect(box!.y + box!.height).toBeLessThanOrEqual(LAPTOP.viewport.height);
      }

      expect(await demo.locator('.try-bar .btn').count()).toBe(1);

      await kill.click();
      await demo.getByRole('button', { name: 'Restart master1' }).waitFor();
      await demo.getByRole('button', { name: 'Next' }).click({ clickCount: 5 });
      await demo.getByRole('button', { name: /^master2, active/ }).waitFor();
      expect(await accessibilityViolations(page)).toEqual([]);

      await page.getByRole('link', { name: SERVICES_TEXT.close }).click();
      await page.locator('iframe').waitFor({ state: 'detached' });
      expect(await links.count()).toBe(7);
    },
  );

  test('search leads to a service, whose link opens it in any built-in course', { tags: ['release'] }, async () => {
    const page = await open('#lessons=one-week');
    await page.locator('.course-part').first().waitFor();
    expect(await page.locator('.course-opening').count()).toBe(0);

    await runCommand(page, 'naming', /^Naming/);
    await page.waitForURL(/#lessons=naming$/);
    await page.reload();
    const demo = page.frameLocator('.course-opening iframe');
    await demo
      .getByRole('paragraph')
      .getByText(/creates the ephemeral znode/)
      .waitFor();

    await demo.getByRole('button', { name: 'Next' }).click();
    await demo
      .getByRole('paragraph')
      .getByText(/caller lists and watches/)
      .waitFor();
  });

  test(
    'Next walks an application’s rows, and the current one leads to its line of code',
    { tags: ['release'] },
    async () => {
      const page = await openAt(922, 'apps/lock');
      await page.keyboard.press('n');
      await storyRows(page).locator('.story-code', { hasText: 'zk.delete' }).waitFor();
      expect(await storyRows(page).locator('[aria-current=step]').innerText()).toMatch(/worker1 .* deletes \/lock\/…0/);
      expect(await accessibilityViolations(page)).toEqual([]);

      await page.getByRole('button', { name: /^[\w-]+\.ts:\d+$/ }).click();
      expect(await page.getByTitle('The current step comes from this line').innerText()).toContain('zk.delete');
    },
  );

  test('a step inside a helper opens that file only through its link', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'apps/master-failover');
    await storyRows(page)
      .getByRole('button', { name: /already taken/ })
      .click();

    await page.locator('.story-code').waitFor();
    await openPanel(page, 'Code');
    await page.getByText('master-failover.ts', { exact: true }).waitFor();

    await openPanel(page, 'Story');
    await page.locator('.story-code button').click();
    expect(await page.getByTitle('The current step comes from this line').innerText()).toContain('zk.exists');
  });

  test('the last prints stand below a violation’s steps, as text', { tags: ['release'] }, async () => {
    const page = await openAt(5);
    const source = "export function app(zk) { console.log('<b>one'); console.log('two'); zk.assert(false, 'no'); }";
    await dropText(
      page,
      `name: Prints\nclients: [{ name: app, run: app }]\nprogram: { app.js: "${source}" }\nscript: [{ wait: 5s }]\n`,
    );

    await page.locator('.violation-steps').waitFor();
    for (const text of ['<b>one', 'two']) await storyRows(page).getByText(`app prints “${text}”.`).waitFor();
  });
});
