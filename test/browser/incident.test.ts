// A user opens the logs and data directories of real servers in the browser.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { fixtures } from '../datadir/files.ts';
import { frozen } from '../serverlog/entries.ts';
import { logLine, sample, sixIncidents } from '../serverlog/read.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { workbench } from './workbench.ts';

async function drop(page: Page, name: string, text: string, encoding: BufferEncoding = 'utf8'): Promise<void> {
  await page.evaluate(
    ([file, bytes]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], file));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [name, [...Buffer.from(text, encoding)]] as const,
  );
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open } = bench;

  test('the incident report gives the verdict, quotes the logs, and opens a matching scenario', async () => {
    const page = await open('#incident');
    await page.getByRole('button', { name: 'Try an example' }).click();
    await page.getByRole('heading', { name: 'The leader, s3, froze for at least 12 seconds' }).waitFor();
    await page.getByText('Two leaders for 8.5 s').waitFor();
    await page.getByRole('button', { name: 's2.txt:201' }).click();
    await page.getByRole('dialog').locator('li[aria-current]', { hasText: 'Leader@' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /^Step through all/ }).click();
    await page.getByRole('slider', { name: 'Events' }).press('End');
    await page.locator('.incident-events li[aria-current]', { hasText: '18:49:55.676' }).waitFor();
    expect(await accessibilityViolations(page, '.incident')).toEqual([]);

    // The user's own logs replace the example, and can be removed one by one.
    await page.getByRole('button', { name: 'Remove Example logs' }).waitFor();
    const [s1 = '', , s3 = ''] = frozen({});
    await drop(page, 'one.log', s1);
    await page.getByRole('heading', { name: 's1 loses its leader, which stopped responding' }).waitFor();
    await drop(page, 'three.log', s3);
    await page.getByRole('button', { name: 'Remove three.log' }).click();
    await page.getByRole('heading', { name: 's1 loses its leader, which stopped responding' }).waitFor();
    await page.getByRole('button', { name: 'See a similar failure' }).click();
    await page.getByText('Deposed leader').first().waitFor();
  });

  test(
    'a log dropped on the home page opens its report, and unknown warnings are listed',
    { tags: ['release'] },
    async () => {
      const page = await bench.blank();
      await page.goto(bench.address);
      await page.getByRole('heading').first().waitFor();
      await drop(page, 'zookeeper.log', logLine(0, 1, 'WARN', 'The <b>widget</b> failed'));
      await page.getByRole('heading', { name: 'No root cause found' }).waitFor();
      await page.getByText("1 of 1 warnings and errors wasn't recognized").waitFor();
      await page.getByText('The <b>widget</b> failed').first().waitFor();
      await drop(page, 's2.txt', sample('faults/heap-is-full.txt'), 'utf16le');
      await page.getByRole('heading', { name: "s2's Java heap is full" }).waitFor();
    },
  );

  test('choosing an incident shows its evidence', { tags: ['release'] }, async () => {
    const page = await open('#incident');
    await page.getByRole('button', { name: 'Try an example' }).waitFor();
    await drop(page, 'zookeeper.log', sixIncidents());
    await page.getByRole('heading', { name: 's1 and s3 were down, so s2 lost its quorum' }).waitFor();
    await page.getByRole('button', { name: /^10:08:36/ }).click();
    await page.getByRole('heading', { name: 'The leader, s3, froze for at least 20 seconds' }).waitFor();
    await page.getByText('s3 resumes and steps down.').waitFor();
    expect(await accessibilityViolations(page, '.incident-choices')).toEqual([]);
  });

  test('a dropped zoo.cfg or Compose file is checked', { tags: ['release'] }, async () => {
    const page = await open('#incident');
    await page.getByRole('button', { name: 'Try an example' }).waitFor();
    await drop(page, 'zoo.cfg', 'dataDir=/data\nclientPort=2181\nsnapcount=9\n');
    await page.getByText('Starts', { exact: true }).waitFor();
    await drop(page, 'compose.yaml', '\ufeffname: shop\nservices:\n  zk: { image: bitnami/zookeeper }\n', 'utf16le');
    await page.getByText('Refused: the image needs ALLOW_ANONYMOUS_LOGIN').waitFor();
  });

  test(
    'a parent of dataDir and dataLogDir opens as one server, which can be simulated',
    { tags: ['release'] },
    async () => {
      const page = await open('#incident');
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('button', { name: 'Choose a directory' }).click(),
      ]);

      await chooser.setFiles(`${fixtures}3.8.0-separate-logs`);
      await page.getByText('replays 11 transactions through 2.2').waitFor();
      expect(await accessibilityViolations(page, '.incident')).toEqual([]);
      await page.getByRole('button', { name: 'Simulate from here' }).click();
      await page.getByText('From data directories').first().waitFor();
    },
  );
});
