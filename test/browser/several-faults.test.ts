// Several faults at once, and two faults compared, on a laptop and a phone.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { scenarioText } from '../web/moment.ts';
import { findChromium } from './chromium.ts';
import { listCut } from './collisions.ts';
import { dropText, openPanel, region, runCommand, server, workbench } from './workbench.ts';

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 720 };

async function actAt(page: Page, second: number, ...lines: readonly string[]): Promise<void> {
  await runCommand(page, `${second}s`);
  await page.locator('.timeline-time', { hasText: new RegExp(`^${second}\\.`) }).waitFor();
  for (const line of lines) await runCommand(page, line);
}

/** How much of an element's text lies inside its box. */
function measureShownText(element: Element): 'whole' | 'absent' | 'cut' {
  const range = document.createRange();
  range.selectNodeContents(element);
  const [text, box] = [range.getBoundingClientRect(), element.getBoundingClientRect()];

  if (box.width === 0 || text.top >= box.bottom) return 'absent';
  return text.right <= box.right + 0.5 && text.bottom <= box.bottom ? 'whole' : 'cut';
}

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);
  const openLive = (): Promise<Page> =>
    openAt(700, 'basics/live-ensemble', { viewport: LAPTOP, reducedMotion: 'reduce' });

  test(
    'four faults cut no chip, value, or result, and the menu repairs those that have no chip',
    { tags: ['release'] },
    async () => {
      const page = await openLive();
      await dropText(page, scenarioText('basics/live-ensemble').replace('servers: 3', 'servers: 7'));
      await server(page, 's7').waitFor();
      await actAt(page, 10, 'partition: [[s1, s3, s7]]');
      await actAt(page, 26, 'kill: s2');
      await actAt(page, 29, 'link: { from: s4, to: s5, loss: 30% }', 'pause: s3');
      await actAt(page, 40);
      await page.locator('.strip').getByText('4 faults').waitFor();
      await region(page, 'Znodes')
        .getByText(/still have “/)
        .first()
        .waitFor();

      expect(await listCut(page, '.fault-chips, .result-row > span, .znode small > span')).toEqual([]);

      await page.setViewportSize(PHONE);
      await page.getByRole('button', { name: /^Heal: Partition/ }).waitFor();
      await expect.poll(() => listCut(page, '.fault-chips')).toEqual([]);
      await page.getByRole('button', { name: /^\+\d more$/ }).click();
      await page.getByRole('menuitem', { name: 'Resume: Paused s3' }).click();
      await server(page, 's3', 'Looking').waitFor();
    },
  );

  test('the quorum note is whole or absent, however little room the chips leave', { tags: ['release'] }, async () => {
    const page = await openLive();
    await actAt(page, 3, 'kill: s1');
    await server(page, 's1', 'Down').waitFor();

    const seen = new Set<string>();
    for (let width = 640; width >= 340; width -= 30) {
      await page.locator('.ensemble-foot').evaluate((foot, pixels) => (foot.style.width = `${pixels}px`), width);
      seen.add(await page.locator('.ensemble-quorum').evaluate(measureShownText));
    }

    expect([...seen]).toEqual(['whole', 'absent']);
  });

  test('beside the editor, no offer is cut, and Process promises only what it has', { tags: ['release'] }, async () => {
    const page = await openLive();
    await dropText(page, scenarioText('basics/live-group').replace('servers: 3', 'servers: 5'));
    await server(page, 's5', 'Leader').waitFor();
    await page.getByRole('button', { name: 'Edit scenario' }).click();
    await page.locator('.cm-content').waitFor();
    await page.getByRole('button', { name: 'Split the network' }).waitFor();
    await expect.poll(() => listCut(page, '.fault-chips')).toEqual([]);

    await server(page, 's1').click();
    expect(await page.getByRole('menuitem', { name: /^Process/ }).textContent()).toMatch(/restart, stop$/);
  });

  test('spare clients are listed once they start', { tags: ['release'] }, async () => {
    const page = await openLive();
    await openPanel(page, 'Inspect');
    await page.keyboard.press('w');
    const count = (name: string): Promise<number> =>
      page.locator('.line-names, .inspect-chooser').getByRole('button', { name }).count();
    await expect.poll(() => count('bob')).toBe(2);
    expect(await count('carol')).toBe(0);

    await runCommand(page, 'start: carol');
    await expect.poll(() => count('carol')).toBe(2);
  });

  test(
    'a kill and an isolation are compared by their outages, and a link copies the kill',
    { tags: ['release'] },
    async () => {
      const page = await openLive();
      await actAt(page, 8, 'kill: s3');
      await actAt(page, 12);
      await actAt(page, 6, 'partition: [[s3]]');
      await actAt(page, 25);
      await page.getByRole('button', { name: 'Branch isolate s3' }).click();
      await page.getByRole('menuitem', { name: 'Compare runs' }).click();
      const firstRow = page.locator('.compare-differences tbody tr').first();
      await firstRow.filter({ hasText: /^Result.*for [\d.]+ s.*for \d+ ms/ }).waitFor();

      await page.getByRole('button', { name: 'Give both the same later actions' }).click();
      await page.getByText(/with the same later actions \(kill s3\)/).waitFor();
    },
  );
});
