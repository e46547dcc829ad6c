// The Ensemble pane and an election's row, by mouse, touch, and keyboard.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import { dropText, eventOf, saveScreenshot, node, openPanel, play, showElection, workbench } from './workbench.ts';

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });
const messagesOf = (page: Page): Locator => page.getByRole('group', { name: 'Messages in flight' }).getByRole('button');
const seatsOf = (page: Page): Promise<string[]> =>
  page.locator('.scene-server').evaluateAll((cards) => cards.map((card) => `${card.id} ${card.getAttribute('style')}`));

async function pauseAndReload(page: Page): Promise<void> {
  const pause = page.getByRole('button', { name: 'Pause', exact: true });
  if (await pause.isVisible()) await pause.click();
  await page.waitForFunction(() =>
    location.hash.includes(`&e=${document.querySelector('.page')?.getAttribute('data-event')}&`),
  );

  const hash = await page.locator('.page').getAttribute('data-hash');
  await page.reload();
  await page.locator(`.page[data-hash="${hash}"]`).waitFor();
}

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test(
    'a newcomer starts five servers, makes a link lossy, and isolates the leader, and the link keeps it all',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await button(page, '3 servers').click();
      await page.getByRole('radio', { name: '5', exact: true }).click();
      await node(page, /^s5 /).waitFor();
      await page.keyboard.press('Escape');
      await button(page, /^Pause$/).click();

      // Skips the election, which takes many seconds to play.
      await page.getByRole('slider', { name: 'Event' }).fill('700');
      await node(page, /^s5 Leader/).waitFor();
      const seats = await seatsOf(page);
      const link = (await page.locator('[data-link="1-4"]').boundingBox())!;
      await page.mouse.click(link.x + link.width * 0.3, link.y + link.height / 2);
      const loss = page.getByRole('textbox', { name: 'Loss, s2 ↔ s5' });
      await loss.fill('lots');
      await loss.press('Enter');
      await page.getByRole('alert').getByText('such as 30%').waitFor();
      await loss.fill('30');
      await loss.press('Enter');
      await button(page, 'Repair: Lossy s2 ↔ s5, 30% loss').waitFor({ state: 'attached' });
      await page.keyboard.press('Escape');
      await play(page);
      await page.locator('.scene-sign[aria-label*=lost]').first().waitFor();
      await chooseAction(page, 's5', /^Isolate/);
      await page
        .locator('.scene')
        .getByText(/No quorum 1 of 5/)
        .waitFor();

      expect(await seatsOf(page)).not.toEqual(seats);
      await pauseAndReload(page);
      await button(page, 'Heal: Isolate s5').click();
      await button(page, /^Heal: Isolate/).waitFor({ state: 'detached' });
      await expect.poll(() => seatsOf(page)).toEqual(seats);
      await button(page, 'Clear all').click();
      await button(page, 'Clear all').waitFor({ state: 'detached' });
    },
  );

  test('the keyboard reaches an idle link, cuts one direction, and undoes it', async () => {
    const page = await openAt(650);
    await node(page, /^s1 /).press('Enter');
    await page.getByRole('menuitem', { name: /^Network/ }).press('ArrowRight');
    await page.getByRole('menuitem', { name: /^Link to s2/ }).press('Enter');
    await page.getByRole('switch', { name: 'Same both ways' }).press('Space');
    await page.getByRole('switch', { name: 'Cut, s2 → s1' }).press('Space');
    await page.getByText('cut: s2 > s1').waitFor();
    expect(await accessibilityViolations(page, '.settings')).toEqual([]);
    await page.keyboard.press('Escape');
    await button(page, 'Heal: Cut s2 → s1').waitFor();
    expect(await accessibilityViolations(page, '[data-pane=ensemble]')).toEqual([]);
    await page.keyboard.press('Control+z');
    await button(page, 'Heal: Cut s2 → s1').waitFor({ state: 'detached' });
  });

  test(
    'the Network popover changes all links, and chaos injects faults that a reload replays',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await page.getByRole('button', { name: 'Network', exact: true }).click();
      await page.getByRole('radio', { name: 'Cross-region' }).click();
      await button(page, 's1 → s2: 0.1%').waitFor();
      await button(page, 's1 → s2: 0.1%').click({ modifiers: ['Alt'] });
      await button(page, 's1 → s2: cut').waitFor();
      expect(await accessibilityViolations(page, '.settings')).toEqual([]);
      for (const kind of ['Crashes', 'Partitions', 'Lossy links']) {
        await page.getByRole('checkbox', { name: kind }).uncheck();
      }

      await page.keyboard.press('Escape');
      await button(page, 'Restore: All links 0.1% loss, 30–80 ms').click();
      await page.locator('.ensemble-chaos').click();
      await node(page, /^s\d Off/).waitFor();
      await pauseAndReload(page);
    },
  );

  test('a message can be delayed, held, released, and dropped, also by keyboard', { tags: ['release'] }, async () => {
    const page = await openAt(420, 'basics/election-of-five');
    const first = messagesOf(page).first();
    await first.press('Enter');
    await page.getByRole('menuitem', { name: /^Delay/ }).click();
    await page.getByRole('menuitem', { name: 'Arrive in 1 s' }).click();
    await page.getByRole('menu').first().waitFor({ state: 'detached' });
    await expect.poll(() => eventOf(page)).toBe(421);
    await first.press('Enter');
    await page.getByText(/Arrives in 1000 ms/).waitFor();
    await page.getByRole('menuitem', { name: /^Hold/ }).click();
    await button(page, /^Release: Held NOTIFICATION/).waitFor();
    await saveScreenshot(page, 'stage-held-message');
    await first.press('r');
    await button(page, /^Release: Held/).waitFor({ state: 'detached' });
    const key = await first.getAttribute('data-message');
    await first.press('Enter');
    await page.getByRole('menu', { name: /^NOTIFICATION for s\d \(0, 0\.0\)/ }).waitFor();
    await page.keyboard.press('d');
    await page.locator(`[data-message="${key}"]`).waitFor({ state: 'detached' });
    await pauseAndReload(page);
  });

  test('Inspect names the field that decided, and agrees with the stage', { tags: ['release'] }, async () => {
    const page = await openAt(200, 'basics/election-of-five');
    await page.keyboard.press('n');
    await expect.poll(() => eventOf(page)).toBeGreaterThan(200);
    await showElection(page);
    const title = await page.getByRole('heading', { name: /(switches|keeps) its vote/ }).textContent();
    const [, voter, candidate] = /^(s\d) .* (s\d)$/.exec(title!)!;
    await node(page, new RegExp(`^${voter} Looking, .*votes for ${candidate}`)).waitFor();
    await page.getByRole('rowheader', { name: 'Server ID decides' }).waitFor();
    await page.getByRole('table', { name: 'Votes each server has seen' }).waitFor();
    expect(await accessibilityViolations(page, '.election')).toEqual([]);
    await openPanel(page, 'Story');
    await button(page, 'Skip to the result').click();
    await node(page, /^s5 Leader/).waitFor();
  });

  test('nodes selected by a box or with Shift are partitioned together', { tags: ['release'] }, async () => {
    const page = await openAt(650);
    const s2 = (await node(page, /^s2 /).boundingBox())!;
    await page.mouse.move(s2.x + s2.width + 3, s2.y + s2.height + 3);
    await page.mouse.down();
    await page.mouse.move(s2.x, s2.y, { steps: 3 });
    await page.mouse.up();
    const bar = page.getByRole('group', { name: 'Selected' });
    await node(page, /^bob /).click({ modifiers: ['Shift'] });
    await bar.getByText('s2, bob').waitFor();
    await node(page, /^bob /).press('Shift+Enter');
    await bar.getByText('s2', { exact: true }).waitFor();
    await bar.getByRole('button', { name: 'Partition from the rest' }).click();
    await page.locator('.scene').getByText('Quorum 2 of 3').waitFor();
    await chooseAction(page, 'alice', /^More faults/, /^Move/, /^s3/);
    await page.getByText(/^Done: move/).waitFor({ state: 'attached' });
  });

  test('a crowd of messages is stacked, and a click on one pauses and opens it', { tags: ['release'] }, async () => {
    const page = await openAt(5);
    await dropText(page, CROWD);
    await node(page, /^s5 /).waitFor();
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.keyboard.press('.');
    await page.getByRole('dialog').locator('input').first().fill('/n0 exists on leader');
    await page.keyboard.press('Enter');
    await page.locator('.scene-message.is-stack').nth(3).waitFor();
    await page.keyboard.press('Escape');
    for (let slower = 0; slower < 7; slower++) await page.keyboard.press('[');
    await play(page);
    expect(await messagesOf(page).count()).toBeLessThanOrEqual(60);
    await messagesOf(page).last().dispatchEvent('click');
    await page.getByRole('menu', { name: / → / }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  });

  test(
    'on a phone, menus are titled panels that give access to messages, disks, and clocks',
    { tags: ['release'] },
    async () => {
      const page = await openAt(420, 'basics/election-of-five', {
        viewport: { width: 390, height: 844 },
        hasTouch: true,
        isMobile: true,
      });

      await page.locator('.scene-message:not(.is-dot)').last().tap();
      await page.getByRole('menuitem', { name: /^Deliver now/ }).tap();
      await expect.poll(() => eventOf(page)).toBe(421);
      await node(page, /^s4 /).tap();
      await page.getByRole('heading', { name: 's4, looking' }).waitFor();
      await page.getByRole('menuitem', { name: /^Disk/ }).tap();
      await page.getByRole('menuitem', { name: /^Full disk/ }).tap();
      await node(page, /^s4 .*Disk s4, full/).waitFor();
      await chooseAction(page, 's4', /^Clock/, /^Fast clock/);
      await button(page, 'Fix: Clock s4, 1000% speed').tap();
      await node(page, /^s4 (?!.*Clock)/).waitFor();
    },
  );
});

/** A hundred simultaneous writes over a slow network. */
const CROWD = [
  'name: Crowd',
  'ensemble: { servers: 5 }',
  'network: { latency: 20ms }',
  'clients: [alice]',
  'script:',
  '  - until: all serving',
  '  - until: alice is connected',
  '  - network: { latency: 400ms }',
  ...Array.from({ length: 100 }, (_, i) => `  - alice: create /n${i} x\n    async: true`),
  '',
].join('\n');
