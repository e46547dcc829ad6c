// The sequence chart in Story and Inspect, and the Timeline's Whole run and Metrics.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  openCard,
  dropText,
  eventOf,
  runCommand,
  saveScreenshot,
  openPanel,
  titled,
  showLanes,
  workbench,
} from './workbench.ts';

const SLOW_LINKS = `name: Slow links
clients: [{ name: alice, servers: [s3] }]
script:
  - until: all serving
  - alice: create /a
  - link: { from: s3, to: s1, latency: 3s }
  - link: { from: s3, to: s2, latency: 3s }
  - alice: set /a 1
  - wait: 100ms
`;

suite('browser', findChromium(), (chromium) => {
  const { blank, openAt } = workbench(chromium);
  const moves = (page: Page, from: number): Promise<unknown> =>
    page.waitForFunction(
      (before) => Number(document.querySelector('.page')?.getAttribute('data-event')) !== before,
      from,
    );

  const described = (page: Page, words: RegExp): Promise<void> =>
    page.locator('p.messages-line').getByText(words).waitFor();

  test('the sequence chart steps through a write by key, click, or button', async () => {
    const page = await openAt(460, 'failures/leader-crash');
    const chart = page.locator('.sequence');
    const isAt = (name: RegExp): Promise<void> => chart.getByRole('treeitem', { name, selected: true }).waitFor();
    await isAt(/Quorum s1 and s3/);
    await chart.getByRole('tree').press('ArrowUp');
    await isAt(/ACK/);
    await chart.getByRole('tree').press('Home');
    await isAt(/create/);
    expect(await page.locator(':focus').getAttribute('role')).toBe('tree');

    await runCommand(page, '1.2', /Select zxid/);
    await openPanel(page, 'Inspect');
    await chart.getByRole('heading', { name: 's3 commits alice’s write 1.2' }).waitFor();
    await page.getByRole('button', { name: 'Previous exchange' }).click();
    await chart.getByRole('heading', { name: 's3 opens alice’s session' }).waitFor();
    await chart.getByRole('treeitem', { name: /PROPOSAL 1\.1/ }).click();
    await isAt(/PROPOSAL/);
  });

  test(
    'the card opens a takeover in Story, which fits a laptop beside Logs and Znodes, and Share saves it whole',
    { tags: ['release'] },
    async () => {
      const page = await openAt(800, 'basics/live-ensemble', { viewport: { width: 1366, height: 650 } });
      await runCommand(page, 'kill: leader', /kill: leader/);
      await runCommand(page, '12s', /12/);
      await openCard(page);
      await page.getByRole('button', { name: /Until s\d led/ }).click();
      await page.getByRole('button', { name: /s1 takes over from s3/ }).waitFor();

      // The chart ends at the cursor, and the leader sends UPTODATE just after it takes office.
      const lastRow = page.locator('.sequence').getByRole('treeitem').last();
      await expect.poll(() => lastRow.textContent()).toMatch(/Quorum s1 and s2 synced/);
      await page.getByRole('button', { name: 'Next step' }).click();
      await page.getByRole('treeitem', { name: /UPTODATE/ }).waitFor();

      // Discovery is the first phase to fold, and going there unfolds it.
      await page.getByRole('treeitem', { name: /^Discovery/ }).click();
      await page.getByRole('treeitem', { name: /LEADERINFO/ }).click();
      await page.getByRole('treeitem', { name: /LEADERINFO/, selected: true }).waitFor();
      expect(await page.locator('.sequence-rows').evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0);
      expect(await accessibilityViolations(page, '.story')).toEqual([]);
      expect(await page.locator('.sequence-save').allTextContents()).toEqual(['A', 'A', 'C', 'H', 'C']);
      expect(await page.locator('[data-pane=logs], [data-pane=znodes]').filter({ visible: true }).count()).toBe(2);

      // In a lower window, the election folds, but the saved picture has it.
      await page.setViewportSize({ width: 1366, height: 540 });
      await page.getByRole('treeitem', { name: /ACKEPOCH/ }).click();
      await page.getByRole('treeitem', { name: /Election › s1 and s2 vote for s1/ }).waitFor();

      await page.locator('.sequence h3').evaluate((title) => title.append('\u0001'));
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: 'SVG', exact: true }).click();
      const svg = readFileSync(await (await download).path(), 'utf8');

      // The workbench's own policy forbids the file's inline styles.
      const elsewhere = await blank();
      const saved = await elsewhere.evaluate(
        (text) => new DOMParser().parseFromString(text, 'image/svg+xml').documentElement.textContent,
        svg,
      );

      expect(saved).toMatch(/from s3\uFFFD.*in case a better vote comes.*UPTODATE/);
    },
  );

  test(
    "a write's arrows are labeled at the default height, and a long delay is on its row",
    { tags: ['release'] },
    async () => {
      const page = await openAt(5);
      await dropText(page, SLOW_LINKS);
      await page.getByRole('button', { name: 'Pause', exact: true }).click();
      await titled(page, 'Slow links').waitFor();
      await expect
        .poll(async () => Number(await page.getByRole('slider', { name: 'Event', exact: true }).getAttribute('max')))
        .toBeGreaterThan(300);

      await page.getByRole('slider', { name: 'Event', exact: true }).press('End');
      await openPanel(page, 'Inspect');
      await page
        .locator('.inspector')
        .getByRole('treeitem', { name: /^PROPOSAL .* 3 s$/ })
        .waitFor();

      expect(await page.locator('.sequence-words b').allTextContents()).toEqual(
        expect.arrayContaining(['PROPOSAL', 'ACK', 'COMMIT']),
      );
    },
  );

  test('the space-time diagram supports hovering, clicking, and keyboard navigation along lines and messages', async () => {
    const page = await openAt(460, 'failures/leader-crash');
    await showLanes(page);
    await openPanel(page, 'Whole run');
    const diagram = page.getByRole('slider', { name: 'Space-time diagram' });
    await described(page, /receives ACK 1\.2 from s1/);
    await diagram.press('Enter');
    await described(page, /sends ACK 1\.2 to s3 \(arrives/);
    const sent = await eventOf(page);
    expect(sent).toBeLessThan(460);
    await diagram.press('ArrowLeft');
    await moves(page, sent);
    await diagram.press('ArrowDown');
    await page.waitForFunction(() => document.querySelector('.messages-line b')?.textContent === 's2');
    const here = await eventOf(page);
    await page.locator('.space-time-box').click({ position: { x: 40, y: 60 } });
    await moves(page, here);
  });

  test("W shows an event's causes, and the View menu hides a line", { tags: ['release'] }, async () => {
    const page = await openAt(460, 'failures/leader-crash');
    await page.keyboard.press('w');
    await page.getByRole('button', { name: 'View' }).click();
    await page.getByRole('menuitem', { name: 'Show causes and effects' }).locator('.ui-check svg').waitFor();
    await page.getByRole('menuitem', { name: 'Servers and clients' }).click();
    await page.getByRole('menuitem', { name: 'alice' }).click();
    await expect.poll(() => page.locator('.line-names li').allTextContents()).toEqual(['s1', 's2', 's3']);
  });

  test(
    'Whole run and Metrics fit the pane, highlight the selection, and are accessible',
    { tags: ['release'] },
    async () => {
      const page = await openAt(900, 'failures/leader-crash', { viewport: { width: 1440, height: 900 } });
      await showLanes(page);
      await openPanel(page, 'Whole run');
      await page.locator('.line-names').getByRole('button', { name: 'alice' }).click();
      expect(await accessibilityViolations(page, '[data-pane=whole-run]')).toEqual([]);
      await openPanel(page, 'Metrics');
      await page.getByRole('radio', { name: 'Servers' }).click();
      await page.locator('.metrics-lanes li[aria-current=true]', { hasText: 'alice' }).waitFor();
      expect(await page.locator('.metrics').evaluate((room) => room.scrollHeight - room.clientHeight)).toBe(0);
      expect(await accessibilityViolations(page, '[data-pane=metrics]')).toEqual([]);
      await saveScreenshot(page, 'diagrams-metrics');
    },
  );
});
