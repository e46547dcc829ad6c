// Building a small tree, and browsing, comparing, and editing a large one in the built page.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { eventOf, workbench } from './workbench.ts';

const KAFKA = '#s=services/kafka-tree';
const STATE = '/brokers/topics/users/partitions/2/state';

const press = (within: Page | Locator, name: string | RegExp): Promise<void> =>
  within.getByRole('button', { name, exact: true }).first().click();
const cardOf = (page: Page, path: string): Locator =>
  page.getByRole('group', { name: `Details of ${path}`, exact: true });

/** The texts of different znodes that overlap, and those that the pane cuts off. */
function findUnreadable(box: Element): string[] {
  const limit = box.getBoundingClientRect();
  const texts = [...box.querySelectorAll('.znode :is(b, code, small > span)')].map((text) => ({
    text,
    rect: text.getBoundingClientRect(),
  }));
  return texts.flatMap(({ text, rect }) => {
    const overlaps = (other: DOMRect): boolean =>
      Math.min(rect.right, other.right) > Math.max(rect.left, other.left) &&
      Math.min(rect.bottom, other.bottom) > Math.max(rect.top, other.top) + 1;
    const isCovered = texts.some(
      (other) => other.text.closest('.znode') !== text.closest('.znode') && overlaps(other.rect),
    );
    const isCut = rect.top < limit.top || rect.bottom > limit.bottom || text.scrollWidth > text.clientWidth;
    return isCovered || isCut ? [text.textContent] : [];
  });
}

suite('browser', findChromium(), (chromium) => {
  const { open } = workbench(chromium);

  test('pasted commands build a tree of eight leaves, which fits a laptop under a header of one line', async () => {
    const page = await open('#s=basics/live-ensemble', { viewport: { width: 1366, height: 650 } });
    const commands = ['/online', '-e /online/alice', '-e /online/bob', '/app', '/app/config v1', '/app/workers'];
    const workers = ['a', 'b'].map((data) => `-s -e /app/workers/w- ${data}`);
    await page.locator('.zk-input').fill([...commands, ...workers].map((each) => `create ${each}\n`).join(''));
    await page.keyboard.press('Enter');
    await page.getByText('created /app/workers/w-0000000001').first().waitFor();

    const pane = page.locator('[data-pane=znodes]');
    await pane.getByRole('treeitem', { name: /w-0000000001.*owned by alice/ }).waitFor();
    await expect.poll(() => pane.locator('.znode-box').evaluate(findUnreadable)).toEqual([]);
    expect((await pane.locator('.pane-head').boundingBox())!.height).toBeLessThan(40);

    await page.locator('.zk-input').fill('create /app/config/child');
    await page.keyboard.press('Enter');
    await pane
      .getByRole('treeitem', { name: /^config/, expanded: true })
      .getByText('v1')
      .waitFor();
  });

  test(
    'the count leads to a stale field, Set changes it, and Undo takes that back',
    { tags: ['release'] },
    async () => {
      const page = await open(KAFKA);
      await press(page, 'Maximize Znodes');
      await press(page, '2 differ');
      await press(page, '2 differ: 1/2');
      const card = cardOf(page, STATE);
      await card.getByText('stale on s1').waitFor();
      expect(await card.locator('[data-standing=stale] mark').allTextContents()).toEqual(['0', '3', '[1, 2, 3]']);

      const find = page.getByRole('searchbox', { name: 'Find a znode' });
      await find.fill('users');
      await press(card, 'Set');
      await card.locator('.zk-input:focus').waitFor();
      for (const part of ['[data-pane=znodes]', '[data-pane=inspect]']) {
        expect(await accessibilityViolations(page, part)).toEqual([]);
      }

      await page.keyboard.press('ArrowLeft');
      await page.keyboard.insertText(',"note":"<img src=x> 東京"');
      await page.keyboard.press('Enter');
      const note = card.getByText('"note": "<img src=x> 東京"').first();
      await note.waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();

      await page.keyboard.press('Control+z');
      await note.waitFor({ state: 'detached' });
      expect(await find.inputValue()).toBe('users');
      const event = await eventOf(page);
      await press(card.locator('[data-standing=stale]'), /^Written in/);
      await card.getByText('version 0').waitFor();
      expect(await eventOf(page)).toBeLessThan(event);
    },
  );

  test(
    'Find and the palette select a znode by keyboard, and Story keeps its place',
    { tags: ['release'] },
    async () => {
      const page = await open(KAFKA, { viewport: { width: 1366, height: 650 } });
      await page.getByRole('tree').waitFor();
      const story = page.locator('.story-list');
      await story.evaluate((box) => void (box.scrollTop = 20));

      await page.getByRole('searchbox', { name: 'Find a znode' }).fill('pay');
      for (const topic of ['payments', 'payouts']) {
        await page.keyboard.press('Enter');
        await cardOf(page, `/brokers/topics/${topic}`).waitFor();
      }

      await page.keyboard.press('Escape');

      await page.keyboard.press('Control+k');
      await page.getByRole('dialog').getByRole('combobox').pressSequentially('/refu');
      await page.locator('[role=menuitem][data-focused]', { hasText: '/brokers/topics/refunds' }).waitFor();
      await page.keyboard.press('Enter');
      await page.getByRole('treeitem', { name: /refunds/, selected: true }).waitFor();

      await press(page, 'Close the details');
      await story.waitFor();
      expect(await story.evaluate((box) => box.scrollTop)).toBe(20);
    },
  );

  test(
    'on a phone, the details are under the tree, where a child is added and deleted',
    { tags: ['release'] },
    async () => {
      const page = await open(KAFKA, { viewport: { width: 390, height: 844 } });
      await page.getByRole('tab', { name: 'Znodes' }).click();
      await page.getByRole('treeitem', { name: /^brokers/ }).click();
      await press(page, 'Add a child');
      await page.locator('.zk-input:focus').pressSequentially('seqid\n');
      await press(cardOf(page, '/brokers'), 'seqid');
      await press(cardOf(page, '/brokers/seqid'), 'Delete');
      await page.locator('.zk-input:focus').press('Enter');
      await page.getByText(/doesn’t exist on .*s3/).waitFor();
    },
  );
});
