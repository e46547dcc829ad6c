// The Inspect tab, with a client's console.

import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, saveScreenshot, openPanel, workbench, showConsole } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test('an event links to its causes, and a server to its znodes', { tags: ['release'] }, async () => {
    const page = await openAt(460, 'failures/leader-crash');
    await openPanel(page, 'Inspect');
    const cause = page.getByRole('region', { name: 'Causes' }).getByRole('button').last();
    const [event] = /\d+/.exec((await cause.getAttribute('title')) ?? '') ?? [];
    await saveScreenshot(page, 'inspect-why');
    await cause.click();
    await atEvent(page, Number(event));
    await page.getByRole('group', { name: 'What to inspect' }).getByRole('button', { name: 's1' }).click();
    await page
      .locator('.inspect-facts > div', { hasText: /^Znodes/ })
      .getByRole('button')
      .click();

    await page.getByRole('group', { name: 'Details of /' }).getByRole('table').waitFor();
    expect(await accessibilityViolations(page, '.znode-card')).toEqual([]);
  });

  test(
    'the console completes a path, pauses at the reply, recalls the command, and reports errors',
    { tags: ['release'] },
    async () => {
      const page = await openAt(900);
      await showConsole(page);
      const prompt = page.getByRole('textbox', { name: 'Command for alice' });
      await prompt.fill('set /gre');
      await page.getByRole('group', { name: 'Completions' }).getByRole('button', { name: '/greeting' }).waitFor();
      await prompt.press('Tab');
      await prompt.pressSequentially(' hi');
      await prompt.press('Enter');
      await page.locator('.is-asked:has-text("alice> set /greeting hi") + .is-answered').waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
      await prompt.press('ArrowUp');
      await expect.poll(() => prompt.inputValue()).toBe('set /greeting hi');
      await prompt.fill('get greeting');
      await prompt.press('Enter');
      await page.getByText(/isn't a valid zkCli command/).waitFor();
      await saveScreenshot(page, 'inspect-console');
      expect(await accessibilityViolations(page, '.zk-console')).toEqual([]);
    },
  );
});
