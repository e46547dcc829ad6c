// Performs each challenge's solution with nothing but the page's menus, links, console, and clock.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { CLIENT_ACTIONS, SERVER_ACTIONS, SUBMENUS } from '../../web/text/menus.ts';
import { LINK_MENU_TEXT } from '../../web/text/network.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { sampleWhere } from '../support/sample.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';
import { suite } from '../support/suites.ts';
import { playStep } from '../web/lesson-player.ts';
import { findChromium } from './chromium.ts';
import { eventOf, region, skipStills, workbench } from './workbench.ts';

const CHALLENGES = SHIPPED.filter(([file]) => file.startsWith('scenarios/lessons/')).flatMap(([file, text]) => {
  const beats = parseScenario(text, file).document.beats!;
  const id = file.replace(/^scenarios\/|\.yaml$/g, '');
  return beats.flatMap(({ goal }, i) =>
    goal === undefined ? [] : [{ id, file, text, step: i + 1, beats: beats.slice(0, i + 1) }],
  );
});

/** This lesson's solution uses the links' menus. lessons.test.ts solves a challenge in the console. */
const SAMPLE = sampleWhere(CHALLENGES, ({ id }) => id === 'lessons/02-one-two-done');

/** A wait this long may be for a session to expire. */
const EXPIRY_SECONDS = 4;

const MENU_ITEMS = new Map<string, { label: string }>([
  ['kill', SERVER_ACTIONS.kill],
  ['start', SERVER_ACTIONS.start],
  ['power-loss', SERVER_ACTIONS.power],
  ['cut-off', CLIENT_ACTIONS.cutOff],
  ['let-back', CLIENT_ACTIONS.letBack],
]);

/** The solution's actions, each with the whole seconds that pass before it. A command waits for its own reply. */
function listSolution({ file, text, beats }: (typeof CHALLENGES)[number]) {
  const session = openSession({ text, file });
  const begun: number[] = [];
  for (const beat of beats) playStep(session, beat, begun);
  const clicks = clicksOf(activeBranch(session)).filter(({ after }) => after >= begun.at(-1)!);
  return clicks.map(({ at, line }, i) => {
    const seconds = Math.ceil((at - (clicks[i - 1]?.at ?? at)) / 1e6 - 0.1);

    // A session expires at a tick, which comes later if the earlier waits were rounded up.
    return { line: JSON.parse(line), seconds: seconds >= EXPIRY_SECONDS ? seconds + 1 : seconds };
  });
}

const figure = (page: Page, name: RegExp) =>
  page.locator('.diagram-frame, .step-figure, .clients-figure').getByRole('button', { name }).first();

/** Does something, and waits until the run has taken it in. */
async function act(page: Page, action: () => Promise<unknown>): Promise<void> {
  const before = await eventOf(page);
  await action();
  await expect.poll(() => eventOf(page)).toBeGreaterThan(before);
}

async function choose(page: Page, names: string, ...path: { label: string }[]): Promise<void> {
  for (const name of names.replace('all', 's1, s2, s3').split(', ')) {
    await act(page, async () => {
      await figure(page, new RegExp(/leader|follower/.test(name) ? name : `^${name}\\b`, 'i')).press('Enter');
      for (const { label } of path) {
        await page
          .getByRole('menuitem', { name: new RegExp(`^${label}`) })
          .last()
          .press('Enter');
      }
      await page.getByRole('menu').first().waitFor({ state: 'detached' });
    });
  }
}

async function cut(page: Page, from: string, to: string): Promise<void> {
  await figure(page, new RegExp(`^Link between (${from} and ${to}|${to} and ${from})`)).press('Enter');
  await act(page, () => page.getByRole('menuitem', { name: LINK_MENU_TEXT.cut(from, to) }).press('Enter'));
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

async function perform(page: Page, { line }: ReturnType<typeof listSolution>[number]): Promise<void> {
  const [verb = ''] = Object.keys(line);
  const value = line[verb];
  const item = MENU_ITEMS.get(verb);
  if (item !== undefined) return choose(page, value, item);

  switch (verb) {
    case 'wipe':
      return choose(page, value, SUBMENUS.disk, SERVER_ACTIONS.wipe);
    case 'disk':
      return choose(
        page,
        value.server,
        SUBMENUS.disk,
        Number(value.slow) > 1 ? SERVER_ACTIONS.slow : SERVER_ACTIONS.repair,
      );
    case 'partition':
      // The last of several sides is what's left.
      return choose(page, value.slice(0, Math.max(1, value.length - 1)).join(', '), SERVER_ACTIONS.isolate);
    case 'heal':
      return; // only for a reader whose earlier answer left a partition
    case 'cut': {
      const [senders, receivers] = value.replace('rest', 's1, s2').split(' > ');
      for (const from of senders.split(', ')) for (const to of receivers.split(', ')) await cut(page, from, to);
      return;
    }
    default:
      await region(page, 'Console').getByRole('combobox', { name: 'Client' }).selectOption({ label: verb });
      await page.locator('.zk-input').fill(value);
      await act(page, () => page.locator('.zk-input').press('Enter'));
      await expect.poll(() => page.locator('.zk-input').inputValue()).toBe('');
  }
}

async function wait(page: Page, seconds: number): Promise<void> {
  const elapsed = async (): Promise<number> => Number.parseFloat(await page.locator('.lesson-clock .num').innerText());
  for (let left = seconds; left > 0;) {
    const span = left >= 5 ? 5 : 1;
    const before = await elapsed();
    await page.getByRole('button', { name: GUIDE_TEXT.wait(span * 1000) }).click();
    await expect.poll(elapsed).toBeGreaterThan(before + span - 0.1);
    left -= span;
  }
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test.for(SAMPLE)("step $step of $id is solved with the page's controls", async (challenge) => {
    const { id, step } = challenge;
    const page = await bench.openFast(`#s=${id}&step=${step}`, { reducedMotion: 'reduce' });
    await region(page, GUIDE_TEXT.title)
      .getByText(new RegExp(`^${step} of`))
      .waitFor();

    await page.locator('.lesson-clock').waitFor();
    for (const action of listSolution(challenge)) {
      await wait(page, action.seconds);
      await perform(page, action);
    }

    await skipStills(page);
    expect(await page.locator('div.lesson-feedback').innerText()).toMatch(/^You solved it/);
  });
});
