// Keyboard use and accessibility of the workbench.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { IS_SOAK, sampleOf, sampleWhere } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  atEvent,
  eventOf,
  openPanel,
  server,
  titled,
  showLanes,
  workbench,
  showEvents,
  showConsole,
  showElection,
  showProtocol,
  showInvariants,
} from './workbench.ts';

const SCREENS = [
  ['desktop', 1280, 800],
  ['phone', 390, 844],
] as const;

const SECTIONS = [
  [showEvents, '.events-list'],
  [showInvariants, '.invariants'],
  [showConsole, '.zk-console'],
  [showProtocol, '.protocol'],
  [showElection, '.election'],
] as const;

const focused = (page: Page): Promise<string> =>
  page.evaluate(() => document.activeElement?.ariaLabel ?? document.activeElement?.textContent ?? '');

async function playAndPause(page: Page): Promise<void> {
  for (const name of ['Pause', 'Play']) {
    await page.keyboard.press(' ');
    await page.getByRole('button', { name, exact: true }).waitFor();
  }
}

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test('shortcuts step, select a server, open its menu, and reach the console', async () => {
    const page = await openAt(650);
    await server(page, 's3').waitFor();
    await page.keyboard.press('ArrowRight');
    await atEvent(page, 651);
    await page.keyboard.press('3');
    await page.keyboard.press('Shift+ArrowLeft');
    await expect.poll(() => eventOf(page)).toBeLessThan(651);
    expect(await focused(page)).toMatch(/^s3 Leader/);
    await page.keyboard.press('Enter');
    await expect.poll(() => focused(page)).toBe('s3, leader of epoch 1');
    await page.keyboard.press('ArrowDown');
    await expect.poll(() => focused(page)).toMatch(/^Kill/);
    await page.keyboard.press('Enter');
    await server(page, 's3', 'Down').waitFor();
    await expect.poll(() => focused(page)).toMatch(/^s3 Down/);
    await page.keyboard.press('k');
    await expect.poll(() => focused(page)).toBe('Command for alice');
    await page.keyboard.type('get /greeting');
    expect(await page.getByRole('textbox', { name: 'Command for alice' }).inputValue()).toBe('get /greeting');
    await page.keyboard.press('Shift+Tab');
    await page.getByRole('tab', { name: 'Story' }).press('ArrowRight');
    await page.getByRole('tabpanel', { name: 'Inspect' }).waitFor();
  });

  test(
    'keys control playback after a click, but a control reached by keyboard keeps its keys',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await page.getByRole('button', { name: 'First steps' }).click();
      await page.getByRole('menuitem', { name: 'Basics' }).click();
      await page.getByRole('menuitem', { name: 'Electing a leader among three servers' }).click();
      await titled(page, 'Electing a leader among three servers').waitFor();
      await playAndPause(page);
      await page.getByRole('slider', { name: 'Event' }).fill('20');
      await atEvent(page, 20);
      await openPanel(page, 'Inspect');
      await page.keyboard.press('ArrowRight');
      await atEvent(page, 21);
      await page.getByRole('tabpanel', { name: 'Inspect' }).waitFor();
      await showLanes(page);
      await page.getByRole('button', { name: 'Step back' }).click();
      await playAndPause(page);
      await page.getByRole('slider', { name: 'Event' }).fill('20');
      await atEvent(page, 20);
      await page.keyboard.press('Tab');
      await page.getByRole('button', { name: 'Step forward' }).press(' ');
      await atEvent(page, 21);
    },
  );

  test('each popup opens by its key, takes the focus, and closes with Escape', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    await showLanes(page);
    await page.getByRole('button', { name: 'Run until' }).waitFor();
    for (const [key, role] of [
      ['o', 'menu'],
      ['b', 'menu'],
      ['.', 'dialog'],
      ['?', 'dialog'],
      ['Control+k', 'dialog'],
    ] as const) {
      await page.keyboard.press(key);
      await page.getByRole(role).and(page.locator(':focus-within')).waitFor();
      await page.keyboard.press('Escape');
      await page.getByRole(role).waitFor({ state: 'detached' });
    }
  });

  test('Tab reaches the header, the run bar, every pane, and the dividers', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    await server(page, 's1').waitFor();
    const names: string[] = [];
    while (names.length < 120 && names.at(-1) !== 'Story') {
      await page.keyboard.press('Tab');
      names.push(await focused(page));
    }

    const wanted = [
      /^Docs$/,
      /^First steps$/,
      /^Share$/,
      /^s1 Follower/,
      /^Resize Znodes$/,
      /^Maximize Logs$/,
      /^Story$/,
      /^Play$/,
      /^Event$/,
    ];

    expect(wanted.filter((pattern) => !names.some((name) => pattern.test(name)))).toEqual([]);
  });

  test.for(sampleOf(SCREENS, 1))(
    'axe finds no problem in any tab or popup, light or dark: %s',
    async ([, width, height]) => {
      const page = await openAt(650, 'basics/first-steps', { viewport: { width, height }, reducedMotion: 'reduce' });
      const found: string[] = [];
      const check = async (where: string, part?: string): Promise<void> => {
        for (const line of await accessibilityViolations(page, part)) found.push(`${where}: ${line}`);
        await page.emulateMedia({ colorScheme: 'dark' });
        for (const line of await accessibilityViolations(page, part, ['color-contrast'])) {
          found.push(`${where}, dark: ${line}`);
        }
        await page.emulateMedia({ colorScheme: 'light' });
      };

      await server(page, 's1').waitFor();
      await check('page');
      expect(await accessibilityViolations(page, null, ['color-contrast'])).toEqual([]);
      const tabs = new Set([
        ...(await page.getByRole('tab', { selected: false }).allTextContents()),
        'Story',
        'Inspect',
      ]);

      for (const name of sampleWhere([...tabs], (tab) => tab === 'Inspect')) {
        await openPanel(page, name);
        await check(name, `[data-pane=${name.toLowerCase()}]:has(.pane-body > *)`);
      }

      for (const [show, part] of sampleOf(SECTIONS, 1)) {
        await show(page);
        await check(part, `[data-pane]:has(${part})`);
      }

      // Otherwise a drawer opens under the mouse, which opens a submenu.
      await page.mouse.move(0, 0);
      for (const key of sampleOf(['o', 'b', '?', 'Control+k'], 1)) {
        await page.keyboard.press(key);
        await check(key, '.ui-pop:has([role=menuitem], [role=tab])');
        await page.keyboard.press('Escape');
        await page.locator('.ui-pop').waitFor({ state: 'detached' });
      }

      if (IS_SOAK) {
        await page.evaluate(() => (location.hash = '#docs=lecture'));
        await page.getByRole('article').waitFor();
        await check('docs');
      }

      expect(found).toEqual([]);
    },
  );
});
