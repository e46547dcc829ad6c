// Retakes the pictures in the manual's guides, with `npm run picture`.

import type { Page } from 'playwright-core';
import { test } from 'vitest';
import { blocksOf } from '../manual/blocks.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { dropText, runCommand, titled, workbench } from './workbench.ts';

const exampleOf = (page: string): string => blocksOf(`docs/${page}.md`).find(({ file }) => file !== null)!.code;

/**
 * Each picture's name, its address, the steps that lead from there to what it shows, and its element if that isn't the
 * whole window.
 */
const IMAGES: [string, string, (page: Page) => Promise<unknown>, string?][] = [
  [
    'home',
    '#',
    async (page) => {
      // The usual height would cut through a row of buttons.
      await page.setViewportSize({ width: 1366, height: 720 });
      await page.getByRole('button', { name: 'Kill the leader' }).click();
      await page.getByRole('heading', { name: /They still remember/ }).waitFor();

      // The new leader then sends s1 its copy, which must have landed.
      await page.locator('.front-flying').waitFor();
      await page.locator('.front-flying').waitFor({ state: 'detached' });
    },
  ],
  [
    'tutorial',
    '#s=basics/first-steps',
    async (page) => {
      await dropText(page, exampleOf('tutorial'));
      await titled(page, 'A leader without a quorum').waitFor();
      await runCommand(page, '5s');
    },
  ],
  [
    'script',
    '#s=basics/first-steps',
    async (page) => {
      await dropText(page, exampleOf('tutorial'));
      await titled(page, 'A leader without a quorum').waitFor();
      await page.getByRole('button', { name: 'Edit scenario' }).click();
      await runCommand(page, '5s');
    },
  ],
  [
    'workbench-steps',
    '#s=basics/stale-read',
    async (page) => {
      await page.getByText('Press Next').waitFor();
      for (let i = 0; i < 7; i++) await page.keyboard.press('n');
      await page.locator('[aria-current=step]', { hasText: 'stale' }).waitFor();
    },
  ],
  [
    'workbench-znodes',
    '#s=services/kafka-tree',
    async (page) => {
      for (const name of ['Maximize Znodes', '2 differ', '2 differ: 1/2']) {
        await page.getByRole('button', { name, exact: true }).click();
      }
      await page.getByText('stale on s1').waitFor();
      await page.getByRole('button', { name: 'Set', exact: true }).click();
    },
  ],
  [
    'what-if',
    '#what-if',
    async (page) => {
      await dropText(page, exampleOf('experiments'));
      await page.getByText(/Invariants held in all 40/).waitFor();
    },
  ],
  ['outages', '#what-if', (page) => page.locator('.outage-cures').waitFor()],
  [
    'application',
    '#s=basics/first-steps',
    async (page) => {
      await page.locator('.run-title').click();
      await page.getByRole('menuitem', { name: /New application/ }).click();
      await page.getByRole('button', { name: 'Delay a write' }).click();
      await runCommand(page, '10s');
      await page.locator('.try-bar .ui-switch').click();
      await page.locator('.cm-failed').waitFor();
    },
  ],
  [
    'counterexample',
    '#hunt',
    async (page) => {
      await page.getByRole('button', { name: 'Start the hunt' }).click();
      const found = page.getByRole('listitem', { name: /^Counterexample/ });
      await found.locator('.bug-picture').first().waitFor();
      await found.scrollIntoViewIfNeeded();
    },
  ],
  [
    'services',
    '#lessons=cluster-management',
    async (page) => {
      const demo = page.frameLocator('.course-opening iframe');
      await demo.getByRole('button', { name: 'Kill a worker' }).click();
      await demo.getByRole('button', { name: /^Restart/ }).waitFor();
      await page.waitForTimeout(2000);
      await demo.getByRole('button', { name: 'Pause' }).click();
    },
    '.course-opening',
  ],
  ['learn', '#learn', (page) => page.getByRole('link', { name: 'Start lesson 1' }).waitFor()],
  [
    'raft',
    '#raft=2',
    async (page) => {
      await page.getByRole('button', { name: /^In ZooKeeper/ }).click();
      await page.getByText('Both outcomes are correct.').waitFor();
    },
  ],
  [
    'lecture',
    '#s=failures/leader-crash',
    async (page) => {
      await titled(page, 'Leader crash').waitFor();
      await page.keyboard.press('f');
      for (let i = 0; i < 12; i++) await page.keyboard.press('ArrowRight', { delay: 500 });
    },
  ],
  [
    'lab',
    '#labs=vote',
    async (page) => {
      // The README shows this picture about 830 pixels wide, and its text must stay legible there.
      await page.setViewportSize({ width: 1100, height: 686 });
      await page.getByRole('button', { name: 'Grade' }).click();
      await page.getByText('0 of 100 points').first().waitFor();
      await page.getByRole('region', { name: 'Results' }).getByRole('figure').waitFor();
    },
  ],
  [
    'lesson',
    '#learn',
    async (page) => {
      await dropText(page, exampleOf('lessons'));
      await page.getByText('What will the other two do?').first().waitFor();
    },
  ],
  [
    'log-analyzer',
    '#incident',
    async (page) => {
      await page.getByRole('button', { name: 'Try an example' }).click();
      await page.getByText('What to do').waitFor();
    },
  ],
];

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test.for(IMAGES)('the picture %s is retaken', { timeout: 300_000 }, async ([name, address, prepare, selector]) => {
    const page = await bench.openWindow(address, { viewport: { width: 1366, height: 650 } });
    page.setDefaultTimeout(120_000);
    await prepare(page);
    await page.waitForTimeout(2000);
    const subject = selector === undefined ? page : page.locator(selector);
    await subject.screenshot({ path: `docs/images/${name}.png`, animations: 'disabled' });
  });
});
