// The Hunt page, and switching a bug off in the open run.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { withOption } from '../../src/scenario/programs/options.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { frameAt } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { zablab } from '../support/command-line.ts';
import { suite } from '../support/suites.ts';
import { NOTHING } from '../web/moment.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  cursorOf,
  dropText,
  eventOf,
  region,
  saveScreenshot,
  showReleases,
  titled,
  workbench,
  goToViolation,
  replaceCode,
} from './workbench.ts';

const KEPT_CHANGE = readFileSync('test/kept/change-0.7.0.fragment', 'utf8').trim();
const hashOf = (page: Page): Promise<string | null> => page.locator('.page').getAttribute('data-hash');

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open, openAt } = bench;

  test('strategies and invariants stay under Advanced until the keyboard opens it', { tags: ['release'] }, async () => {
    const page = await open('#hunt');
    const fields = page.locator('.hunt-advanced select:visible');
    await page.getByText('Advanced', { exact: true }).focus();
    expect(await fields.count()).toBe(0);
    await page.keyboard.press('Enter');
    await expect.poll(() => fields.count()).toBe(2);
  });

  test("a scenario's first choice is the sweep, whose finding opens in the editor", async () => {
    const page = await open();
    await dropText(
      page,
      'name: One job\nclients: [a]\nscript:\n  - until: all serving\n  - a: create /j x\n  - a: get /j\n    expect: x\n',
    );

    await titled(page, 'One job').waitFor();
    await page.getByRole('link', { name: 'Hunt', exact: true }).click();
    await page.getByRole('radio', { name: 'Your scenario' }).click();
    await page.getByRole('button', { name: 'Start the sweep' }).click();
    await page.getByRole('heading', { name: /^The sweep broke 1 expectation in \d+ runs$/ }).waitFor();
    await page.getByText(/Not tried: .*zablab hunt FILE --sweep --strategy lasting.*combined faults/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    // A Stop that comes too late changes nothing.
    await page.getByRole('button', { name: 'Stop', exact: true }).click({ force: true });
    expect(await page.getByRole('heading', { name: /^The sweep broke/ }).count()).toBe(1);
    await page
      .getByRole('heading', { name: /^Connection error at line \d+: .*\/j/ })
      .first()
      .waitFor();

    // React renders a click in a microtask, so the worker can't have answered yet.
    const opener = page.getByRole('button', { name: 'Open in the editor' }).first();
    const pressed = await opener.evaluate(async (button: HTMLElement) => {
      button.click();
      await Promise.resolve();
      return { label: button.textContent, disabled: button.ariaDisabled };
    });

    expect(pressed).toEqual({ label: 'Opening…', disabled: 'true' });
    await page.getByText('This line fails: expected x, but got NONODE.').waitFor();
  });

  test(
    'a change that no run consults is inconclusive, and one click hunts it from a scenario that does',
    { tags: ['release'] },
    async () => {
      const page = await open('#hunt');
      await page.getByRole('radio', { name: 'Your change to Zab' }).click();
      await replaceCode(
        page.getByRole('textbox', { name: 'Your change to Zab' }),
        'export const exitsWhenNotTruncated = false;',
      );

      await page.getByText('Advanced', { exact: true }).click();
      await page.getByLabel('Last seed').fill('2');
      await page.getByRole('button', { name: 'Start the hunt' }).click();
      await page.getByRole('heading', { name: /^Inconclusive/ }).waitFor();
      await page.getByText('The rule exitsWhenNotTruncated was consulted in none of 2 runs.').waitFor();
      await page.getByRole('button', { name: 'Hunt from bugs/zookeeper-3701' }).click();
      await page.getByText(/in the scenario bugs\/zookeeper-3701/).waitFor();
      await page.locator('.hunt-results > li').waitFor();
    },
  );

  test('a running hunt keeps the counts of its rules folded', { tags: ['release'] }, async () => {
    const page = await open('#hunt');
    await page.getByRole('radio', { name: 'Your change to Zab' }).click();
    await replaceCode(
      page.getByRole('textbox', { name: 'Your change to Zab' }),
      'export const exitsWhenNotTruncated = false;',
    );

    await page.getByRole('button', { name: 'Start the hunt' }).click();
    const counts = page.getByText(/exitsWhenNotTruncated was consulted/);
    await counts.waitFor({ state: 'attached' });
    expect(await counts.isVisible()).toBe(false);
    await page.getByText('What the hunt searched').click();
    await counts.waitFor();
    await page.getByRole('button', { name: 'Stop', exact: true }).click();
  });

  test(
    'a harmless change gets a short run, which opens beside the same run without it',
    { tags: ['release'] },
    async () => {
      const page = await open('#hunt');
      await page.getByRole('radio', { name: 'Your change to Zab' }).click();
      await replaceCode(
        page.getByRole('textbox', { name: 'Your change to Zab' }),
        'export const needsSnapshotAfter = () => true;',
      );

      await page.getByText('Advanced', { exact: true }).click();
      await page.getByLabel('Last seed').fill('1');
      await page.getByRole('button', { name: 'Start the hunt' }).click();
      await page.getByText(/^This run comes from seed 1, and was shortened/).waitFor({ timeout: 90_000 });
      expect(await accessibilityViolations(page)).toEqual([]);
      const question = await region(page, 'A run that your change altered').getByRole('heading').innerText();
      await page.getByRole('button', { name: 'Compare the runs' }).click();
      await page.getByRole('columnheader', { name: 'With the change' }).waitFor();
      expect(await page.locator('.compare-heading h2').innerText()).toBe(question);
    },
  );

  test(
    'an edited rule shows its errors at their line, is kept, and loses a write that its link shows anywhere',
    { tags: ['release'] },
    async () => {
      const page = await open('#zab');
      await page.getByRole('link', { name: 'Change a rule yourself' }).click();
      await page.getByRole('button', { name: 'Add a rule' }).click();
      await page.getByRole('menuitem', { name: /^containsQuorum/ }).click();
      const editor = page.getByRole('textbox', { name: 'Your change to Zab' });
      await editor.getByText(/It protects committed writes: any two quorums/).waitFor();
      const retype = async (line: string): Promise<void> => {
        await editor.locator('.cm-line', { hasText: 'return' }).click();
        for (const key of ['End', 'Shift+Home', 'Backspace']) await page.keyboard.press(key);
        await page.keyboard.insertText(line);
        await page.getByRole('button', { name: 'Start the hunt' }).click();
      };

      await retype('return count;');
      await editor
        .getByRole('alert')
        .getByText(/must return true or false/)
        .waitFor();

      const refusal = page.getByText(/^Line 3: .*must return true or false/);
      await refusal.waitFor();
      await editor.locator('.cm-line', { hasText: 'return count' }).click();
      await page.keyboard.insertText(' ');
      await refusal.waitFor({ state: 'detached' });

      await page.reload();
      await retype('return count > 0;');
      await page.getByRole('heading', { name: 'Your change can lose a write' }).waitFor();

      // A link is withdrawn whenever the counterexample changes, so this waits for its final title.
      await page.getByRole('heading', { name: 'A committed write was lost' }).waitFor();
      await page.getByRole('button', { name: 'Copy link' }).click();
      const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue();
      expect(await accessibilityViolations(page)).toEqual([]);
      expect((await zablab(['explain', link])).out).toMatch(/write .*was lost[^]*return count > 0;/);

      await page.getByRole('button', { name: 'Flexible quorums' }).click();
      await page.getByRole('heading', { name: /Looking for harm…/ }).waitFor();
      const departure = page.locator('.counterexample.is-harmless', { hasText: 'Caused by your change' });
      await departure.getByRole('heading', { name: /departs from Zab/ }).waitFor();
      await page.getByRole('button', { name: 'Stop', exact: true }).click();
      await page.getByText(/on 4 servers\. That doesn't show that it's safe/).waitFor();
      await page.getByRole('button', { name: 'Restore my code' }).click();
      await editor.getByText('count > 0').waitFor();

      const fresh = await bench.openWindow(new URL(link).hash);
      await fresh
        .locator('.story')
        .getByText(/write .*was lost/)
        .first()
        .waitFor();

      await fresh.getByRole('link', { name: 'Edit the change' }).click();
      await fresh.getByRole('textbox', { name: 'Your change to Zab' }).getByText('count > 0').waitFor();
    },
  );

  test("a kept link is explained at its harm, and its replay doesn't stop at the mistake before that", async () => {
    const page = await bench.openFast(KEPT_CHANGE);
    await page.locator('.story').getByText('A committed write was lost').first().waitFor();
    await goToViolation(page);
    const event = await eventOf(page);

    // The page watches for itself, because the replay may be over before the first poll.
    const rewound = page.waitForFunction(
      (end) => Number(document.querySelector('.page')?.getAttribute('data-event')) < end,
      event,
    );

    await Promise.all([rewound, page.getByRole('button', { name: 'Replay from step 1' }).click()]);
    await expect.poll(() => eventOf(page)).toBe(event);
  });

  test("kept code opens with its servers, and a link's code doesn't make the user's own unreachable", async () => {
    const page = await open('#hunt=change');
    const stored = JSON.parse(readFileSync('test/kept/change-storage-0.7.0.json', 'utf8')) as Record<string, string>;
    await page.evaluate(
      (entries) => entries.forEach(([key, value]) => localStorage.setItem(key, value)),
      Object.entries(stored),
    );

    await page.reload();
    const editor = page.getByRole('textbox', { name: 'Your change to Zab' });
    await editor.getByText('What if two acks').waitFor();
    expect(await page.getByRole('combobox', { name: 'Servers' }).inputValue()).toBe('4');
    await editor.press('Control+a');
    await page.keyboard.insertText('// mine');
    await page.goto(bench.address + KEPT_CHANGE);
    await page.getByRole('link', { name: 'Edit the change' }).click();
    await editor.getByText('Half of the voters').waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'Restore my code' }).click();
    await editor.getByText('// mine').waitFor();
  });

  test("a hunt keeps the open scenario's own rule", { tags: ['release'] }, async () => {
    const page = await open('#s=basics/first-steps');
    const code = 'mutations: [mine]\ncode:\n  mine: "export const commits = (_, acks) => acks.length > 0;"\n';
    await dropText(page, `name: One ack\nclients: [a]\nscript: [until: all serving]\n${code}`);
    await titled(page, 'One ack').waitFor();
    await page.getByRole('link', { name: 'Hunt', exact: true }).click();
    await page.getByRole('radio', { name: 'Your scenario' }).click();
    await page.getByRole('radio', { name: /^Use its ensemble/ }).click();
    await page.getByRole('button', { name: 'Start the hunt' }).click();
    await page.getByText(/"One ack" with mine@\w+\.$/).waitFor();
    await page.getByText(/Caused by mine@/).waitFor();
    await saveScreenshot(page, 'hunt-own-rule');
    await page.locator('.bug-step-link').first().click();
    await page.locator('.violation-steps > li:first-child[aria-current]').waitFor();
  });

  test(
    'a hunt finds the injected bug, and its file replays the same in the browser and the CLI',
    { tags: ['release'] },
    async () => {
      const page = await open('#hunt');
      await page.getByRole('button', { name: 'Remove ZOOKEEPER-2845' }).click();
      await page.getByRole('combobox', { name: 'Add bugs' }).pressSequentially('4643');
      await page.getByRole('option', { name: /^ZOOKEEPER-4643/ }).click();

      // Seed 487 finds the bug. From seed 1 on, the hunt would take most of a minute.
      await page.getByText('Advanced', { exact: true }).click();
      await page.getByRole('textbox', { name: 'First seed' }).fill('481');
      await page.getByRole('button', { name: 'Start the hunt' }).click();

      // The count of states rises with the first runs, and not only when the hunt ends.
      const firstFigures = await page.waitForFunction(() => {
        const figures = [...document.querySelectorAll('.hunt-figures dd')].map(({ textContent }) => textContent);
        return figures.length > 0 && figures[0] !== '0' && { states: figures[3] };
      });

      expect(await firstFigures.jsonValue()).toEqual({ states: expect.stringMatching(/^[1-9]/) as string });
      const found = page.getByRole('listitem', { name: /^Counterexample/ });
      await found.getByRole('link', { name: /^ZOOKEEPER-4643: Follower/ }).waitFor();

      // The harm is named while minimizing is under way.
      await found
        .filter({ hasText: /Minimizing: .* after [1-9]/ })
        .getByRole('heading', { name: 'A write was lost' })
        .waitFor();

      const [early] = await Promise.all([
        page.waitForEvent('download'),
        found.getByRole('button', { name: 'Save', exact: true }).click(),
      ]);

      expect(readFileSync(await early.path(), 'utf8')).toMatch(/^name: "A write was lost"$/m);
      await found.getByRole('button', { name: 'Stop minimizing' }).click();
      await found.locator('.bug-violation .bug-picture .scene').waitFor();
      await found.getByText(/extended a broken rule/).waitFor();
      const reported = await found.locator('h2, .bug-step-link > span:last-child').allTextContents();
      expect(await found.locator('.bug-picture').count()).toBe(reported.length - 1);
      await saveScreenshot(page, 'hunt');
      expect(await accessibilityViolations(page)).toEqual([]);
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        found.getByRole('button', { name: 'Save', exact: true }).click(),
      ]);

      await found.getByRole('button', { name: 'Open at the violation' }).click();
      for (const text of reported) await page.locator('.story').getByText(text).first().waitFor();
      await titled(page, 'A committed write was lost').waitFor();
      await page.locator('.violation-last[aria-current]').waitFor();
      expect(await page.locator('.story-list').evaluate(({ scrollTop }) => scrollTop)).toBe(0);
      const text = readFileSync(await saved.path(), 'utf8');
      expect(runToEnd(openRun(parseScenario(text, 'saved'))).ok).toBe(true);
      const { event, hash } = await cursorOf(page);
      expect(frameAt(openSession({ text, file: 'saved', event }), NOTHING).cursor.hash).toBe(hash);
    },
  );

  test("a hunt of the open application finds its bug in the browser's workers", { tags: ['release'] }, async () => {
    const text = withOption(readBuiltInScenario('apps/master-failover'), 'fencing', 'false');
    const page = await openAt(1, 'basics/first-steps');
    await dropText(page, text);
    await titled(page, 'Master failover').waitFor();
    await page.getByRole('link', { name: 'Hunt' }).click();
    await page.getByRole('radio', { name: 'Your scenario' }).click();
    await page.getByRole('button', { name: 'Start the hunt' }).click();
    const found = page.getByRole('listitem', { name: /^Counterexample/ });
    await found.getByText(/The application broke its rule/).waitFor();
    await found.getByRole('button', { name: 'Open at the violation' }).click();
    await page
      .locator('.story')
      .getByText(/Line \d+ of \S+: zk.assert/)
      .waitFor();
  });

  test("a release's bugs can be removed from a run and restored", { tags: ['release'] }, async () => {
    const page = await openAt(900, 'releases/zookeeper-4785');
    const hash = await hashOf(page);
    await page.getByRole('button', { name: 'Release 3.9.1' }).click();
    await page.getByRole('menuitem', { name: 'All fixes' }).click();
    await page.waitForFunction(() => location.hash.includes('preset=fixed'));
    await showReleases(page);
    await page.getByRole('menuitem', { name: '3.9.x' }).click();
    await page.getByRole('menuitem', { name: '3.9.1' }).click();
    await page.waitForFunction(() => !location.hash.includes('preset=fixed'));
    expect(await hashOf(page)).toBe(hash);
  });

  test("the open run's failure rate can be plotted", { tags: ['release'] }, async () => {
    const page = await openAt(1, 'bugs/commit-with-minority');
    await page.getByRole('link', { name: 'Hunt' }).click();
    await page.getByRole('button', { name: 'Plot the failure rate' }).click();
    await page.getByRole('button', { name: /^Share of runs that violate/ }).click();
    await region(page, 'Logs').waitFor();
    await expect.poll(() => eventOf(page)).toBeGreaterThan(1);
  });
});
