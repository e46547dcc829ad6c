// A site that `zablab page --include` serves has the directory's lessons, experiments, and labs.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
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

/** Serves the built page with the files above until the test ends. Resolves to its URL. */
async function serveCourse(built: string): Promise<string> {
  const include = newFolder();
  mkdirSync(join(include, 'ballots'));
  for (const [path, text] of Object.entries(FILES)) writeFileSync(join(include, path), text);
  const printed = { out: '', err: '' };
  let stop = (): void => undefined;
  const interrupt = new Promise<void>((resolve) => (stop = resolve));
  const ended = pageCommand({ port: '0', include }, memoryTerminal(printed, { interrupt }), built);
  onTestFinished(async () => {
    stop();
    await ended;
  });
  await expect.poll(() => printed.out).toMatch(/^http:/);
  return printed.out.split(' ')[0]!;
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('Learn and the palette list them, and a step runs its own experiment', async () => {
    const [page, url] = [await bench.blank(), await serveCourse(bench.outDir)];
    await page.goto(`${url}#learn`);
    await page.getByRole('heading', { name: GUIDE_TEXT.ownLabs }).scrollIntoViewIfNeeded();
    await saveScreenshot(page, 'included');
    await page.getByRole('link', { name: 'Count the ballots Pick a winner.' }).click();
    await page.getByText('This handout is our own.').waitFor();
    await runCommand(page, 'Warming up', /Lesson$/);
    await page.getByText(/^With one seed, the "startup" time ranges from .+ \(servers=1\) to .+ \(servers=3\)/).waitFor();
    await runCommand(page, 'ballots', /Count the ballots/);
    await page.getByText('This handout is our own.').waitFor();
  });
});
