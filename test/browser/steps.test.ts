// Follows requests in Story, at the size of a laptop's window.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  latestResult,
  atEvent,
  dropText,
  eventOf,
  openPanel,
  runCommand,
  server,
  titled,
  workbench,
  storyRows,
} from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

const marked = (page: Page): Locator => storyRows(page).locator('[aria-current=step]');

/** Whether nothing covers or clips the middle of the element. */
const isInView = (element: Locator): Promise<boolean> =>
  element.evaluate((self) => {
    const { x, y, width, height } = self.getBoundingClientRect();
    return self.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

async function advance(page: Page, times: number, key = 'n'): Promise<void> {
  for (let i = 0; i < times; i++) {
    const before = await eventOf(page);
    await page.keyboard.press(key);
    await expect.poll(() => eventOf(page)).toBeGreaterThan(before);
  }
}

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test('a write that a fault caught is told along with the result', { tags: ['release'] }, async () => {
    const page = await open('#s=basics/one-write', LAPTOP);
    await page.locator('.story-hint').waitFor();
    await advance(page, 2);
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await page.getByText('You killed s3').first().waitFor();
    await runCommand(page, '10s');
    await latestResult(page).waitFor();
    await storyRows(page).getByText('It survived, because s2 had 1.3').waitFor();
  });

  test(
    'a demonstration opens paused, and the caption, the list, and the picture follow Next',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/live-ensemble', LAPTOP);
      await storyRows(page).getByRole('button', { name: 'A stale read' }).click();
      await page.locator('.story-about').getByText('hears from the leader 400 ms late').waitFor();
      await page.getByRole('button', { name: 'Next step' }).click();
      await marked(page).getByText('bob sends').waitFor();
      await advance(page, 6);
      await marked(page).getByText('That’s stale').waitFor();
      expect(await page.locator('.timeline-caption').textContent()).toBe('s3 leads.');
      await server(page, 's1').and(page.locator('.is-chosen')).waitFor();
      await openPanel(page, 'Logs');
      await page.locator('.log-zxid[data-chosen]', { hasText: '1.4' }).waitFor();
      await page.locator('.timeline-caption').getByText('That’s stale').waitFor();
      await openPanel(page, 'Znodes');
      await page.locator('.znode[data-related]', { hasText: 'flag' }).waitFor();
      await openPanel(page, 'Story');
      expect(await accessibilityViolations(page, '[data-pane=story]')).toEqual([]);
      const stale = await eventOf(page);
      await page.getByRole('textbox', { name: /alice/ }).focus();
      await advance(page, 5, 'Enter');
      const row = storyRows(page).getByRole('button', { name: /stale It missed bob’s write, 1\.4/ });
      await expect.poll(() => isInView(row)).toBe(true);
      await row.click();
      await atEvent(page, stale);
    },
  );

  test('the step’s znode scrolls into view, beside the request’s chart', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'basics/live-ensemble', LAPTOP);
    await page.getByRole('combobox', { name: 'Sender of the command' }).selectOption('bob');
    const prompt = page.getByRole('textbox', { name: /bob/ });
    await prompt.fill(`multi { ${['c', 'd', 'e', 'f', 'g', 'h'].map((name) => `create /${name}`).join('; ')} }`);
    await prompt.press('Enter');
    await prompt.fill('create /owner me');
    await prompt.press('Enter');
    await marked(page).getByText('created /owner').first().waitFor();
    await expect.poll(() => isInView(page.locator('.znode[data-related] b', { hasText: 'owner' }))).toBe(true);
    await storyRows(page)
      .getByRole('treeitem', { name: /REPLY created \/owner/ })
      .waitFor();
  });

  test('Next moves the messages that lead to a step, and rests with its own, while another press skips ahead', async () => {
    const page = await open('#s=basics/one-write', { viewport: LAPTOP.viewport });
    await page.locator('.story-hint').waitFor();
    const places = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      const look = (): void => {
        for (const { style } of document.querySelectorAll<HTMLElement>('.scene-travelers [data-type=REQUEST]')) {
          seen.add(style.translate);
        }
        requestAnimationFrame(look);
      };
      look();
      return seen;
    });

    const message = (name: string): Locator => page.locator('.scene').getByRole('button', { name });
    await page.keyboard.press('n');
    await message('set /flag green, alice → s1').getByText('set /flag green').waitFor();
    await page.keyboard.press('n');
    await atEvent(page, 520);
    await message('PROPOSAL 1.3, s3 → s2').getByText('PROPOSAL 1.3').waitFor();
    await server(page, 's3', '.*0 acks, 2 needed').waitFor();
    expect(await places.evaluate((seen) => seen.size)).toBeGreaterThan(1);
    for (let i = 0; i < 3; i++) await page.keyboard.press('n');
    await marked(page).getByText('so it confirms').waitFor();
    await page.locator('.scene-client', { hasText: 'ok (version 1)' }).waitFor();
    expect(await accessibilityViolations(page, '.scene')).toEqual([]);
    await page.keyboard.press('p');
    await message('COMMIT 1.3, s3 → s1').getByText('COMMIT 1.3').waitFor();
  });

  test('maximizing the ensemble enlarges it', { tags: ['release'] }, async () => {
    const page = await openAt(900, 'basics/live-ensemble', LAPTOP);
    const width = async (): Promise<number> => (await server(page, 's1').boundingBox())!.width;
    const before = await width();
    await page.getByRole('button', { name: 'Maximize Ensemble' }).click();
    await expect.poll(width).toBeGreaterThan(1.15 * before);
  });

  test('a scenario without a guide opens with its description', { tags: ['release'] }, async () => {
    const page = await openAt(100, 'services/barrier', LAPTOP);
    await expect.poll(() => isInView(page.locator('.story-about'))).toBe(true);
  });

  test('a card rounds its countdown as the caption does', { tags: ['release'] }, async () => {
    const page = await open('#s=basics/first-steps&e=1', LAPTOP);
    await dropText(page, 'name: Silent leader\nscript: [{ until: all serving }, { wait: 1s }, { isolate: s3 }]');
    await titled(page, 'Silent leader').waitFor();
    const sentence = page.locator('.timeline-caption', { hasText: 'will give up on s3 in' });

    // These moments cover one tenth of a second.
    for (const time of ['5.020', '5.051', '5.080']) {
      await runCommand(page, `${time}s`);
      await page.getByText(`${time}000 s`).waitFor();
      const left = /in ([\d.]+ s)/.exec((await sentence.textContent())!)![1];
      await expect.poll(() => page.locator('.countdown.is-for-server b', { hasText: left! }).count()).toBe(2);
    }
  });

  test(
    'a client’s timer stays on one line, within the room that the layout keeps for it',
    { tags: ['release'] },
    async () => {
      const page = await open('#s=basics/first-steps&e=1', LAPTOP);
      const script =
        '[{ until: all serving }, { until: alice is connected }, { partition: [[s3, alice]] }, { alice: create /a }]';
      await dropText(page, `name: Cut off\nclients: [{ name: alice, servers: s3, timeout: 30s }]\nscript: ${script}`);
      await titled(page, 'Cut off').waitFor();
      await runCommand(page, '5s');
      const timer = page.locator('.countdown.is-for-client', { hasText: /read timeout\s*1\d\.\d s/ });
      expect((await timer.boundingBox())?.height).toBeLessThanOrEqual(24);

      // Queued requests pass behind its words.
      const backgrounds = await timer
        .locator('> :is(span, b)')
        .evaluateAll((words) => words.map((each) => getComputedStyle(each).backgroundColor));
      expect(backgrounds).toEqual([expect.not.stringContaining('rgba'), expect.not.stringContaining('rgba')]);
    },
  );
});
