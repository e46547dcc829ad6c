// The Logs, Znodes, and Events panes in the built page.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { EVENTS_TEXT } from '../../web/text/events.ts';
import { LOGS_TEXT } from '../../web/text/logs.ts';
import { WORKBENCH_TEXT } from '../../web/text/page.ts';
import { ZNODES_TEXT } from '../../web/text/znodes.ts';
import { suite } from '../support/suites.ts';
import { PARTITIONED, TWO_LEADERS } from '../view/partitioned.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  atEvent,
  dropText,
  eventOf,
  openPanel,
  region,
  titled,
  showLanes,
  workbench,
  showEvents,
  goToViolation,
} from './workbench.ts';

const WIDE = { viewport: { width: 1440, height: 900 } };
const znode = (page: Page, name: RegExp): Locator => page.getByRole('treeitem', { name });

suite('browser', findChromium(), (chromium) => {
  const { expectError, open, openAt } = workbench(chromium);

  async function openPartitioned(): Promise<Page> {
    const page = await openAt(5, 'basics/first-steps', WIDE);
    await dropText(page, PARTITIONED);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await region(page, 'Timeline')
      .getByText(/^Partition/)
      .waitFor();

    await page.getByRole('slider', { name: 'Event', exact: true }).fill(String(TWO_LEADERS));
    await atEvent(page, TWO_LEADERS);
    await showEvents(page);
    return page;
  }

  test(
    'the logs and the tree show where servers diverge, and a selection lights up in the other panes',
    { tags: ['release'] },
    async () => {
      const page = await openPartitioned();
      const logs = region(page, 'Logs');
      await logs.getByText('Diverged after 1.7').waitFor();

      // The sentence wraps instead of being cut off, even in a narrow pane.
      for (const width of [1024, WIDE.viewport.width]) {
        await page.setViewportSize({ ...WIDE.viewport, width });
        const sentence = page.locator('.log-words, .log-lag', { hasText: 'Diverged after' }).first();
        await expect
          .poll(() =>
            sentence.evaluate(
              (each) => each.scrollWidth <= each.clientWidth && each.scrollHeight <= each.clientHeight + 1,
            ),
          )
          .toBe(true);
      }

      expect(await logs.locator('.log-diverged').count()).toBe(1);
      await znode(page, /^config v3/)
        .getByTitle('s1, s2, s3')
        .waitFor();

      for (const part of ['.log-box', '.znode-box', '.events-list', '.timeline']) {
        expect(await accessibilityViolations(page, part)).toEqual([]);
      }

      await znode(page, /^lock/).locator('b').click();
      await page.getByRole('group', { name: 'Details of /app/lock' }).getByText('owned by bob').waitFor();
      await expect.poll(() => logs.locator('.log-zxid[data-chosen] b').allTextContents()).toEqual(['2.2']);
      await showEvents(page);
      await page.locator('.event-line[data-chosen]', { hasText: '2.2' }).waitFor();
      await logs.getByRole('button', { name: /^2\.1/ }).click();
      await showLanes(page);
      await znode(page, /^config/)
        .and(page.locator('[data-related]'))
        .waitFor();

      await page.locator('.lanes-chosen').waitFor();
      await logs.getByRole('button', { name: 's4', exact: true }).click();
      await region(page, 'Timeline').getByRole('button', { name: 's4', pressed: true }).waitFor();

      await region(page, 'Znodes').getByRole('button', { name: ZNODES_TEXT.all }).click();
      await page.getByRole('menuitem', { name: 's4' }).click();
      await znode(page, /^config v1/).waitFor();
    },
  );

  test(
    'by keyboard, a range unfolds, a cell jumps to the event that logged it, and a znode collapses',
    { tags: ['release'] },
    async () => {
      const page = await openPartitioned();
      const logs = region(page, 'Logs');

      // A narrower pane has to fold the oldest records.
      await page.setViewportSize({ width: 1200, height: 900 });
      await logs.locator('[data-block]').first().waitFor();

      // After a click, the arrow keys step through the run. A control keeps them only if it was reached by keyboard.
      await page.keyboard.press('Tab');
      await znode(page, /^\//).focus();
      for (const key of ['ArrowDown', 'ArrowLeft']) await page.keyboard.press(key);
      await znode(page, /^app .*2 below differ/).waitFor();

      await logs.getByRole('button', { name: 's1', exact: true }).focus();
      for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
      await logs.getByRole('button', { name: /^s1, 1\.2:/ }).waitFor();
      await page.getByRole('button', { name: LOGS_TEXT.fold }).waitFor();
      expect(await eventOf(page)).toBe(TWO_LEADERS);
      for (const key of ['ArrowDown', 'End', 'Enter']) await page.keyboard.press(key);
      await logs.getByRole('button', { name: 's2, 2.3: logged but not fsynced' }).waitFor();
      expect(await eventOf(page)).toBeLessThan(TWO_LEADERS);
    },
  );

  test(
    'a violation is marked in the logs and the tree, and its steps are on the timeline',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=bugs/zookeeper-4643', { ...WIDE, colorScheme: 'dark' });
      await goToViolation(page);
      await page.locator('.log-record[data-mark=missing]').first().waitFor();
      await page.locator('.znode[data-bad]').waitFor();
      expect(await page.locator('.log-remark .ui-step').count()).toBeGreaterThan(1);
      for (const part of ['.log-box', '.znode-box', '.timeline']) {
        expect(await accessibilityViolations(page, part)).toEqual([]);
      }

      await region(page, 'Timeline')
        .getByRole('button', { name: /^Step 1/ })
        .click();

      await page.locator('.log-record[data-mark]').first().waitFor({ state: 'detached' });
    },
  );

  test('a pane that failed to render gets another try when another scenario opens', { tags: ['release'] }, async () => {
    const page = await openAt(300, 'failures/leader-crash', WIDE);
    // The list of events observes its size, so it throws while there's no ResizeObserver to be had.
    await showEvents(page);
    await openPanel(page, 'Inspect');
    expectError(/Symbol is not a constructor/);
    await page.evaluate(() => {
      const real = ResizeObserver;
      Object.assign(window, { ResizeObserver: Symbol, restore: () => Object.assign(window, { ResizeObserver: real }) });
    });

    await openPanel(page, 'Story');
    // Any other pane that mounts in the meantime fails too.
    await region(page, WORKBENCH_TEXT.side).getByRole('alert').waitFor();
    await page.evaluate('restore()');
    await dropText(page, 'name: Another\n');
    await titled(page, 'Another').waitFor();
    await page.getByRole('searchbox', { name: EVENTS_TEXT.search }).waitFor();
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  test('events can be searched, name their causes, and follow the cursor until the user scrolls', async () => {
    const page = await openAt(100, 'failures/leader-crash', WIDE);
    await showEvents(page);
    await page.getByRole('searchbox', { name: EVENTS_TEXT.search }).fill('s2 commits 2.1');
    await page.getByRole('list', { name: EVENTS_TEXT.results }).getByRole('button').first().click();
    await showEvents(page);
    await page.locator('.event-line[aria-current]', { hasText: '2.1' }).waitFor();
    const commit = await eventOf(page);
    await page.getByRole('list', { name: EVENTS_TEXT.causes }).getByRole('button').first().click();
    await expect.poll(() => eventOf(page)).toBeLessThan(commit);

    await showEvents(page, 'All events');
    const current = page.locator('.event-line[aria-current]');
    await current.hover();
    await page.mouse.wheel(0, -100_000);
    await page.locator('[aria-posinset="1"]').waitFor();
    await page.getByRole('button', { name: EVENTS_TEXT.follow }).click();
    await current.waitFor();
  });
});
