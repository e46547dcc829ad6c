// An application on the stage of the built page.

import { expect, test } from 'vitest';
import { APPLICATION_TEXT } from '../../web/text/application.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { node, region, runCommand, showLanes, workbench } from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 760 } };

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test('by keyboard, the active master is paused, replaced, resumed, and fenced out', async () => {
    const page = await openAt(900, 'apps/master-failover');
    await node(page, /^master1, active, owns \/active/).press('Enter');
    await page.getByRole('menuitem', { name: /^Pause/ }).press('Enter');
    await node(page, /^master1, active, paused, its silent session owns \/active/).waitFor();
    await page.locator('.app-tie-label', { hasText: /session ends in\s*[\d.]+\ss/ }).waitFor();
    await runCommand(page, '22s');
    expect(await region(page, 'Result').innerText()).toMatch(
      /Edits stopped for [\d.]+ s\.\s+master2 took over \/active/,
    );

    await page.getByRole('button', { name: 'Resume master1' }).press('Enter');
    await page.getByRole('button', { name: 'Resume master1' }).waitFor({ state: 'detached' });
    await runCommand(page, '24s');
    await page.getByTitle('journal refused master1: fenced').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: APPLICATION_TEXT.showServers }).press('Enter');
    await showLanes(page);
    for (const part of ['.scene-server', '[data-lane="s1"]']) await page.locator(part).first().waitFor();
  });

  test(
    'Code widens the side pane and keeps the focus, a znode opens Inspect, and the servers bring Logs',
    { tags: ['release'] },
    async () => {
      const page = await openAt(900, 'apps/master-failover', LAPTOP);
      const sideWidth = async () => Math.round((await region(page, 'Side pane').boundingBox())!.width);
      expect(await page.getByRole('tab').allInnerTexts()).toEqual(['Story', 'Code', 'Inspect']);
      await page.getByRole('tab', { name: 'Code' }).click();
      await expect.poll(sideWidth).toBeGreaterThan(480);
      expect(await page.locator(':focus').innerText()).toBe('Code');

      await node(page, /^\/active, ephemeral, master1/).click();
      await region(page, 'Side pane').getByText('/active').filter({ visible: true }).first().waitFor();
      expect(await page.getByRole('tab', { selected: true }).innerText()).toBe('Inspect');
      await expect.poll(sideWidth).toBe(360);

      await page.getByRole('button', { name: APPLICATION_TEXT.showServers }).press('Enter');
      await region(page, 'Logs').waitFor();
      expect(await page.locator(':focus').innerText()).toBe(APPLICATION_TEXT.showApplication);
    },
  );

  test.for([LAPTOP, PHONE])(
    'every fault and its repair are in view, and no card moves ($viewport.width px)',
    { tags: ['release'] },
    async (options) => {
      const page = await openAt(1500, 'apps/configuration', {
        ...options,
        colorScheme: 'dark',
        reducedMotion: 'reduce',
      });

      const before = await node(page, /^database/).boundingBox();
      await page.getByRole('button', { name: /^Cut a worker off/ }).click();
      await page.getByRole('button', { name: 'Reconnect worker1', exact: true }).waitFor();

      const covered = await page.locator('.try-bar .btn').evaluateAll((buttons) =>
        buttons.flatMap((button) => {
          const { right, bottom } = button.getBoundingClientRect();
          return button.contains(document.elementFromPoint(right - 5, bottom - 5)) ? [] : button.textContent;
        }),
      );

      expect(covered).toEqual([]);
      expect(await node(page, /^database/).boundingBox()).toEqual(before);
      expect(await accessibilityViolations(page)).toEqual([]);
    },
  );

  test('an option’s switch replays the same faults without opening Code', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'apps/master-failover', LAPTOP);
    await page.getByRole('button', { name: /^Freeze it/ }).click();
    await page.getByRole('button', { name: 'Unfreeze master1' }).waitFor();
    await runCommand(page, '20s');
    await page.getByTitle('journal refused master1: fenced').waitFor();

    await page.locator('.try-bar .ui-switch').click();
    await page.locator('.violation-steps').waitFor();
    await page.locator('.try-bar .ui-switch').click();
    await page.locator('.violation-steps').waitFor({ state: 'detached' });
    expect(await page.getByRole('switch', { name: 'fencing' }).isChecked()).toBe(true);
    expect(await page.getByRole('tab', { selected: true }).innerText()).toBe('Story');
  });
});
