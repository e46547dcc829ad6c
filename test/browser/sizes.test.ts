// The workbench on small screens, and with many servers.

import { expect, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  atEvent,
  dropText,
  openPanel,
  runCommand,
  saveScreenshot,
  server,
  showLanes,
  titled,
  workbench,
  showElection,
} from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

suite('browser', findChromium(), (chromium) => {
  const { openAt } = workbench(chromium);

  test('a low window shows every log and lane, and two side tabs', { tags: ['release'] }, async () => {
    const page = await openAt(1500, 'basics/live-ensemble', { ...LAPTOP, viewport: { width: 1280, height: 585 } });
    await showLanes(page);
    await page.locator('.log-who').nth(2).waitFor();
    const [pane, row] = await Promise.all(
      ['[data-pane=logs]', '.log-who'].map((each) => page.locator(each).last().boundingBox()),
    );
    expect(row!.y + row!.height).toBeLessThan(pane!.y + pane!.height);
    await expect
      .poll(() => page.locator('.lanes-name').allTextContents())
      .toEqual(['Faults', 'Clients', 's1', 's2', 's3']);

    await showElection(page);
    expect(await page.locator('.pane-side').getByRole('tab').allTextContents()).toEqual(['Story', 'Inspect']);
    await page.getByRole('button', { name: '3 servers' }).click();
    await page.getByRole('dialog', { name: 'Ensemble' }).waitFor();
    expect(await accessibilityViolations(page, null, ['region', 'aria-valid-attr-value'])).toEqual([]);
  });

  test('a phone shows one pane at a time, with no control under 24 px', async () => {
    const page = await openAt(1500, 'basics/live-ensemble', {
      ...LAPTOP,
      viewport: { width: 390, height: 664 },
      hasTouch: true,
    });
    for (const name of ['Ensemble', 'Logs', 'Znodes', 'Story']) {
      await openPanel(page, name);
      await page.locator(`[data-pane=${name.toLowerCase()}] :is(button, input)`).nth(2).waitFor();
      expect(await page.locator('[data-pane]:not([data-pane=timeline])').count()).toBe(1);
      const small = await page
        .locator('button:visible, a:visible')
        .evaluateAll((all) =>
          all
            .filter((each) => Math.min(each.getBoundingClientRect().width, each.getBoundingClientRect().height) < 23.9)
            .map((each) => each.outerHTML),
        );

      expect(small).toEqual([]);
    }
    const play = await page.getByRole('button', { name: 'Play', exact: true }).boundingBox();
    expect(play!.height, 'a larger control keeps its size').toBeGreaterThan(30);
  });

  test(
    'a new size says so if the scenario has an error without its actions, and Revert brings them back',
    { tags: ['release'] },
    async () => {
      const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
      await dropText(
        page,
        'name: Mine\nclients: [alice]\nexpect: [/b = 2 on all]\nclicks: [{ at: 2s, alice: create /b 2 }]\n',
      );

      await titled(page, 'Mine').waitFor();
      await runCommand(page, '5 servers');
      await page.getByText('What’s left of the scenario has an error').waitFor();

      await page.getByRole('button', { name: 'Revert' }).click();
      await page.locator('.cm-content').getByText('create /b 2').waitFor();
    },
  );

  test('a second click in the size menu builds on a size that is still opening', async () => {
    const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
    // The first size never opens.
    await page.evaluate(() => {
      const send = Reflect.get(Worker.prototype, 'postMessage') as (this: Worker, message: unknown) => void;
      Worker.prototype.postMessage = function (message: { type: string }): void {
        if (message.type !== 'open') return send.call(this, message);
        Worker.prototype.postMessage = send;
      };
    });

    await page.getByRole('button', { name: '3 servers' }).click();
    await page.getByRole('radio', { name: '5', exact: true }).click();
    await page.getByText('Starting 5 servers…').waitFor();
    await page.getByRole('button', { name: 'More observers' }).click();
    await server(page, 's6', 'Observer').waitFor();
    expect(await server(page, 's5', 'Observer').count()).toBe(0);
    await page.getByText(/^Starting \d servers…/).waitFor({ state: 'detached' });
  });

  test(
    'a large ensemble is drawn while it starts, and can be paused, undone, and redone',
    { tags: ['release'] },
    async () => {
      const page = await openAt(1500, 'basics/live-ensemble', LAPTOP);
      // The worker gets its second request to catch up only at `release`.
      await page.evaluate(() => {
        const send = Reflect.get(Worker.prototype, 'postMessage') as (this: Worker, message: unknown) => void;
        let allowed = 1;
        Worker.prototype.postMessage = function (message: { to?: object }): void {
          if (message.to === undefined || !('catchUp' in message.to) || allowed-- > 0) return send.call(this, message);
          const release = (): void => {
            Worker.prototype.postMessage = send;
            send.call(this, message);
          };
          document.body.dataset['held'] = '';
          addEventListener('release', release, { once: true });
        };
      });

      await page.getByRole('button', { name: '3 servers' }).click();
      await page.getByRole('radio', { name: '31', exact: true }).click();
      await page.locator('body[data-held]').waitFor();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.locator('.grouped-headway', { hasText: /^s31 has \d+ of 31 votes/ }).waitFor();
      await page.getByRole('progressbar', { name: 'Starting the ensemble' }).waitFor();
      await page.getByText('Click a server to break it.').waitFor();
      await page.getByRole('button', { name: 'Pause', exact: true }).click();
      await page.evaluate(() => dispatchEvent(new Event('release')));
      await atEvent(page, 10_000);
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
      await page.keyboard.press('Control+z');
      await atEvent(page, 1500);
      await page.keyboard.press('Control+Shift+z');
      await atEvent(page, 10_000);
      await page.getByRole('progressbar').waitFor({ state: 'detached' });
      await page.getByText('switches its vote to s31').first().waitFor();

      // Each of these steps is several requests away.
      for (const step of [/s31 wins the election with a quorum/, /s31 proposes epoch 1/]) {
        await page.keyboard.press('n');
        await page.getByText(step).first().waitFor();
      }
    },
  );

  test(
    'many servers are grouped by side and role, and a long jump reaches its time unless it is stopped',
    { tags: ['release'] },
    async () => {
      const page = await openAt(0, undefined, LAPTOP);
      const script = '[until: all serving, partition: [[leader, s6, s7]]]';
      await dropText(
        page,
        `name: Many\nensemble: { servers: 5, observers: 46, tickTime: 200ms }\nscript: ${script}\nuntil: 1h`,
      );

      await titled(page, 'Many').waitFor();
      await runCommand(page, '12s', /^Jump to 12/);
      await page
        .locator('.timeline-clock')
        .getByText(/^12\.0+ s/)
        .waitFor();

      expect(Number(await page.locator('.page').getAttribute('data-event'))).toBeGreaterThan(20_000);
      expect((await page.locator('.grouped-side > p').allTextContents()).toSorted()).toEqual([
        'No quorum: 1 of 5',
        'Quorum: 4 of 5',
      ]);

      expect(await page.locator('.has-quorum .grouped-title').allTextContents()).toEqual([
        'Leader epoch 2',
        'Follower × 3 epoch 2',
        'Observer × 44 epoch 2',
      ]);

      expect(await accessibilityViolations(page)).toEqual([]);
      await saveScreenshot(page, 'many-servers');
      await runCommand(page, '3000s', /^Jump to/);
      await page.getByRole('button', { name: 'Stop', exact: true }).click();
      await page.getByRole('progressbar').waitFor({ state: 'detached' });
      await server(page, 's51').click();
      await page.getByRole('menuitem', { name: /^Kill/ }).first().waitFor();
    },
  );
});
