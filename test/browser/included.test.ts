// A site that `zablab page --include` serves has the directory's lessons, experiments, and labs.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { pageCommand } from '../../src/cli/page.ts';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { memoryTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { runCommand, saveScreenshot, workbench } from './workbench.ts';

const FILES = {
  'sizes.yaml': `name: How soon does it serve?
vary: { servers: [1, 3] }
show: [startup]
ensemble: { servers: $servers }
script: [{ until: all serving, measure: startup }]
`,
  'mine.yaml': 'name: Warming up\nbeats: [{ say: Servers take a moment., experiment: { name: own/sizes } }]\n',
  'ballots/lab.yaml': 'extends: vote\ntitle: Count the ballots\nabout: Pick a winner.\n',
  'ballots/handout.md': '# Count the ballots\n\nThis handout is our own.\n',
};

const COURSE = 'test/kept/course-1';

function writeFiles(): string {
  const folder = newFolder();
  mkdirSync(join(folder, 'ballots'));
  for (const [path, text] of Object.entries(FILES)) writeFileSync(join(folder, path), text);
  return folder;
}

/** Serves the built page with a directory until the test ends. Resolves to its URL. */
async function serveCourse(built: string, include: string): Promise<string> {
  const printed = { out: '', err: '' };
  const { promise: interrupt, resolve: stop } = Promise.withResolvers<void>();
  const ended = pageCommand({ port: '0', include }, memoryTerminal(printed, { interrupt }), built);
  onTestFinished(async () => {
    stop();
    await ended;
  });

  await expect.poll(() => printed.out, { timeout: 20_000 }).toMatch(/^http:/);
  return printed.out.split(' ')[0]!;
}

const link = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true }).first();
const cardTitles = (page: Page): Promise<string[]> => page.locator('.course-card > b').allTextContents();

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('Learn and the palette list them, and a step runs its own experiment', { tags: ['release'] }, async () => {
    const [page, url] = [await bench.blank(), await serveCourse(bench.outDir, writeFiles())];
    await page.goto(`${url}#learn`);
    await page.getByRole('heading', { name: GUIDE_TEXT.ownLabs }).scrollIntoViewIfNeeded();
    await saveScreenshot(page, 'included');
    await page.getByRole('link', { name: 'Count the ballots Pick a winner.' }).click();
    await page.getByText('This handout is our own.').waitFor();
    await runCommand(page, 'Warming up', /Lesson$/);
    await page
      .getByText(/^With one seed, the "startup" time ranges from .+ \(servers=1\) to .+ \(servers=3\)/)
      .waitFor();

    await runCommand(page, 'ballots', /Count the ballots/);
    await page.getByText('This handout is our own.').waitFor();
  });

  test("Learn, a lesson's end, Labs, and the recap follow an instructor's course", { tags: ['release'] }, async () => {
    const [page, url] = [await bench.blank(), await serveCourse(bench.outDir, COURSE)];
    await page.goto(`${url}#learn`);
    await link(page, 'Start lesson 1').waitFor();
    expect((await cardTitles(page)).slice(1, 5)).toEqual([
      'Who becomes the leader?',
      'Why two out of three is enough',
      'Reading your own writes',
      'Week 2, a slow follower',
    ]);

    expect(await page.locator('.own-lessons, .course-opening, .course-others .muted').count()).toBe(0);
    expect(await link(page, 'Start lesson 1').getAttribute('href')).toBe('#s=lessons/04-who-gets-the-crown');
    await saveScreenshot(page, 'own-course');

    await page.getByRole('link', { name: /^Reading your own writes/ }).click();
    await link(page, 'Lesson 3').waitFor();
    await page.waitForFunction(() => {
      if (document.querySelector('.lesson.is-challenge') !== null) return true;
      document.querySelector<HTMLElement>('.lesson-actions > button:last-child')?.click();
      return false;
    });

    // The challenge's solution has Bob's commands, so it gets the console without asking for it.
    await page.locator('.zk-input').waitFor();
    await saveScreenshot(page, 'own-challenge');
    await page.waitForFunction(() => {
      document.querySelector<HTMLElement>('.lesson-actions > button:last-child')?.click();
      return document.querySelector('.lesson-actions a') !== null;
    });

    await page.getByRole('link', { name: /^Week 2, a slow follower/ }).waitFor();
    expect(await link(page, GUIDE_TEXT.skipLab).getAttribute('href')).toBe('#s=lessons/08-bob-in-the-rain');
    await saveScreenshot(page, 'own-lesson-end');

    await link(page, 'Start lab 1').click();
    await link(page, 'Skip to lesson 4').waitFor();
    await link(page, 'Labs').click();
    await page.waitForURL(/#labs$/);
    await page.getByRole('heading', { name: 'Lab 1: Leader election and quorums' }).waitFor();
    expect(await link(page, 'All labs').count()).toBe(0);
    expect(await link(page, 'glossary').getAttribute('href')).toBe('#docs=glossary');
    await saveScreenshot(page, 'own-course-lab');

    await page.goto(`${url}#recap`);
    await page.locator('.recap-sections').waitFor();
    expect(await page.locator('.recap-sections a').allTextContents()).toEqual([
      'Lesson 2',
      'Lesson 1',
      'Lesson 4',
      'Treating a read as current',
    ]);
  });

  test("a scenario's end doesn't offer a lesson that the course leaves out", async () => {
    const [page, url] = [await bench.blank(), await serveCourse(bench.outDir, COURSE)];
    await page.goto(`${url}#s=basics/path-of-a-write`);
    await page.locator('.story-end .story-summary').click();
    await page.locator('.story-conclusion').getByRole('button', { name: 'An uncommitted write is lost' }).waitFor();
    expect(await page.getByRole('button', { name: 'How a write is committed' }).count()).toBe(0);
  });

  test(
    "a short course that the reader chooses stays chosen, beside the directory's material",
    { tags: ['release'] },
    async () => {
      const [page, url] = [await bench.blank(), await serveCourse(bench.outDir, writeFiles())];
      await page.goto(`${url}#learn`);
      await link(page, 'ZooKeeper in one week').click();
      await page.getByRole('heading', { name: 'ZooKeeper in one week', level: 1 }).waitFor();
      await page.getByRole('heading', { name: GUIDE_TEXT.own }).waitFor();
      await saveScreenshot(page, 'one-week');

      await link(page, 'Labs').click();
      await page.locator('.labs-list').waitFor();
      expect(await page.locator('.labs-list b').allTextContents()).toEqual([
        '0 Partitions and stale reads',
        '1 Count the ballots',
      ]);

      expect(await page.locator('.labs-list small').last().textContent()).toBe('TypeScript');
      await page.locator('.labs-list a').first().click();
      await link(page, 'Skip to the recap').waitFor();

      await link(page, 'Learn').click();
      await link(page, 'How ZooKeeper works').click();
      await page.getByRole('heading', { name: 'How ZooKeeper works', level: 1 }).waitFor();
    },
  );
});
