// Opening and playing runs, and recovering from a failed link or worker.

import { expect, test } from 'vitest';
import { SHARED_LINK_TEXT } from '../../web/text/link.ts';
import { restartedNotice } from '../../web/text/notices.ts';
import { STARTING_TEXT } from '../../web/text/page.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import {
  atEvent,
  DEFAULT_RUN,
  dropText,
  delayRequests,
  openPanel,
  play,
  region,
  server,
  workbench,
  WORKER_SCRIPT,
  showConsole,
} from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open, openAt } = bench;

  test('a link without an event plays at once, and a leader is established', { tags: ['release'] }, async () => {
    const page = await open();
    await server(page, 's3', 'Leader, epoch 1').waitFor();
    await page.locator('.strip [data-span=leader]').waitFor();
    expect(new URL(page.url()).hash).toMatch(/^#k=\w+&v=1-[\d.]+&s=basics\/first-steps&seed=1$/);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.waitForFunction(() => /s=basics\/first-steps&seed=1&e=\d+/.test(location.hash));
  });

  test('the page shows a loading message until its script and worker are ready', { tags: ['release'] }, async () => {
    const page = await (await bench.browser.newContext()).newPage();
    const [script, worker] = [await delayRequests(page, '**/index-*.js'), await delayRequests(page, WORKER_SCRIPT)];
    await page.goto(bench.address + DEFAULT_RUN, { waitUntil: 'commit' });
    await page.getByText('Zablab is loading').waitFor();
    script();
    await page.getByText(STARTING_TEXT).waitFor();
    expect(await page.getByText('Zablab is loading').count()).toBe(0);
    worker();
    await server(page, 's1').waitFor();
    expect(await page.getByText(STARTING_TEXT).count()).toBe(0);
  });

  test('plays, pauses, steps forward and back, and scrubs', async () => {
    const page = await openAt(300);
    await play(page);
    await page.waitForFunction(() => Number(document.querySelector('.page')?.getAttribute('data-event')) > 320);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await play(page);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await page.getByRole('slider', { name: 'Event' }).fill('200');
    await atEvent(page, 200);
    await page.locator('.page').press('ArrowRight');
    await atEvent(page, 201);
    await page.locator('.page').press('ArrowLeft');
    await page.locator('.page').press('ArrowLeft');
    await atEvent(page, 199);
    await openPanel(page, 'Inspect');
    await page.getByRole('button', { name: 'Event 199', exact: true }).waitFor();
  });

  test('a znode created in the console appears in the tree', { tags: ['release'] }, async () => {
    const page = await openAt(726);
    await showConsole(page);
    const prompt = page.getByRole('textbox', { name: 'Command for alice' });
    await prompt.fill('creat /zoo lions');
    await prompt.press('Enter');
    await page.getByText('Did you mean create?').waitFor();
    await prompt.fill('create /zoo lions');
    await prompt.evaluate(async (input) => {
      const enter = (): boolean =>
        input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
      enter();
      await new Promise((resolve) => setTimeout(resolve));
      enter();
    });

    // The second Enter, in the empty prompt, is Next.
    await page
      .getByRole('button', { name: /^PROPOSAL 1.7/ })
      .first()
      .waitFor();

    await play(page);
    await page.getByText('created /zoo').first().waitFor();
    expect(await page.getByText('alice> create /zoo lions', { exact: true }).count()).toBe(1);
    await page.getByRole('treeitem', { name: /zoo.*lions/ }).waitFor();
  });

  test('acting in the past starts a branch and keeps the original run', { tags: ['release'] }, async () => {
    const page = await openAt(700);
    await page.getByRole('slider', { name: 'Event' }).fill('500');
    await atEvent(page, 500);
    await chooseAction(page, 's1', /^Kill/);
    const notice = page.locator('.notice', { hasText: 'starts after event 500' });
    const [noticeBox, stage] = [await notice.boundingBox(), await region(page, 'Ensemble').boundingBox()];
    expect(noticeBox!.y).toBeGreaterThan(stage!.y + stage!.height);
    await page.getByRole('button', { name: 'Branch kill s1' }).click();
    await page.getByRole('menuitem', { name: '1: main' }).click();
    await server(page, 's1', 'Follower').waitFor();
    expect(await notice.count()).toBe(0);
  });

  test('a damaged link says so and offers the default and the library', async () => {
    const page = await open('#s=basics/election-of-thr');
    await page.getByText('It names the scenario "basics/election-of-thr"').waitFor();
    for (const [fragment, reason] of [
      ['#s=basics/first-steps&e=12x', 'but got "12x"'],
      ['#garbage', "doesn't name a scenario"],
    ] as const) {
      await page.goto(bench.address + fragment);
      await page.getByText(reason).waitFor();
      await page.getByText(SHARED_LINK_TEXT.cannotOpen).waitFor();
    }

    await page.getByRole('button', { name: 'Choose a scenario' }).waitFor();
    await page.getByRole('button', { name: 'Open the default scenario' }).click();
    await server(page, 's1').waitFor();
    expect(await page.getByText(SHARED_LINK_TEXT.cannotOpen).count()).toBe(0);
  });

  test(
    'a handler that throws is shown as a bug with its seed and event, and the run before it stays',
    { tags: ['release'] },
    async () => {
      bench.expectError(/sabotage/);
      const page = await openAt(600, 'failures/stale-sync');

      // Otherwise the run that looks ahead would get the error.
      await page.getByRole('button', { name: /^Step 1: / }).waitFor();
      const [worker] = page.workers();

      // Makes one event throw. The trace hash calls Math.imul with the cause of each event. Only a cause from 601 to 1000
      // throws, so that queries about the past still work.
      await worker!.evaluate(() => {
        const { imul } = Math;
        let isFirst = true;
        Math.imul = (a, b) => {
          if (!isFirst || b !== 0xc2b2ae35 || a <= 600 || a > 1000) return imul(a, b);
          isFirst = false;
          throw new TypeError('sabotage');
        };
      });

      await page.locator('.page').press(']');
      await play(page);
      await page.getByText(/Zablab hit a bug at event \d+/).waitFor();
      await page.getByText(/seed 1\): TypeError: sabotage/).waitFor();
      await page.getByRole('slider', { name: 'Event' }).fill('100');
      await atEvent(page, 100);
    },
  );

  test('a panel resends its unanswered query to the next worker', { tags: ['release'] }, async () => {
    bench.expectError(/the end/);
    const page = await openAt(600);
    await openPanel(page, 'Inspect');
    const inspector = page.getByRole('tabpanel', { name: 'Inspect' });
    await inspector.getByRole('heading').first().waitFor();
    await page.workers()[0]!.evaluate(() => {
      setTimeout(() => {
        for (const end = performance.now() + 1500; performance.now() < end;);
        throw new Error('the end');
      });
    });

    await inspector.getByRole('button', { name: 's2', exact: true }).first().click();
    await page.getByText(restartedNotice('', 0).title).waitFor();
    await page.locator('.page[data-phase=ready]').waitFor();
    await inspector.getByRole('button', { name: 's2', exact: true }).first().click();
    await inspector.getByRole('heading', { name: 's2' }).waitFor();
  });

  test("a dropped file doesn't switch the panel if another run opens first", async () => {
    const page = await openAt(600);
    // Holds the worker's requests until a second run is being opened.
    await page.evaluate(() => {
      const held: unknown[][] = [];
      let opens = 0;
      Worker.prototype.postMessage = new Proxy(Reflect.get(Worker.prototype, 'postMessage'), {
        apply: (send, worker, args: unknown[]) => {
          held.push(args);
          if (JSON.stringify(args).includes('"type":"open"')) opens += 1;
          if (opens !== 1) for (const each of held.splice(0)) Reflect.apply(send, worker, each);
        },
      });
    });

    await dropText(page, 'name: Overtaken');
    await page.locator('.page[data-phase=opening]').waitFor();
    await page.evaluate(() => (location.hash = '#s=basics/watch&seed=1&e=10'));
    await atEvent(page, 10);
    expect(await page.getByRole('tab', { name: 'Story', selected: true }).count()).toBe(1);
  });

  test("a worker that fails to load is reported and isn't retried endlessly", { tags: ['release'] }, async () => {
    const page = await (await bench.browser.newContext()).newPage();
    let requested = 0;
    await page.route(WORKER_SCRIPT, (route) => {
      requested += 1;
      return route.abort();
    });

    const release = await delayRequests(page, '**/scenario-files-*.js');
    await page.goto(bench.address + DEFAULT_RUN);
    await page.getByText('Its worker failed because it couldn’t be loaded').waitFor();
    release();
    await page.locator('.page[data-phase=empty]').waitFor();
    expect(requested).toBeLessThan(4);
    await page.unroute(WORKER_SCRIPT);
    await page.getByRole('button', { name: 'Open the default scenario' }).click();
    await server(page, 's1').waitFor();
    expect(await page.locator('.notice').count()).toBe(0);
  });

  test(
    'a killed worker is replaced with a notice, and the page resumes where it was',
    { tags: ['release'] },
    async () => {
      const page = await bench.openWindow('#s=basics/first-steps&seed=1&e=600');
      await atEvent(page, 600);

      // A request from before the fake clock would be timed by the real one, so the page starts anew.
      await page.clock.install();
      await page.reload();
      await atEvent(page, 600);
      const [worker] = page.workers();
      await worker!.evaluate(() => self.close());
      await page.locator('.page').press('ArrowRight');

      // The browser does not report a closed worker. The page counts the seconds of silence, so every tick has to fire.
      const notice = page.getByText(restartedNotice('', 0).title);
      await expect.poll(() => page.clock.runFor(30_000).then(() => notice.isVisible())).toBe(true);
      await page.getByText('Starting the simulation…').waitFor({ state: 'hidden' });
      await page.locator('.page[data-event="600"]').waitFor();
      await page.locator('.page').press('ArrowRight');
      await page.locator('.page[data-event="601"]').waitFor();
    },
  );
});
