import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { suite } from '../support/suites.ts';
import { findChromium } from './chromium.ts';
import { runCommand, titled, workbench } from './workbench.ts';

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test("the header's search opens the manual, and the manual's search opens a lesson", async () => {
    const page = await bench.open('#docs=tutorial');
    const box = page.getByRole('searchbox', { name: 'Search the docs' });
    await box.fill('quorum');
    await runCommand(page, 'how do I export grades to Moodle', /^Moodle/);
    await page.getByRole('heading', { name: 'Moodle', exact: true }).waitFor();
    await box.fill('how is the leader chosen');
    await page.getByRole('article').getByRole('link').first().click();
    await page.locator('.lesson').waitFor();
    expect(page.url()).toContain('lessons/04-');
  });

  test('Back returns to the results, from the manual, an overview, or a lesson', { tags: ['release'] }, async () => {
    const page = await bench.open('#docs=tutorial');
    const box = page.getByRole('searchbox', { name: 'Search the docs' });
    for (const [query, opened] of [
      ['what is a zxid', '[data-found]'],
      ['single system image', '[data-found]'],
      ['how is the leader chosen', '.lesson'],
    ] as const) {
      await box.fill(query);
      await page.getByRole('article').getByRole('link').first().click();
      await page.locator(opened).waitFor();
      await page.goBack();
      await page.getByRole('heading', { name: query }).waitFor();
      expect(await box.inputValue()).toBe(query);
    }

    // A search that the reader has cleared stays cleared.
    await box.fill('');
    await page.getByRole('link', { name: 'Bugs', exact: true }).click();
    await box.waitFor({ state: 'detached' });
    await page.goBack();
    await page.getByRole('heading', { name: 'Tutorial', exact: true }).waitFor();
  });

  test(
    'a result opens at its term, rule, or row, and a ticket that is missing is called that',
    { tags: ['release'] },
    async () => {
      const page = await bench.open('#docs=tutorial');
      const box = page.getByRole('searchbox', { name: 'Search the docs' });
      const expectFound = async (text: string): Promise<void> => {
        const place = page.locator('[data-found]', { hasText: text });
        await place.waitFor();
        const isInView = await place.evaluate((element) => {
          const { top, bottom } = element.getBoundingClientRect();
          return top >= 0 && bottom <= innerHeight;
        });
        expect([text, isInView, await page.locator('.error').count()]).toEqual([text, true, 0]);
      };

      await box.fill('ZOOKEEPER-706');
      await page.getByText("ZOOKEEPER-706 isn't modeled").waitFor();
      await box.fill('what is a zxid');
      await page.getByRole('article').getByRole('link').first().click();
      await expectFound('A transaction ID');
      await runCommand(page, 'single system image', /^Single system image/);
      await expectFound('never have older data');
      await runCommand(page, 'A server stops serving clients', /^A server stops serving clients/);
      await expectFound('A server stops serving clients');
    },
  );

  test(
    'a link from another site opens in both boxes without contacting it, and Share says so',
    { tags: ['release'] },
    async () => {
      let connections = 0;
      const other = createServer((socket) => ((connections += 1), socket.destroy())).listen(0, '127.0.0.1');
      onTestFinished(() => void other.close());
      await once(other, 'listening');
      const site = `http://127.0.0.1:${(other.address() as AddressInfo).port}/zablab/`;
      const page = await bench.open('#docs=tutorial');
      const box = page.getByRole('searchbox', { name: 'Search the docs' });
      await box.fill('3.9.9');
      await page.getByText('so it assumes the bugs of 3.9.7').waitFor();
      await box.fill(`${site}#s=basics/first-steps&seed=1&e=100`);
      await box.press('Enter');
      await titled(page, 'First steps').waitFor();
      await runCommand(
        page,
        `${site}?${'long'.repeat(200)}#s=failures/leader-crash&preset=3.9.7&e=100`,
        /Open this link/,
      );

      await titled(page, 'Leader crash').waitFor();
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await page.getByText('open Docs there, and paste the link into the search box').waitFor();
      expect([page.url().startsWith(bench.address), connections]).toEqual([true, 0]);
    },
  );
});
