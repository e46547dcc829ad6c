// The workbench under traffic: faults that play out, the result card, and requests by mouse.
// test/web/playback.slow.test.ts checks the pacing itself.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { activeBranch, eventCount } from '../../web/worker/session.ts';
import { suite } from '../support/suites.ts';
import { click, openAtFault, playTo } from '../web/menu-faults.ts';
import { scenarioText } from '../web/moment.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import {
  openCard,
  chooseCardAction,
  atEvent,
  confirmedWrites,
  cursorOf,
  eventOf,
  glimpse,
  node,
  play,
  region,
  runCommand,
  server,
  showLanes,
  workbench,
  showEvents,
  storyRows,
  currentSentence,
} from './workbench.ts';

const LIVE = '#s=basics/live-ensemble';
const WIDE = { viewport: { width: 1440, height: 900 } };
/**
 * The event at 2.23 s, just before a write is sent. A fault during playback lands at a time that depends on the
 * machine, and so does its card: s1 can win the election if a write is in flight, and there's no outage if the failover
 * fits between two writes.
 */
const BEFORE_A_WRITE = 740;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
const caption = (page: Page, text: string | RegExp): Locator => currentSentence(page).getByText(text);

/** Counts the rows that the top edge of the event list cuts through. */
const cutRows = (page: Page): Promise<number> =>
  page.locator('.events-scroller').evaluate((list) => {
    const edge = list.getBoundingClientRect().top;
    return [...list.querySelectorAll('li')]
      .map((row) => row.getBoundingClientRect())
      .filter(({ top, bottom }) => top < edge - 2 && bottom > edge + 2).length;
  });

suite('browser', findChromium(), (chromium) => {
  const { open, openAt } = workbench(chromium);

  test(
    'isolating the leader drains a timeout, elects a leader in steps, and ends with a card',
    { tags: ['release'] },
    async () => {
      const page = await openAt(BEFORE_A_WRITE, 'basics/live-ensemble', WIDE);
      await expect.poll(() => confirmedWrites(page)).toBeGreaterThan(4);
      const tabs = (): Promise<string[]> => page.locator('.pane-side').getByRole('tab').allTextContents();
      const before = await tabs();
      await button(page, 'Isolate the leader').click();
      await page.locator('[aria-current=step]').getByText('You isolated s3').waitFor();
      await caption(page, /s3 has lost its quorum\. The run is paused/).waitFor();
      await play(page);
      await caption(page, /^Writes are stuck\. s1 and s2 will give up on s3 in/).waitFor();
      await expect.poll(() => page.locator('.countdown', { hasText: 'syncLimit' }).count()).toBe(3);
      await glimpse(page, 'main', 'Slow motion, step 2 of 6');
      expect(await tabs()).toEqual(before);
      const card = await openCard(page);
      expect(await card.getByRole('heading').textContent()).toMatch(
        /^You isolated s3\. No write was possible for [\d.]+ s\. s2 took over\. No confirmed write was lost\.$/,
      );

      await card.getByRole('button', { name: 'Why?' }).click();
      await storyRows(page).getByText('is now the leader of epoch 2').waitFor();

      await button(page, 'Pause').click();
      await showEvents(page);
      await card.waitFor({ state: 'detached' });
      await expect.poll(() => cutRows(page)).toBe(0);
      await button(page, 'Show the events in this row').last().click();
      await page.locator('.event-members').getByText(/→ ok/).first().waitFor();
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.waitForFunction(() => /&e=\d+/.test(location.hash));
      const linked = await open(new URL(page.url()).hash, { viewport: { width: 390, height: 844 } });

      // On a phone, the result arrives as one row, and leaves the picture in view.
      await linked.locator('.result-row').waitFor();
      expect(await region(linked, 'Result').count()).toBe(0);
      await linked.locator('.result-row').click();
      await region(linked, 'Result').waitFor();
      expect(await cursorOf(linked)).toEqual(await cursorOf(page));
      await linked.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
      await expect.poll(() => accessibilityViolations(linked)).toEqual([]);
      await runCommand(linked, 'maximize metrics');
      await region(linked, 'Result').waitFor({ state: 'detached' });

      await page.locator('.result-row').click();
      await chooseCardAction(page, 'Undo');
      await server(page, 's3', 'Leader').waitFor();
      await card.waitFor({ state: 'detached' });
    },
  );

  test(
    'Why? clears the faults that made no difference, and opens a replay in Compare',
    { tags: ['release'] },
    async () => {
      const lines = [{ clock: { server: 's1', speed: '110%' } }, { kill: 's1' }, { kill: 's2' }];
      const session = openAtFault();
      for (const line of lines) {
        click(session, [line]);
        playTo(session, session.time + 1e6);
      }

      playTo(session, 30e6);
      const clicks = clicksOf(activeBranch(session));
      const view = { event: eventCount(session), hash: null, marks: [], lesson: null, engine: VERSION };
      const link = await writeFragment({
        scenario: { text: scenarioText('basics/live-ensemble') },
        choices: {},
        clicks,
        ...view,
      });

      const page = await open(link, { viewport: { width: 1366, height: 650 } });
      await button(page, 'Why?').click();
      await page.getByText('2 of the 3 faults were enough').waitFor();
      await button(page, /^Also without “kill s2”/).click();
      await page.getByRole('heading', { name: 'These runs differ in several actions' }).waitFor();
      await page
        .locator('.compare')
        .getByText(/^s1 was killed\.$/)
        .first()
        .waitFor();
    },
  );

  test("on a laptop, the card's buttons are in sight, and carry the run onward", { tags: ['release'] }, async () => {
    const page = await openAt(BEFORE_A_WRITE, 'basics/live-ensemble', { viewport: { width: 1366, height: 650 } });
    await button(page, 'Kill the leader').click();
    await server(page, 's3', 'Down').waitFor();
    await runCommand(page, '60s');
    await openCard(page);
    await button(page, 'Try another tickTime').waitFor();
    const hidden = await page.locator('.result-actions button').evaluateAll((all) =>
      all.flatMap((each) => {
        const { x, bottom, width } = each.getBoundingClientRect();
        return each.contains(document.elementFromPoint(x + width / 2, bottom - 2)) ? [] : each.textContent;
      }),
    );

    expect(hidden).toEqual([]);
    await button(page, 'Why?').click();
    await storyRows(page).getByText('first answer').waitFor();
    await storyRows(page)
      .getByRole('treeitem', { name: /^Discovery/ })
      .waitFor();

    const [file] = await Promise.all([page.waitForEvent('download'), chooseCardAction(page, 'Save as a test')]);
    expect(file.suggestedFilename()).toBe('live-ensemble-test.yaml');

    // Back returns to the address, which follows the run after a delay.
    await page.waitForURL(new RegExp(`[#&]e=${await eventOf(page)}(?:&|$)`));
    await chooseCardAction(page, 'Hunt from here');
    await page.getByText(/expect this hunt to find nothing/).waitFor();
    expect(await page.getByRole('radio', { name: /^Continue it/ }).isChecked()).toBe(true);
    expect(await page.locator('.notice').count()).toBe(0);
    await button(page, 'Stop').click();
    await page.goBack();
    await button(page, 'Try another tickTime').click();
    await page.getByRole('heading', { name: /what if “tickTime”/ }).waitFor();
    await page
      .getByText(/where “traffic outage” was/)
      .first()
      .waitFor();
  });

  test(
    'under heavy traffic, the scoreboard, the znodes, and the logs show the same instant',
    { tags: ['release'] },
    async () => {
      const page = await open(LIVE, WIDE);
      await button(page, /^Traffic/).click();
      await page.getByRole('radio', { name: '10', exact: true }).click();
      expect(await accessibilityViolations(page, '.ui-pop')).toEqual([]);
      await page.keyboard.press('Escape');
      await region(page, 'Znodes').getByRole('tree').waitFor();
      const frames = await page.evaluate(async () => {
        const seen = new Map<string, number[]>();
        const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
        while (seen.size < 12) {
          await new Promise((resolve) => requestAnimationFrame(resolve));
          const values = [...textOf('[data-pane=znodes] [role=tree]').matchAll(/(?:alice|bob)\D*?(\d+)/g)].map(
            ([, value]) => Number(value),
          );
          seen.set(`${textOf('[data-score=confirmed] b')} ${values.join()}`, [
            Number(textOf('[data-score=confirmed] b')),
            ...values,
          ]);
        }
        return [...seen.values()];
      });

      // Each write adds one to a value, after two creates. A write may be applied a moment before its reply arrives.
      expect(
        frames.filter(([confirmed = 0, alice = NaN, bob = NaN]) => !(Math.abs(alice + bob + 2 - confirmed) <= 1)),
      ).toEqual([]);
    },
  );

  test(
    'a client writes in steps by mouse, another one joins, and a mark leads to its request',
    { tags: ['release'] },
    async () => {
      const page = await open(LIVE, WIDE);
      await chooseAction(page, 'bob', /^Write/);
      await caption(page, /proposes \w+’s write as transaction/).waitFor();
      await button(page, /^Traffic/).click();
      await button(page, 'Add a client').click();
      await page.keyboard.press('Escape');
      await button(page, 'Traffic: 3 writes/s').waitFor();
      await region(page, 'Znodes').getByText('carol').first().waitFor();
      await button(page, /^Traffic/).click();
      await button(page, 'Remove a client').click();
      await page.keyboard.press('Escape');
      await node(page, /^carol /).waitFor({ state: 'detached' });
      await showLanes(page);
      await button(page, 'Pause').click();
      const marks = page.locator('.lanes-requests [data-outcome=confirmed]:not([data-read])');
      const [, x, y] = /^M([\d.]+) ([\d.]+)/.exec((await marks.getAttribute('d'))!)!;
      await page.locator('.lanes-scrubber').click({ position: { x: Number(x), y: Number(y) } });
      await page.getByRole('tab', { name: 'Inspect', selected: true }).waitFor();
      await caption(page, /create \/(alice|bob) 0|success reply/).waitFor();
    },
  );

  test('the first lock waits until its parent znode exists', { tags: ['release'] }, async () => {
    const page = await open(LIVE, WIDE);
    await button(page, 'Pause').click();
    await button(page, /^Traffic/).click();
    await page.getByRole('radio', { name: 'Take a lock' }).click();
    await page.getByRole('radio', { name: 'Take a lock', checked: true }).waitFor();
    await page.keyboard.press('Escape');
    await play(page);
    const before = await confirmedWrites(page);
    await expect.poll(() => confirmedWrites(page)).toBeGreaterThan(before + 2);
    expect(await page.locator('[data-score=failed]').count(), 'a count of zero is hidden').toBe(0);
  });

  test(
    'a fault plays out after the script has ended, but not while the user has paused',
    { tags: ['release'] },
    async () => {
      const page = await openAt(650);
      await chooseAction(page, 's1', /^Kill/);
      await caption(page, 'The run is paused').waitFor();
      await page.keyboard.press('Control+z');
      await atEvent(page, 650);
      await page.keyboard.press(']');
      await play(page);
      await button(page, 'Keep running').waitFor();
      await page.locator('.story-answer').waitFor();
      await chooseAction(page, 's3', /^Kill/);
      await server(page, 's2', 'Leader').waitFor();
    },
  );

  test('with reduced motion, writes flow without pulses or other animations', { tags: ['release'] }, async () => {
    const page = await open(LIVE, { reducedMotion: 'reduce' });
    await play(page);
    await expect.poll(() => confirmedWrites(page)).toBeGreaterThan(6);
    expect(await page.locator('.pulses').count()).toBe(0);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
  });

  test('quiet traffic leaves its animations to the compositor, and takes few animation frames', async () => {
    const page = await open('#s=basics/live-group&seed=1&e=5000', WIDE);
    await atEvent(page, 5000);
    await play(page);
    const { animated, framesPerRequest } = await page.evaluate(async () => {
      const requestFrame = requestAnimationFrame.bind(window);
      const { value: post } = Object.getOwnPropertyDescriptor(Worker.prototype, 'postMessage')!;
      const properties = new Set<string>();
      let [frames, requests] = [0, 0];
      window.requestAnimationFrame = (draw) => {
        frames += 1;
        for (const { effect } of document.getAnimations()) {
          for (const key of (effect as KeyframeEffect).getKeyframes().flatMap(Object.keys)) properties.add(key);
        }
        return requestFrame(draw);
      };

      await new Promise<void>((resolve) => {
        Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]): void {
          requests += 1;
          if (requests >= 20 && properties.has('transform')) resolve();
          Reflect.apply(post as () => void, this, args);
        };
      });

      Object.assign(Worker.prototype, { postMessage: post });
      window.requestAnimationFrame = requestFrame;
      return { animated: [...properties], framesPerRequest: frames / requests };
    });

    const timing = ['offset', 'computedOffset', 'easing', 'composite'];
    expect(animated.filter((key) => ![...timing, 'opacity', 'transform', 'translate'].includes(key))).toEqual([]);
    expect(framesPerRequest).toBeLessThan(3);
  });

  test(
    'without animation frames, as in a hidden tab, the page sends its worker nothing',
    { tags: ['release'] },
    async () => {
      const page = await open(LIVE);
      await expect.poll(() => confirmedWrites(page)).toBeGreaterThan(3);
      await page.evaluate(() => void (window.requestAnimationFrame = () => 0));
      const messagesInASecond = (): Promise<number> =>
        page.evaluate(async () => {
          const original = Object.getOwnPropertyDescriptor(Worker.prototype, 'postMessage')!;
          let count = 0;
          Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]): void {
            count += 1;
            Reflect.apply(original.value as () => void, this, args);
          };

          await new Promise((resolve) => setTimeout(resolve, 1000));
          Object.defineProperty(Worker.prototype, 'postMessage', original);
          return count;
        });

      await expect.poll(messagesInASecond).toBe(0);
      await button(page, 'Pause').waitFor();
    },
  );
});
