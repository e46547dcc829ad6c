// Story from a scenario's opening to its end, and the panes that it replaced.

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { DEFAULT_ADDRESS } from '../../web/store/route.ts';
import { everyNth } from '../support/sample.ts';
import { suite } from '../support/suites.ts';
import { scenarioText } from '../web/moment.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import {
  latestResult,
  openCard,
  server,
  showStory,
  atEvent,
  currentSentence,
  dropText,
  glimpse,
  saveScreenshot,
  titled,
  eventOf,
  openPanel,
  region,
  runCommand,
  storyRows,
  workbench,
} from './workbench.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name });

/** Whether nothing covers or clips the middle of the element. */
const isInView = (element: Locator): Promise<boolean> =>
  element.evaluate((self) => {
    const { x, y, width, height } = self.getBoundingClientRect();
    return self.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

/** The text of the parts that are wholly in view, in Story's list and in its chart. */
const textsInView = (page: Page, selector: string): Promise<string[]> =>
  storyRows(page)
    .locator(selector)
    .evaluateAll((parts) =>
      parts.flatMap((part) => {
        const { top, bottom, height } = part.getBoundingClientRect();
        const boxes = ['.story-list', '.sequence-rows'].flatMap(
          (box) => part.closest(box)?.getBoundingClientRect() ?? [],
        );
        return height > 0 && boxes.every((box) => top >= box.top - 1 && bottom <= box.bottom + 1)
          ? part.textContent
          : [];
      }),
    );

const ARROW_ROWS = '.sequence-row:has(.sequence-arrow)';

const EMBEDDED_SUBJECTS = [
  ['now', '.story-row'],
  ['guide', '.story-point'],
  ['events', '.event-line'],
  ['invariants', '.invariants'],
  ['console', '.zk-lines'],
  ['protocol', '.protocol-rules'],
  ['election', '.election-title'],
  ['timeline', '.lanes-name'],
  ['messages', '.sequence-row'],
] as const;

suite('browser', findChromium(), (chromium) => {
  const { open, openAt, openFast } = workbench(chromium);

  test(
    "the prompt prints zkCli's output where a row says less, and explains the shell's own commands",
    { tags: ['release'] },
    async () => {
      const page = await open(DEFAULT_ADDRESS, LAPTOP);
      const prompt = page.getByRole('textbox', { name: 'Command for alice' });
      const output = page.getByRole('textbox', { name: 'Output of the command' });
      const send = async (text: string): Promise<void> => {
        await prompt.fill(text);
        await prompt.press('Enter');
      };

      await send('get /nothing\nls /\nstat /online/bob');
      await expect
        .poll(() => output.inputValue())
        .toMatch(
          /^> get \/nothing\nNode does not exist.*\n> ls \/\n\[alice.*\n> stat \/online\/bob\ncZxid[^]*ephemeralOwner/,
        );

      await page.getByRole('button', { name: 'Kill the leader' }).click();
      await output.waitFor({ state: 'detached' });
      await send('help');
      await expect.poll(() => output.inputValue()).toMatch(/^> help\nZKCLI’S COMMANDS\n/);
      await send('history');
      await expect.poll(() => output.inputValue()).toContain('Press Up');
      await send('ls2 /');
      await page.getByText('Did you mean ls -s?').waitFor();
      await prompt.pressSequentially('ls /');
      expect(await prompt.inputValue()).toBe('ls /');
    },
  );

  test('a scenario shows what comes next and its end, where Next stops and offers to go on', async () => {
    const page = await open('#s=services/configuration', LAPTOP);
    const end = button(page, /The end: \d+ expectations to check/);
    await expect.poll(() => isInView(end)).toBe(true);
    expect(await storyRows(page).getByText('BADVERSION').count()).toBe(0);
    const opening = await eventOf(page);

    await button(page, /Still to come: operator2/).click();
    await currentSentence(page).getByText('operator2 has no connection').waitFor();
    await page.locator('.timeline-clock', { hasText: /step \d+ of \d+/ }).waitFor();
    await openPanel(page, 'Inspect');
    await page.locator('.timeline-caption', { hasText: 'operator2 has no connection' }).waitFor();
    await openPanel(page, 'Story');

    await end.click();
    await storyRows(page)
      .getByText(/^(\d+) of \1 expectations were met/)
      .waitFor();

    await storyRows(page).getByText('BADVERSION').waitFor();
    const last = await eventOf(page);
    for (const key of ['n', 'n', 'p']) await page.keyboard.press(key);
    await expect.poll(() => eventOf(page)).toBeLessThan(last);
    await page.keyboard.press('n');
    await atEvent(page, last);
    expect(await accessibilityViolations(page, '.story')).toEqual([]);

    await button(page, 'Keep running').click();
    await expect.poll(() => eventOf(page)).toBeGreaterThan(last);
    await button(page, /The end/).click();
    await button(page, 'Replay').click();
    await expect.poll(() => eventOf(page)).toBeLessThan(opening + 100);
  });

  test('a failed line has a row, with what was found and why', { tags: ['release'] }, async () => {
    const page = await openAt(100, 'basics/first-steps', LAPTOP);
    await dropText(page, 'name: Unmet\nscript:\n  - until: all serving\n  - check: s1 is LEADING\n');
    await titled(page, 'Unmet').waitFor();
    await runCommand(page, '1s');
    await button(page, /Scenario line 4 failed: check: s1 is LEADING .*FOLLOWING/).waitFor();
    await storyRows(page).getByText('Why?').click();
    await storyRows(page).locator('.line-why').waitFor();
    await saveScreenshot(page, 'story-failed-line');
    expect(await accessibilityViolations(page, '.story')).toEqual([]);
  });

  test("a failed expectation's explanation opens in view, even after scrolling", { tags: ['release'] }, async () => {
    const page = await openAt(100, 'basics/first-steps', LAPTOP);
    const failover = '{ kill: leader, as: old }, until: new leader, start: old, until: all serving';
    const script = `until: all serving, a: create /x 1, ${failover}, ${failover}`;
    await dropText(page, `name: Unmet\nclients: [a]\nscript: [${script}]\nexpect: [/x = 2 on leader]\n`);
    await titled(page, 'Unmet').waitFor();
    await button(page, /The end/).click();
    const why = page.locator('.story-verdict').getByText('Why?');
    // Story follows the present by itself, until its reader scrolls.
    await why.evaluate((summary) => summary.scrollIntoView({ block: 'end' }));
    await why.click();
    await expect.poll(() => isInView(storyRows(page).locator('.line-why li').last())).toBe(true);
  });

  test(
    'a fresh page plays a kill, and then a start, to a rest that shows what each did',
    { tags: ['release'] },
    async () => {
      const page = await openFast('#s=basics/live-group&seed=1&e=882', { viewport: LAPTOP.viewport });
      await atEvent(page, 882);
      await button(page, 'Kill the leader').click();
      await server(page, 's3', 'Down').waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).click();
      await latestResult(page).waitFor();

      await expect.poll(() => textsInView(page, ARROW_ROWS)).toHaveLength(10);
      expect(await textsInView(page, '.story-reasons, .story-heading, .result-row')).toEqual([
        'You killed s3. s1 and s2 lose their connections to it, drop alice and bob, and start an election.',
        's2 takes over from s3',
        expect.stringMatching(/^No write was possible for \d+ ms\. No confirmed write was lost\. Details$/),
      ]);

      await page.locator('output', { hasText: 'You killed s3. No write was possible' }).waitFor({ state: 'attached' });

      // Only one of the chart and the card fits, and the next action takes the card's place.
      await openCard(page);
      await expect.poll(() => isInView(button(page, 'Why?'))).toBe(true);
      expect(await page.locator('.story-open').count()).toBe(0);
      await button(page, /^Start/).click();
      await page.locator('.story-open[data-lasting]').waitFor();
      await expect
        .poll(() => textsInView(page, `[data-action], ${ARROW_ROWS}`).then(String))
        .toMatch(/You started s3.*DIFF.*UPTODATE/);

      expect(await region(page, 'Result').count()).toBe(0);
    },
  );

  test(
    'on the first screen, clicks alone show znodes that survive a failover, and one that ends with its session',
    { tags: ['release'] },
    async () => {
      const page = await openFast(DEFAULT_ADDRESS, { viewport: LAPTOP.viewport });
      const members = page.locator('.znode[data-kind=ephemeral]');
      await button(page, 'Kill the leader').click();
      await server(page, 's3', 'Down').waitFor();
      await latestResult(page).or(storyRows(page).getByText('takes over')).first().waitFor();
      await expect
        .poll(() => members.allTextContents())
        .toEqual(['alice', 'bob'].map((name) => expect.stringContaining(`owned by ${name}`)));

      await button(page, 'Kill bob').click();
      await glimpse(page, '.znode', 'its session expires in');
      await storyRows(page).getByText('bob’s session expires, so ZooKeeper deletes /online/bob.').waitFor();
      await expect.poll(() => members.count()).toBe(1);
    },
  );

  test('a kill whose election has more rows keeps them all in view too', { tags: ['release'] }, async () => {
    const page = await openAt(760, 'basics/live-ensemble', LAPTOP);
    await button(page, 'Kill the leader').click();
    await server(page, 's3', 'Down').waitFor();
    await runCommand(page, '7s');
    await latestResult(page).waitFor();
    await expect.poll(() => textsInView(page, '.sequence-row')).toHaveLength(19);
  });

  test(
    'an isolation merges its votes but keeps every phase, and shows its card too if there is room',
    { tags: ['release'] },
    async () => {
      const page = await openAt(900, 'basics/live-ensemble', LAPTOP);
      await button(page, 'Isolate the leader').click();
      await currentSentence(page).getByText('You isolated').waitFor();
      await runCommand(page, '25s');
      const told = (): Promise<string> =>
        textsInView(page, '.story-reasons, .story-sentence, .sequence-row, .result-row').then(String);
      await expect
        .poll(told)
        .toMatch(
          /You isolated s3.*heard nothing from s\d.*cut off.*s2 wins: same zxid.*LEADERINFO.*UPTODATE.*No write was possible/,
        );

      expect(await accessibilityViolations(page, '.story')).toEqual([]);
      expect(await page.locator('.story-end').count()).toBe(0);

      await page.setViewportSize({ width: 1920, height: 1200 });
      await expect.poll(() => isInView(button(page, 'Why?'))).toBe(true);
      expect(await told()).toMatch(/vote s2.*LEADERINFO.*UPTODATE/);

      await page.setViewportSize(LAPTOP.viewport);
      await button(page, 'Edit scenario').click();
      await openPanel(page, 'Story');
      await expect.poll(() => isInView(page.locator('.result-row'))).toBe(true);
    },
  );

  test(
    'seven servers rest with the winner and the whole handshake in view, or with only the sentence in a low window',
    { tags: ['release'] },
    async () => {
      const page = await openAt(100, 'basics/first-steps', LAPTOP);
      await dropText(page, scenarioText('basics/live-group').replace('servers: 3', 'servers: 7'));
      await server(page, 's7', 'Leader').waitFor();
      for (const line of ['3s', 'kill: leader', '8s']) await runCommand(page, line);
      const told = (): Promise<string> => textsInView(page, `.story-sentence, ${ARROW_ROWS}, .result-row`).then(String);
      await expect
        .poll(told)
        .toMatch(/s6 wins: same zxid, highest ID.*FOLLOWERINFO.*ACKEPOCH.*DIFF.*UPTODATE.*No write was possible/);

      await page.setViewportSize({ width: 1366, height: 520 });
      await expect.poll(told).toMatch(/^s6 wins the election\.[^›]*No write was possible/);
      expect(await page.locator('.story-open .sequence-names').isVisible()).toBe(false);
    },
  );

  test('after a takeover, the caption says who leads, and the steps below the chart are a click away', async () => {
    const page = await openAt(882, 'basics/live-group', LAPTOP);
    await page
      .getByRole('treeitem', { name: /^online/ })
      .locator('b')
      .click();
    await button(page, 'Isolate the leader').click();
    await button(page, /^Heal:/).waitFor();
    await runCommand(page, '27s');

    // Inspect has the znode, and leaves room for the result.
    await page.locator('.results .result-row').click();
    await page.locator('.result-close').click();
    const caption = region(page, 'Timeline').locator('.timeline-caption', { hasText: /^s2 (leads|is the new leader)/ });
    await expect.poll(() => isInView(caption)).toBe(true);
    expect(await page.locator('.timeline-caption').count()).toBe(1);

    const later = storyRows(page).locator('.story-open ~ .story-row');
    await button(page, `${await later.count()} later steps`).click();
    await expect.poll(() => isInView(later.first())).toBe(true);
    expect(await later.first().locator(':focus').count()).toBe(1);
  });

  test(
    "Watch sets a watch at once, and the servers' cards list the znode's children",
    { tags: ['release'] },
    async () => {
      const page = await openFast('#s=basics/live-group&seed=1&e=882', LAPTOP);
      await atEvent(page, 882);
      const prompt = page.locator('.zk-input').first();
      await prompt.fill('get /half');
      await page
        .getByRole('treeitem', { name: /^online/ })
        .locator('b')
        .click();
      await page.getByRole('button', { name: 'Watch', exact: true }).click();
      await page.locator('.znode-watch', { hasText: 'Watched by alice' }).waitFor();
      expect(await prompt.inputValue()).toBe('get /half');
      await server(page, 's1').getByText('[alice, bob]').waitFor();

      for (const line of ['kill: bob', '40s']) await runCommand(page, line);
      await server(page, 's1').getByText('[alice]').waitFor();
    },
  );

  test('the folded result names a lost session, and leads to its reason', { tags: ['release'] }, async () => {
    const page = await openAt(882, 'basics/live-group', LAPTOP);
    await button(page, 'Isolate the leader').click();
    await currentSentence(page).getByText('You isolated').waitFor();
    await runCommand(page, '27s');
    const loss = button(page, /^bob lost its session/);
    await expect.poll(() => isInView(loss)).toBe(true);
    await expect.poll(() => textsInView(page, ARROW_ROWS)).toHaveLength(8);
    expect(await accessibilityViolations(page, '.story')).toEqual([]);

    await loss.click();
    await expect.poll(() => isInView(currentSentence(page).getByText('bob gives up its session'))).toBe(true);
    await page.locator('.countdown', { hasText: 'old session' }).waitFor();
    await page.locator('.scene-subject', { hasText: 's3 is looking for a leader' }).waitFor();
  });

  test(
    'a harmless fault takes one row, and a lost write opens its steps, and else its card',
    { tags: ['release'] },
    async () => {
      const page = await openAt(740, 'basics/live-ensemble', LAPTOP);
      await runCommand(page, 'clock: { server: s1, speed: 101% }');
      await runCommand(page, '8s');
      await latestResult(page).getByText('Writes weren’t interrupted').waitFor();
      expect(await region(page, 'Result').count()).toBe(0);

      for (const line of ['kill: all', 'wipe: [s1, s2, s3]', 'start: all', '30s']) await runCommand(page, line);
      await page.locator('.violation-steps').waitFor();
      await showStory(page, 'Main steps');
      await region(page, 'Result')
        .getByRole('heading', { name: /confirmed writes were lost/ })
        .waitFor();
    },
  );

  test.for(everyNth(EMBEDDED_SUBJECTS, 4, 2))(
    '?embed=%s keeps its subject',
    { tags: ['release'] },
    async ([name, part]) => {
      const page = await open(`?embed=${name}#s=basics/first-steps&seed=1&e=650`);
      await page.locator(part).first().waitFor();
      expect(await page.locator('[data-pane]').count()).toBe(1);
    },
  );

  test(
    '?embed=violation shows the numbered steps, at the moment that the link names',
    { tags: ['release'] },
    async () => {
      const page = await open('?embed=violation#s=bugs/zookeeper-4643&timing=simple&e=880');
      await page.locator('.violation-steps').waitFor();
      expect(await eventOf(page)).toBe(880);
    },
  );
});
