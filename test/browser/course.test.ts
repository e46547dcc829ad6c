// The path through lessons and labs, the lab editor's aids, and notices that stay with their run.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { lessonAddress } from '../../web/store/lesson-address.ts';
import { GUIDE_TEXT } from '../../web/text/guide.ts';
import { solutionOf } from '../lab/solutions.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { dropText, region, workbench } from './workbench.ts';

const PROTOCOL_LESSON = `name: Protocol
clients: [{ name: alice, servers: s3 }]
script: [until: all serving, until: alice is connected, kill: s1, alice: create /a, kill: s3]
begin: s2 has synced 1.2 && s3 is down
beats:
  - say: We'll restart s1.
    panes: [protocol]
    withhold: [panes]
    do: { start: s1 }
    ask: Which will it save first?
    answers: { The history: s1 has currentEpoch 1, The epoch: otherwise }
    until: s1 has synced 1.2
`;

const link = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true }).first();
const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();

async function write(page: Page, source: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

/** Presses the lesson's main button until a link takes its place. */
async function playLesson(page: Page, number: number): Promise<void> {
  await link(page, `Lesson ${number}`).waitFor();
  await page.waitForFunction(() => {
    document.querySelector<HTMLElement>('.lesson-actions > button:last-child')?.click();
    return document.querySelector('.lesson-actions a') !== null;
  });
}

/** Opens Learn with only what a closed browser keeps. */
async function comeBack(page: Page): Promise<void> {
  await link(page, 'Learn').click();
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
}

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const open = (fragment: string): Promise<Page> => bench.open(fragment, { reducedMotion: 'reduce' });

  test(
    'the suggestions lead from lesson 1 through labs 0 and 1, and the place and the best code are kept',
    { tags: ['release'] },
    async () => {
      const page = await open('#learn');
      await link(page, 'Start lesson 1').click();
      for (const number of [1, 2, 3]) {
        await playLesson(page, number);
        await link(page, number === 3 ? 'Start lab 0' : 'Next lesson').click();
      }

      await write(page, solutionOf('happen'));
      await comeBack(page);
      await link(page, 'Continue lab 0').click();
      await press(page, 'Grade');
      await link(page, 'Continue to lesson 4').click();

      await playLesson(page, 4);
      await page.getByText('Lab 1: Leader election and quorums').waitFor();
      expect(await link(page, 'Skip the lab').getAttribute('href')).toBe('#s=lessons/05-two-crowns');
      await link(page, 'Start lab 1').click();
      expect(await link(page, 'Who becomes the leader?').getAttribute('href')).toBe('#s=lessons/04-who-gets-the-crown');
      await write(page, `// my best\n${solutionOf('vote')}`);
      await press(page, 'Grade');
      await link(page, 'Continue to lesson 5').waitFor();
      await write(page, '// worse');
      await page.getByText('100 of 100 points before your latest changes').waitFor();
      await link(page, 'All labs').click();
      await page.getByRole('link', { name: /Leader election.*✓ 100 of 100/ }).waitFor();
      await page.getByRole('link', { name: 'An exactly-once work queue' }).click();

      await comeBack(page);
      await link(page, 'Start lesson 5').waitFor();
      expect(await page.getByText('✓ 100 of 100').count()).toBe(2);
      expect(await page.getByText('Challenge to solve').count()).toBe(4);
      await page.getByRole('link', { name: /^Lab 1/ }).click();
      await press(page, 'Restore that code');
      await page.getByText('// my best').waitFor();
      await press(page, 'Other versions');
      await page.getByRole('menuitem', { name: /worse/ }).waitFor();
    },
  );

  test(
    "a syntax error is marked before grading, and the report's place leads to its line",
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=sync');
      await write(page, '// one\nconst x = ;\n// three');
      await page.locator('.cm-mistake', { hasText: 'syntax error' }).waitFor();
      await press(page, 'Grade');
      await press(page, /^sync\.ts:2:/);
      await page.keyboard.insertText('1');
      await page.locator('.cm-activeLine', { hasText: 'const x = 1;' }).waitFor();
      await page.locator('.cm-mistake').waitFor({ state: 'detached' });

      await link(page, 'All labs').click();
      await page.getByRole('link', { name: 'Partitions and stale reads' }).click();
      await write(page, 'a: [');
      await page.locator('.cm-mistake').waitFor();
    },
  );

  test(
    "lab 0's scenarios can be read, and both its runs and the home page lead back to it",
    { tags: ['release'] },
    async () => {
      const page = await open('#labs=happen');
      await press(page, 'Scenarios');
      await page.getByRole('menuitem', { name: /^public-4/ }).click();
      await page
        .getByRole('textbox', { name: /^public-4/ })
        .getByText('Your lines begin here')
        .waitFor();

      await press(page, /^Run$/);
      await page.getByRole('menuitem', { name: 'Two leaders at once' }).click();
      await link(page, 'Back to the lab').click();
      await region(page, 'Handout').waitFor();

      await page.goto(page.url().replace(/#.*/, ''));
      await link(page, 'Continue the course').click();
      await link(page, 'Continue lab 0').waitFor();
    },
  );

  test("lab 5's other files can be read, but not edited", { tags: ['release'] }, async () => {
    const page = await open('#labs=repair');
    await press(page, 'shop.ts');
    await page.getByRole('textbox', { name: 'shop.ts' }).getByText("'./session.ts'").waitFor();
    await press(page, 'session.ts');
    expect(await page.getByRole('textbox', { name: 'session.ts' }).getAttribute('aria-readonly')).toBe('true');
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  test(
    "a failed reconfiguration's notice appears only with its run, until one succeeds",
    { tags: ['release'] },
    async () => {
      const page = await open(lessonAddress('lessons/a-cafe-in-every-city', 7));
      const notice = region(page, 'Notices').getByText('numeric IDs');
      const enter = async (command: string): Promise<void> => {
        await page.locator('.zk-input').fill(command);
        await page.keyboard.press('Enter');
      };

      await page.locator('.lesson-say', { hasText: 'reconfig -remove 3' }).waitFor();
      await enter('reconfig -remove paris3,paris4');
      await notice.waitFor();

      await link(page, 'Labs').click();
      await notice.waitFor({ state: 'detached' });
      await dropText(page, '\0\0\0\u0001', 'binary.yaml');
      await region(page, 'Notices').getByText('binary.yaml').waitFor();
      await page.goBack();
      await notice.waitFor();

      await enter('reconfig -remove 3,4');
      await expect.poll(() => page.locator('.notice').count()).toBe(0);
    },
  );

  test('"This attempt is over" goes away with the attempt', { tags: ['release'] }, async () => {
    const page = await open(lessonAddress('lessons/on-two-disks', 9));
    const choose = async (server: string, item: RegExp): Promise<void> => {
      await page.locator(`.lesson-stage [data-name="${server}"]`).getByRole('button').press('Enter');
      await page.getByRole('menuitem', { name: item }).first().press('Enter');
      await page.getByRole('menu').waitFor({ state: 'detached' });
    };

    await page.locator('.lesson-clock').waitFor();
    for (const server of ['s1', 's2', 's3']) await choose(server, /^Start/);
    await page.getByText(GUIDE_TEXT.lost).waitFor();
    await choose('s1', /^Kill/);
    await region(page, 'Notices').getByText('This attempt is over').waitFor();

    await press(page, GUIDE_TEXT.reset);
    await expect.poll(() => page.locator('.notice').count()).toBe(0);
  });

  test(
    "Protocol shows a follower saving the leader's history under Synchronization",
    { tags: ['release'] },
    async () => {
      const page = await open(lessonAddress('lessons/on-two-disks', 1));
      await dropText(page, PROTOCOL_LESSON);
      await page.getByRole('button', { name: 'The history' }).waitFor();

      // The pane's rules would answer the question.
      expect(await page.locator('.lesson-panes').count()).toBe(0);
      await press(page, 'The history');
      await page.getByText(GUIDE_TEXT.right).waitFor();
      const phases = page.locator('.protocol-rules > div', {
        has: page.locator('[aria-current=true]', { hasText: 'accept' }),
      });
      await expect.poll(() => phases.locator('dt').allTextContents()).toEqual(['Synchronization']);
    },
  );
});
