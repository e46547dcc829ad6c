// Sites, groups of clients, transfers, and deep trees in the workbench.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import { dropText, node, titled, workbench } from './workbench.ts';

const SITES = `name: Three data centers
ensemble: { servers: 5 }
sites: { east: [s1, s2, web], west: [s4, s5], europe: [s3] }
network:
  between: { east - west: 30ms, east - europe: 40ms, west - europe: 70ms }
clients: [{ name: web, count: 4, servers: s1 }]
script: [until: all serving, wait: 3s]
`;

const SNAP = `name: A large snapshot
ensemble: { servers: 3, initLimit: 5 }
hardware: { bandwidth: 1Gbit/s, disk: 10MB/s, data: 40MB }
clients: [admin]
script: [until: all serving, admin: create /k, until: /k exists on all, kill: s1, wipe: s1, kill: leader, start: s1, wait: 2s]
`;

const BROKERS = `name: Brokers
ensemble: { servers: 9, observers: 1 }
clients: [{ name: kafka-broker-100, count: 9 }]
script:
  - until: all serving
  - kafka-broker-1001: create /services-of-the-platform
  - kafka-broker-1001: create /services-of-the-platform/kafka-broker-1001-with-a-very-long-name-indeed data
  - wait: 2s
`;

/** The run's length grows while it's being computed, so this moves to its end until the expected element is there. */
async function runToEnd(page: Page, text: string, expected: Locator): Promise<void> {
  await dropText(page, text);
  await titled(page, /^name: (.*)/.exec(text)![1]!).waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const isThere = async (): Promise<boolean> => {
    await page.getByRole('slider', { name: 'Event', exact: true }).press('End');
    return expected.isVisible();
  };

  await expect.poll(isThere, { interval: 500 }).toBe(true);
}

/** The texts that are cut off by their own box, or wider than the figure that they belong to. */
const clippedTexts = (page: Page): Promise<string[]> =>
  page
    .locator('.scene-name, .scene-client > :is(b, small), .scene-round-trip, .scene-transfer, .znode b')
    .evaluateAll((all) =>
      all
        .filter((each) => each.scrollWidth > Math.min(each.clientWidth + 1, each.parentElement!.clientWidth + 6))
        .map((each) => each.textContent),
    );

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);
  const open = (): Promise<Page> =>
    openAt(5, 'basics/first-steps', { viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

  test(
    'the keyboard loses a site, slows its links, reaches a client in a group, and breaks DNS',
    { tags: ['release'] },
    async () => {
      const page = await open();
      const pick = async (...path: RegExp[]): Promise<void> => {
        for (const name of path) await page.getByRole('menuitem', { name }).last().press('Enter');
        await page.getByRole('menu').first().waitFor({ state: 'detached' });
      };

      await runToEnd(page, SITES, node(page, /^web ×4 connected/));
      await page.getByRole('button', { name: '5 servers in 3 sites' }).waitFor();
      await page.getByText('60 ms round trip').waitFor();
      expect(await page.locator('.scene-site-link.is-busy').count()).toBe(2);
      expect(await clippedTexts(page)).toEqual([]);

      await node(page, /^Site europe/).press('Enter');
      await pick(/^Slow its links/, /^Add 100 ms/);
      await page.locator('.scene-round-trip', { hasText: '340 ms' }).waitFor();
      await node(page, /^Site west/).press('Enter');
      await pick(/^Lose this site/);
      await node(page, /^Site west, lost/).waitFor();
      expect(await page.locator('.scene-site-link.is-cut').count()).toBe(2);
      expect(await accessibilityViolations(page, '.ensemble-pane')).toEqual([]);
      await page.getByRole('button', { name: 'Start: Site lost west' }).press('Enter');
      await node(page, /^Site west$/).waitFor();

      await node(page, /^web ×4/).press('Enter');
      await pick(/^web3/, /^Kill/);
      await node(page, /^web ×4 1 down/).waitFor();
      await chooseAction(page, 's2', /^Network/, /^Break DNS/);
      await page.getByRole('button', { name: 'Restore: No DNS s2' }).waitFor({ state: 'attached' });
    },
  );

  test('a slow SNAP shows its progress beside initLimit', { tags: ['release'] }, async () => {
    const page = await open();
    await runToEnd(page, SNAP, page.locator('.countdown', { hasText: 'initLimit' }));
    await page.locator('.countdown.is-transfer', { hasText: 'receiving' }).waitFor();
    expect(await clippedTexts(page)).toEqual([]);
  });

  test(
    'long names stay readable, a wide tree becomes a list, and an observer stands out',
    { tags: ['release'] },
    async () => {
      const page = await open();
      await runToEnd(page, BROKERS, page.locator('.znode-tree[data-layout=list]').getByText(/^kafka-.*….*indeed$/));
      await page.getByRole('button', { name: '9 + 1 observer' }).waitFor();
      expect(await page.locator('.scene-server.is-observer').count()).toBe(1);
      expect(await clippedTexts(page)).toEqual([]);
    },
  );
});
