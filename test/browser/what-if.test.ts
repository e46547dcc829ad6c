// The What if? gallery, an experiment's page, and the latency plot of one run.

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { runExperiment } from '../../src/library/run-experiment.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { cursorOf, delayRequests, dropText, eventOf, titled, workbench } from './workbench.ts';

const EXPERIMENT = `name: Which fault is worse?
vary:
  fault: [kill, stop]
seeds: 1..2
show: [app outage, app errors]
clients: [{ name: app, count: 2 }]
script:
  - until: all serving
  - workload: { clients: app, do: set / x, rate: 3/s }
  - wait: 2s
  - $fault: leader
  - wait: 3s
`;

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name, exact: true }).click(),
  ]);
  return readFileSync(await file.path(), 'utf8');
}

const finished = (page: Page, runs: number): Promise<void> => page.getByText(`${runs} of ${runs} runs`).waitFor();

suite('browser', findChromium(), (chromium) => {
  const { open, openWindow } = workbench(chromium);

  test('the gallery shows every built-in experiment, and a card runs it until it is stopped', async () => {
    const page = await open('#what-if');
    await page.locator('.gallery-image').first().waitFor();
    expect(await page.locator('.gallery-cards li:has(.plot-points path)').count()).toBe(
      readdirSync('scenarios/experiments').filter((file) => file.endsWith('.yaml')).length,
    );

    expect(await accessibilityViolations(page)).toEqual([]);
    await page.setViewportSize({ width: 840, height: 768 });
    await expect.poll(() => page.locator('.site-nav').evaluate((nav) => nav.scrollWidth - nav.clientWidth)).toBe(0);
    await page.getByRole('link', { name: /leader fails/ }).click();
    await page.getByText(/^So far, writes stop for /).waitFor();
    await page.getByRole('button', { name: 'Stop' }).click();
    await page.getByRole('button', { name: 'Continue' }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('listitem').filter({ hasText: 'Not met' }).getByRole('button', { name: 'Open one' }).click();
    await page.getByText('didn’t meet “app has outage below 10s”').first().waitFor();
  });

  test("the map's cells follow the keyboard, and a new layout fills in, saves, and opens its runs", async () => {
    const page = await open('#what-if');
    const details = page.getByRole('region', { name: 'The selected cell' });
    await details.getByRole('rowheader', { name: 'Kill s3' }).waitFor();
    await page.locator('.outage-grid [aria-pressed=true]').press('ArrowLeft');
    await details.getByRole('heading', { name: 'east-west is cut and s2 loses power' }).waitFor();

    await page.getByLabel('Name of site 3').fill('leader');
    await page.getByRole('button', { name: 'Draw the map' }).click();
    await page.getByRole('alert').filter({ hasText: 'a role has that name' }).waitFor();
    await page.getByLabel('Voters in leader').fill('0');
    await page.getByRole('button', { name: 'Draw the map' }).click();
    await page.getByRole('alert').filter({ hasText: 'leader has no servers' }).waitFor();

    await page.getByRole('button', { name: 'Remove leader' }).click();
    await page.getByLabel('Voters in east').fill('1');
    await page.getByRole('button', { name: 'Draw the map' }).click();
    await page.getByText(/6 pairs leave no connected majority/).waitFor();
    expect(page.url()).toContain('#experiment=');
    expect(await download(page, 'SVG')).toContain('2 voters in 2 sites');

    await page.getByRole('button', { name: /^s1 loses power: / }).click();
    await page.getByRole('button', { name: 'Open this run' }).click();
    await titled(page, 's1 loses power, while s1 leads').waitFor();
  });

  test("a question's page shows the stored results until a run has finished", { tags: ['release'] }, async () => {
    const page = await openWindow('#what-if');
    const release = await delayRequests(page, /\/job-worker-[^/]*\.js$/);
    await page.getByRole('link', { name: /leader fails/ }).click();
    const stored = page.locator('.experiment-stored', { hasText: 'Stored results' });
    await stored.locator('.plot-points path').first().waitFor({ state: 'attached' });

    release();
    await page.getByText(/^So far, /).waitFor();
    expect(await stored.count()).toBe(0);
  });

  test(
    'a dropped experiment gives the files that the library gives, and a dot opens its run',
    { tags: ['release'] },
    async () => {
      const page = await openWindow('#what-if');
      await dropText(page, EXPERIMENT);
      await finished(page, 4);
      await page.getByText('Preset fixed with realistic timing. To describe real servers').waitFor();
      const expected = await runExperiment(EXPERIMENT);
      const csv = await download(page, 'CSV');
      expect(csv).toBe(expected.csv());
      expect(await download(page, 'SVG')).toBe(expected.svg());

      await page.getByRole('button', { name: /^fault=kill, seed/ }).press('ArrowDown');
      const dot = page.getByRole('button', { name: /^fault=stop, seed/ });
      const [, seed, outage] = /seed (\d): app outage (.*)/.exec((await dot.getAttribute('aria-label'))!)!;
      await dot.press('Enter');

      // This run's wait is short and no request fails, so Metrics doesn't call it an outage.
      await page.locator('.metrics-sentence', { hasText: `The longest wait for a client was ${outage}` }).waitFor();
      const row = csv.split('\n').find((line) => line.startsWith(`stop,${seed},`))!;
      expect((await cursorOf(page)).hash).toBe(row.split(',')[csv.split(',').indexOf('trace hash')]);
      expect(await accessibilityViolations(page, '[data-pane=metrics]')).toEqual([]);
      expect(await download(page, 'CSV')).toMatch(/^client,request,.*\napp\d,set \/ x,/);

      const end = await eventOf(page);
      await page.locator('button.plot-ring').press('Enter');
      await page.getByRole('tabpanel', { name: 'Inspect' }).waitFor();
      await expect.poll(() => eventOf(page)).toBeLessThan(end);
      await page.waitForURL(/[#&]e=/);
      await page.goBack();
      await finished(page, 4);
    },
  );

  test(
    'an experiment with nothing to measure shows its lines, and a failed result opens its run',
    { tags: ['release'] },
    async () => {
      const page = await open('#what-if');
      await dropText(
        page,
        'name: Is it there?\nvary: { path: [/, /x] }\nclients: [a]\nscript: [until: all serving, { a: get $path, expect: ok }]\n',
      );

      await finished(page, 2);
      await page.getByText('With path set to /x, "a: get $path" returned NONODE.').waitFor();
      expect(await page.locator('.plot-points').count()).toBe(0);
      expect(await accessibilityViolations(page)).toEqual([]);
      await page
        .getByRole('row', { name: /a: get/ })
        .getByRole('button', { name: 'NONODE' })
        .click();

      await page.getByText('It has path=/x, seed 1.').first().waitFor();
    },
  );

  test(
    'values and text can be changed, errors keep the results, and a reload keeps the changes',
    { tags: ['release'] },
    async () => {
      const page = await open('#what-if');
      await dropText(page, EXPERIMENT);
      await finished(page, 4);
      const add = async (value: string): Promise<void> => {
        await page.getByRole('button', { name: 'Add a value of fault' }).click();
        await page.getByRole('textbox').fill(value);
        await page.keyboard.press('Enter');
      };

      await add('explode');
      await page.getByRole('alert').getByText('explode').waitFor();
      await finished(page, 4);
      await add('pause');
      await finished(page, 6);
      await page.getByRole('button', { name: 'Edit scenario' }).click();
      await page.getByRole('textbox').press('Control+Home');
      await page.keyboard.press('End');
      await page.keyboard.type('??');
      await page.reload();
      await finished(page, 6);
      await page.getByRole('button', { name: 'Run', exact: true }).click();
      await titled(page, 'Which fault is worse???').waitFor();
    },
  );

  test('a chip edits the text in the editor, as one undo step', { tags: ['release'] }, async () => {
    const page = await open('#what-if');
    await dropText(page, EXPERIMENT);
    await finished(page, 4);
    await page.getByRole('button', { name: 'Edit scenario' }).click();
    const editor = page.getByRole('textbox');
    await editor.press('Control+Home');
    await page.keyboard.press('End');
    await page.keyboard.type('??');

    await page.getByRole('button', { name: /^Remove.*stop/ }).click();
    await finished(page, 2);
    await titled(page, 'Which fault is worse???').waitFor();
    await editor.press('Control+z');
    expect(await editor.innerText()).toMatch(/worse\?\?\?[^]*kill, stop/);
  });

  test('an experiment in the workbench offers to run all of its settings', { tags: ['release'] }, async () => {
    const page = await open('#s=experiments/failover');
    await page.getByRole('button', { name: 'Run them all' }).click();
    await page.waitForURL(/#experiment=failover$/);
    await page.getByRole('button', { name: 'Stop' }).click();
  });
});
