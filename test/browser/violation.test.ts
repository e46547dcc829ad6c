// A violation in Story, the invariants in Inspect, and the Bugs pages.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { BUG_PAGE_TEXT, BUGS_PAGE_TEXT } from '../../web/text/bugs.ts';
import { INVARIANTS_TEXT, VIOLATION_TEXT } from '../../web/text/violation.ts';
import { clicksOf } from '../../web/worker/branches.ts';
import { activeBranch, cursorEvent } from '../../web/worker/session.ts';
import { suite } from '../support/suites.ts';
import { click, openAtFault, playTo, playToMessage } from '../web/menu-faults.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { atEvent, eventOf, workbench, showEvents, showInvariants } from './workbench.ts';

/** Event at which ZOOKEEPER-4643 violates I-LOSS. */
const VIOLATED_AT = 839;

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open } = bench;
  const steps = (page: Page): Locator => page.getByRole('list', { name: VIOLATION_TEXT.steps }).locator('> li');
  const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

  async function openPage(fragment: string): Promise<Page> {
    const page = await bench.blank();
    await page.goto(`${bench.address}${fragment}`);
    return page;
  }

  test(
    "a bug's link opens at its first step, Next walks to the last, and a replay stops there again",
    { tags: ['release'] },
    async () => {
      const page = await open('#s=bugs/zookeeper-4643');
      await expect.poll(() => steps(page).count()).toBe(5);
      for (let i = 0; i < 5; i++) {
        await expect.poll(() => steps(page).nth(i).getAttribute('aria-current')).toBe('step');
        expect(await page.locator('.broken-rule').count()).toBe(i === 1 ? 1 : 0);
        if (i === 1) expect(await accessibilityViolations(page, '.story')).toEqual([]);
        await page.keyboard.press('n');
      }

      await button(page, 'Keep running').waitFor();
      expect(await steps(page).nth(1).innerText()).toMatch(/s1 breaks a rule of Zab\.\s+Then .*s1 and s3 restart/);
      await page
        .getByRole('region', { name: VIOLATION_TEXT.ending })
        .getByText('The fix is to fsync the history')
        .waitFor();

      const replay = page.getByText('Also without “kill s3”');
      expect(await replay.isVisible()).toBe(false);
      await page.getByText('3 of the 4 faults were enough').click();
      await replay.waitFor();
      expect(await accessibilityViolations(page, '.story')).toEqual([]);
      expect(await eventOf(page)).toBe(VIOLATED_AT);

      await page.locator('.scene-callout.is-wrong').first().waitFor();
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => page.locator('.scene-callout').count()).toBe(0);

      await steps(page).getByRole('button', { name: 's3 truncates 1.3' }).press('Enter');
      await expect.poll(() => steps(page).nth(3).getAttribute('aria-current')).toBe('step');
      expect(await eventOf(page)).toBeLessThan(VIOLATED_AT);

      await button(page, VIOLATION_TEXT.replay).click();
      await showEvents(page);
      await button(page, 'Pause').waitFor();
      await page.locator(`.page[data-event="${VIOLATED_AT}"]`).waitFor();
      await button(page, 'Play').waitFor();
      await steps(page).first().waitFor();
      expect(await eventOf(page)).toBe(VIOLATED_AT);

      await showInvariants(page);
      await button(page, INVARIANTS_TEXT.explain).waitFor();
      expect(await accessibilityViolations(page, '.invariants')).toEqual([]);
      await button(page, INVARIANTS_TEXT.explain).click();
      await button(page, VIOLATION_TEXT.compare).click();
      await steps(page).first().waitFor({ state: 'detached' });
    },
  );

  test("a violation from the user's own faults becomes a test with one click", { tags: ['release'] }, async () => {
    const session = openAtFault();
    click(session, playToMessage(session, 'PROPOSAL').find(({ label }) => label.endsWith('Drop'))!.lines);
    playTo(session, session.time + 2e6, () => session.cursor.monitor.checker.violations.length > 0);
    const branch = activeBranch(session);
    const view = { event: cursorEvent(session), hash: null, marks: [], lesson: null, engine: VERSION };
    const page = await open(
      await writeFragment({
        scenario: { text: branch.run.scenario.source },
        choices: {},
        clicks: clicksOf(branch),
        ...view,
      }),
    );

    await page.getByText(VIOLATION_TEXT.anomalies).waitFor();
    await button(page, 'Save as a test').click();
    await page.getByText('The test passes').first().waitFor();
  });

  test('the index filters bugs by harm and release, and searches them', async () => {
    const page = await openPage('#museum');
    const row = (id: string): Locator => page.getByRole('row', { name: new RegExp(id) });
    await row('ZOOKEEPER-4643').getByText('3.8.5, 3.9.2').waitFor();
    for (const harm of ['truncated', 'lost its lock', 'no snapshot']) {
      await page.locator('.bug-picture').getByText(harm).first().waitFor();
    }

    await page.getByLabel(BUGS_PAGE_TEXT.release, { exact: true }).selectOption('3.9.2');
    await row('ZOOKEEPER-4643').waitFor({ state: 'detached' });
    await page.getByLabel(BUGS_PAGE_TEXT.release, { exact: true }).selectOption('3.8.0');
    await page.getByRole('radio', { name: /^Security/ }).click();
    await expect.poll(() => page.getByRole('row').count()).toBe(6);
    expect(await accessibilityViolations(page, '.bugs-page')).toEqual([]);
    await page.getByLabel(BUGS_PAGE_TEXT.search).fill('4643');
    await button(page, BUGS_PAGE_TEXT.clear).click();
    await page.getByLabel(BUGS_PAGE_TEXT.search).fill('4643');
    await row('ZOOKEEPER-4643').getByRole('link').click();
    await page.getByRole('heading', { name: BUG_PAGE_TEXT.fix }).waitFor();
  });

  test(
    "a bug's page shows its steps as images, its ticket, and its evidence, and a step opens the workbench",
    { tags: ['release'] },
    async () => {
      const page = await openPage('#bug=ZOOKEEPER-4643');
      const cards = page.getByRole('list', { name: BUG_PAGE_TEXT.steps });
      await expect.poll(() => cards.getByRole('img').count()).toBe(5);
      expect(await cards.getByRole('link', { name: /^Bug / }).allTextContents()).toEqual([
        expect.stringContaining('saves its epoch'),
      ]);

      await page.getByText(/reproduced on real servers running .*3\.8\.0/).waitFor();
      expect(await page.locator('.bug-ticket').first().getAttribute('href')).toBe(
        'https://issues.apache.org/jira/browse/ZOOKEEPER-4643',
      );

      expect(await accessibilityViolations(page, '.bug-page')).toEqual([]);
      await cards.getByRole('link').last().click();
      await atEvent(page, VIOLATED_AT);
      await steps(page).first().waitFor();
    },
  );
});
