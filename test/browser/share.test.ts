// Links: both codecs, the browser's and Node's, restore what a link contains. An invalid link is refused with the
// reason.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLink } from '../../src/cli/io/link.ts';
import { simulate, type Violation } from '../../src/index.ts';
import { checkpointEvents, type RunLink } from '../../src/scenario/link.ts';
import { findDivergenceFromLink } from '../../src/scenario/read-link.ts';
import { writeFragment } from '../../src/scenario/share/fragment.ts';
import { readFragment } from '../../src/scenario/share/read-fragment.ts';
import { LINK_DIVERGENCE_TEXT } from '../../web/text/compare.ts';
import { SHARED_LINK_TEXT } from '../../web/text/link.ts';
import { SHARE_TEXT } from '../../web/text/share.ts';
import { suite } from '../support/suites.ts';
import { accessibilityViolations } from './accessibility.ts';
import { findChromium } from './chromium.ts';
import { chooseAction } from './ensemble.ts';
import { serveFolder } from './static-host.ts';
import {
  atEvent,
  chooseScenario,
  dropText,
  eventOf,
  saveScreenshot,
  node,
  region,
  runCommand,
  server,
  titled,
  workbench,
  showInvariants,
} from './workbench.ts';

const plain: RunLink = {
  scenario: { name: 'basics/first-steps' },
  choices: { seed: '42' },
  clicks: [],
  event: 700,
  hash: '0123456789abcdef',
  marks: [],
  lesson: null,
  engine: '0.17.0',
};
const clicks = [
  { after: 500, at: 1_500_000, line: '{"kill":"leader"}' },
  { after: 620, at: 2_000_000, line: '{"alice":"create /a \\"b c\\""}' },
];

test.for<[string, RunLink]>([
  ['a scenario, seed, event and its hash', plain],
  ['no event', { ...plain, event: null, hash: null }],
  ['a seed with any characters', { ...plain, choices: { seed: 'a&b=c #%ä+' } }],
  [
    'preset, mutations and mode',
    { ...plain, choices: { preset: '3.8.0', mutate: ['ack-before-fsync', 'ZOOKEEPER-335'], mode: 'coarse' } },
  ],
  ['no mutations at all', { ...plain, choices: { mutate: ['none'] } }],
  ['clicks', { ...plain, clicks }],
  ['marks of the trace', { ...plain, marks: ['0123', 'abcd'] }],
  ['how far a lesson is told', { ...plain, lesson: 'over.2.1.451000.0.85.412' }],
  ['a text of its own', { ...plain, scenario: { text: 'name: Ünï\nensemble:\n  servers: 5\n' } }],
  ['a version with any characters', { ...plain, engine: '1.0.0-beta&x=%' }],
])('the page and the CLI both read back what a link was made from: %s', async ([, link]) => {
  const fragment = await writeFragment(link);
  expect(await readFragment(fragment)).toEqual({ link, isChanged: false, unknownFields: [] });
  expect(await readLink(`https://zablab.example/deep/path/?embed=stage${fragment}`)).toEqual({
    link,
    isChanged: false,
    unknownFields: [],
  });
});

test('an address without a fragment names no run', async () => {
  expect(await readFragment('')).toBeNull();
  expect(await readFragment('#')).toBeNull();
});

test('a handwritten link needs no checksum or version', async () => {
  expect(await readFragment('#s=basics/first-steps&seed=3')).toMatchObject({
    link: { choices: { seed: '3' }, event: null, engine: null },
    isChanged: false,
  });
});

test('spaces around a seed are ignored', async () => {
  expect((await readFragment('#s=basics/watch&seed=+7%20'))?.link.choices).toEqual({ seed: '7' });
});

test('a truncated link is never mistaken for a complete one', async () => {
  const whole = await writeFragment({ ...plain, clicks });
  for (let length = 2; length < whole.length; length++) {
    const read = await readFragment(whole.slice(0, length)).catch((error: Error) => error);
    expect(read instanceof Error || read?.isChanged, whole.slice(0, length)).toBe(true);
  }
});

test('a link edited by hand opens with a warning', async () => {
  const changed = (await writeFragment(plain)).replace('seed=42', 'seed=43');
  expect(await readFragment(changed)).toMatchObject({ link: { choices: { seed: '43' } }, isChanged: true });
});

test.for([
  ['#seed=1', "doesn't name a scenario"],
  ['#s=basics/first-steps&e=-4', 'but got "-4"'],
  ['#s=basics/first-steps&e=99999999999', 'its event must be a number'],
  [`#s=basics/first-steps&seed=${'9'.repeat(201)}`, 'its seed has 201 characters'],
  ['#s=~%%%', "aren't base64url"],
  ['#s=~_____w', "can't be decoded"],
  ['#s=basics/first-steps&do=zzz', 'its list of actions'],
  ['#s=basics/first-steps&do=a2lsbA', 'but got "kill"'],
  ['#garbage', "doesn't name a scenario"],
  ['#v=2-9.9.9&x=whatever', '9.9.9'],
  ['#v=x&s=basics/first-steps', 'but got "x"'],
])('the page and the CLI reject an invalid link with the same reason: %s', async ([fragment, reason]) => {
  await expect(readFragment(fragment!)).rejects.toThrow(reason!);
  await expect(readLink(fragment!)).rejects.toThrow(reason!);
});

test('a link that is both damaged and edited reports both problems', async () => {
  await expect(readFragment('#k=abc&seed=1')).rejects.toThrow(/name a scenario.*cut off or edited/);
});

test('a scenario that decompresses beyond the size limit is rejected', async () => {
  const bomb = await writeFragment({ ...plain, scenario: { text: 'x'.repeat(2_000_000) } });
  expect(bomb.length).toBeLessThan(10_000);
  await expect(readFragment(bomb)).rejects.toThrow('larger than 1000000 bytes');
  await expect(readLink(bomb)).rejects.toThrow('larger than 1000000 bytes');
});

test('a link with mismatched hashes reports between which events the runs diverge', () => {
  const hashes = (partsAt: number) => (event: number) => (event < partsAt ? '0123456789abcdef' : 'fedcba9876543210');
  const made: RunLink = { ...plain, event: 160, marks: checkpointEvents(160).map(() => '0123') };
  expect(findDivergenceFromLink(made, hashes(161))).toBeNull();
  expect(findDivergenceFromLink(made, hashes(160))).toEqual({ after: 150, upTo: 160 });
  expect(findDivergenceFromLink(made, hashes(45))).toEqual({ after: 40, upTo: 50 });
  expect(findDivergenceFromLink(made, hashes(1))).toEqual({ after: 0, upTo: 10 });
  expect(findDivergenceFromLink({ ...made, marks: [] }, hashes(45))).toEqual({ after: 0, upTo: 160 });
  const shorter = (partsAt: number) => (event: number) => (event > 100 ? null : hashes(partsAt)(event));
  expect(findDivergenceFromLink(made, shorter(45))).toEqual({ after: 40, upTo: 50 });
  expect(findDivergenceFromLink(made, shorter(101))).toBeNull();
});

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);
  const { open, openAt } = bench;

  test('a shared link, iframe, command, and file all describe the same run', async () => {
    const page = await openAt(650);
    await chooseAction(page, 's2', /^Kill/);
    await server(page, 's2', 'Down').waitFor();
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const dialog = page.getByRole('dialog', { name: 'Share', exact: true });
    const address = dialog.getByRole('textbox', { name: 'Link to this moment' });
    await expect.poll(() => address.inputValue()).toMatch(/&do=/);
    await saveScreenshot(page, 'share-dialog');
    const link = await address.inputValue();
    const [event, hash] = [await eventOf(page), await page.locator('.page').getAttribute('data-hash')];
    expect(await dialog.locator(':is(button, input, select, summary):visible').count()).toBeLessThan(10);
    await dialog.getByText(SHARE_TEXT.more).click();
    const command = await dialog.getByRole('textbox', { name: SHARE_TEXT.terminal }).inputValue();
    expect(command).toBe(`npx zablab run '${link}'`);
    expect((await readLink(link)).link).toMatchObject({
      event,
      hash,
      clicks: [{ line: '{"kill":"s2"}' }],
      engine: expect.stringMatching(/^\d/),
    });

    expect((await readLink(link)).link.marks).toHaveLength(15);
    await dialog.getByRole('checkbox', { name: 'Logs' }).check();
    const frame = await dialog.getByRole('textbox', { name: SHARE_TEXT.embed }).inputValue();
    const src = /src="([^"]*)"/.exec(frame)?.[1]?.replaceAll('&amp;', '&');
    expect(await accessibilityViolations(page, '.share')).toEqual([]);
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'hidden' });
    await page.goto(src!);
    await page.locator(`.page:has(.embed-bar)[data-hash="${hash}"]`).waitFor();
    await region(page, 'Logs').waitFor();
    expect(await page.getByRole('tab').count()).toBe(0);
    await saveScreenshot(page, 'share-embedded');
  });

  test('a run shared by a program opens at its violation', { tags: ['release'] }, async () => {
    const sim = simulate({ clients: ['alice'] });
    let isOver = false;
    sim.always('It is never over', () => !isOver);
    const { link, scenario, event } = await sim
      .run(async () => {
        await sim.clients['alice']?.create('/a');
        isOver = true;
        await sim.sleep(10);
      })
      .then(
        () => expect.fail('the property holds'),
        (error: unknown) => error as Violation,
      );

    const linked = await bench.open(link.slice(link.indexOf('#')));
    const dropped = await bench.openAt(1);
    await dropText(dropped, scenario);
    for (const page of [linked, dropped]) {
      await atEvent(page, event);
      await page.locator('.notices').getByText('It is never over').waitFor();
      await showInvariants(page);
      const broken = page.locator('.invariants-violated');
      expect(await broken.innerText()).toContain('It is never over');
    }

    await saveScreenshot(linked, 'mark');
  });

  test('the built page works from any server directory under its security policy and makes no third-party requests', async () => {
    const served = await serveFolder(bench.outDir, '/some/deep/path/');
    try {
      const context = await bench.browser.newContext({ viewport: { width: 1280, height: 800 } });
      const page = await context.newPage();
      const requested: string[] = [];
      const refused: string[] = [];
      page.on('request', (request) => requested.push(request.url()));
      page.on('console', (message) => refused.push(message.text()));
      page.on('pageerror', (error) => refused.push(error.message));
      await page.goto(`${served.address}#s=basics/first-steps&seed=1&e=650`);
      await atEvent(page, 650);
      const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content');
      expect(policy).not.toContain("'unsafe-");
      expect(policy).toContain("default-src 'none'");
      await page.evaluate(() =>
        document.addEventListener('securitypolicyviolation', ({ violatedDirective }) => console.log(violatedDirective)),
      );

      for (const tab of await page.getByRole('tab').all()) await tab.click();
      await page.getByRole('button', { name: 'Edit scenario' }).click();

      // Types the text key by key. Playwright's fill() would make the browser add styles to it.
      await page.getByRole('textbox', { name: 'Scenario (YAML)' }).press('Control+a');
      await page.keyboard.type('name: mine\nensemble: { servers: 4 }');
      await page.keyboard.press('Control+Enter');
      await server(page, 's4').waitFor();

      // A menu keeps the items that it opened with, and s1 is down until the run starts it.
      await server(page, 's1', '(Looking|Follower)').waitFor();
      await chooseAction(page, 's1', /^Kill/);
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await page.getByRole('dialog').waitFor();
      bench.expectError(/^(Connecting to|Fetch API cannot load) .*Content Security Policy/);
      expect(
        await page.evaluate(() =>
          fetch('./').then(
            () => 'fetched',
            () => 'refused',
          ),
        ),
      ).toBe('refused');

      expect(await page.workers()[0]!.evaluate(() => [typeof fetch, typeof XMLHttpRequest, typeof WebSocket])).toEqual(
        Array(3).fill('undefined'),
      );

      expect(requested.filter((url) => !url.startsWith(served.address) && !url.startsWith('data:'))).toEqual([]);
      expect(refused.filter((text) => !/connect-src|Fetch API cannot load|Connecting to/.test(text))).toEqual([]);
    } finally {
      served.close();
    }
  });

  test('content from a link or file is always rendered as text', async () => {
    const evil = '"><img src=x onerror="document.title=\'owned\'"><script>document.title="owned"</script>';
    const text = `name: ${JSON.stringify(evil)}\nabout: ${JSON.stringify(evil)}\nclients: [alice]\nscript:\n  - until: all serving\n  - say: ${JSON.stringify(evil)}\n`;
    const hostile = await writeFragment({
      ...plain,
      scenario: { text },
      event: 700,
      hash: null,
      clicks: [{ after: 650, at: 0, line: JSON.stringify({ alice: 'create /x <img/src=x/onerror=alert(1)>' }) }],
      engine: evil.slice(0, 30),
    });

    const page = await open(hostile);
    await page.locator('.page[data-phase="ready"]').waitFor();
    for (const tab of await page.getByRole('tab').all()) await tab.click();
    await page.getByRole('button', { name: 'Edit scenario' }).click();
    await titled(page, evil).waitFor();
    await page.getByText('This link is from version').waitFor();
    expect(await page.title()).toBe(`${evil} · Zablab`);
    expect(await page.locator('img').count()).toBe(0);
    const follow = async (scenario: RunLink['scenario']): Promise<void> =>
      void (await page.goto(bench.address + (await writeFragment({ ...plain, scenario, event: null, hash: null }))));
    for (const key of ['__proto__', 'constructor', 'toString']) {
      await follow({ text: `name: x\n${key}: { polluted: true }\n` });
      await region(page, 'Scenario')
        .getByText(new RegExp(`"${key}"`))
        .first()
        .waitFor();
      expect(await page.evaluate(() => 'polluted' in {})).toBe(false);
    }

    await follow({ name: '../../package' });
    await page.getByText('which doesn’t exist').waitFor();
  });

  test(
    "the browser's Back button returns to the previous scenario at the event where it was left",
    { tags: ['release'] },
    async () => {
      const page = await openAt(650, 'failures/leader-crash');
      await page.waitForFunction(() => location.hash.includes('&e=650&'));
      const entries = (): Promise<number> => page.evaluate(() => history.length);
      const before = await entries();
      await page.locator('.page').press('ArrowRight');
      await atEvent(page, 651);
      await chooseScenario(page, 'first-steps');
      await page.waitForFunction(() => location.hash.includes('s=basics/first-steps'));
      await dropText(page, 'name: Mine\nensemble:\n  servers: 5\n');
      await page.waitForFunction(() => location.hash.includes('s=~'));
      expect(await entries()).toBe(before + 2);
      await page.goBack();
      await titled(page, 'First steps').waitFor();
      await page.goBack();
      await atEvent(page, 651);
      await titled(page, 'Leader crash').waitFor();
      await page.goForward();
      await titled(page, 'First steps').waitFor();
    },
  );

  test(
    'over plain HTTP, where there is no clipboard, the link is selected for manual copying',
    { tags: ['release'] },
    async () => {
      const context = await bench.browser.newContext();
      const elsewhere = 'http://classroom.example/';
      await context.route(`${elsewhere}**`, async (route) => {
        const response = await context.request.get(route.request().url().replace(elsewhere, bench.address));
        await route.fulfill({ response });
      });

      const page = await context.newPage();
      await page.goto(`${elsewhere}#s=basics/first-steps&seed=1&e=300`);
      await atEvent(page, 300);
      expect(await page.evaluate(() => isSecureContext)).toBe(false);
      const selected = (): Promise<string> => page.evaluate(() => String(getSelection()));
      await page.locator('.page').press('g');
      await expect.poll(selected).toMatch(/^http:.*&e=300&/);
      await page.getByText(SHARE_TEXT.more).click();
      await page.getByRole('button', { name: `Copy: ${SHARE_TEXT.terminal}` }).click();
      await page
        .getByRole('button', { name: `Copy: ${SHARE_TEXT.terminal}` })
        .getByText('Press Ctrl+C')
        .waitFor();

      expect(await selected()).toMatch(/^npx zablab run/);
    },
  );

  test('a link from another version says so and shows where its run diverges', { tags: ['release'] }, async () => {
    const page = await openAt(320);
    const marks = ['0000'];
    const made = { ...plain, choices: { seed: '1' }, event: 320, hash: '0123456789abcdef' };
    await page.goto(bench.address + (await writeFragment({ ...made, engine: '9.9.9', marks })));
    await page.getByText(SHARED_LINK_TEXT.otherRun).waitFor();
    await page.getByText('The two runs have diverged by event 20. The link is from version 9.9.9').waitFor();

    // The page for comparing runs also compares a link's run with the same run in this version.
    await page.getByRole('button', { name: 'Show where they diverge' }).click();
    await page.getByRole('heading', { name: LINK_DIVERGENCE_TEXT.question }).waitFor();
    const hash = await page.locator('.page').getAttribute('data-hash');
    await page.goto(bench.address + (await writeFragment({ ...made, hash, engine: '9.9.9' })));
    await page.getByText('The two runs are identical up to event 320').waitFor();
    await saveScreenshot(page, 'share-version');
  });

  test("a recorded session shows its clients and description, and its link restores the user's actions", async () => {
    const page = await openAt(1);
    await dropText(page, readFileSync('test/kept/lock-expired.ndjson', 'utf8'));
    const client = (state: string): RegExp => new RegExp(`^(client )?127\\.0\\.0\\.1:51806 ${state}`);
    await page.waitForFunction(() => location.hash.includes('s=~'));

    // Both clients are connected at this event.
    await runCommand(page, 'event 568');
    await atEvent(page, 568);
    await node(page, client('')).and(page.locator('[id^=node-]')).click();
    await page.getByRole('menuitem', { name: /^Isolate/ }).click();
    await node(page, client('isolated')).waitFor();
    await page.getByRole('button', { name: 'Edit scenario' }).click();
    await page.getByRole('heading', { name: 'Recorded session' }).waitFor();
    await region(page, 'Scenario').getByText('cut-off').waitFor();
    await saveScreenshot(page, 'recorded-session');
    const link = (): string => new URL(page.url()).hash;
    await expect.poll(async () => (await readFragment(link()))?.link.clicks.length).toBe(1);
    const again = await open(link());
    await node(again, client('isolated')).waitFor();
  });

  test(
    'a file dropped on the page runs, and an invalid scenario is rejected with a message',
    { tags: ['release'] },
    async () => {
      const page = await openAt(100);
      const drop = (name: string, content: string | number[]): Promise<void> =>
        page.evaluate(
          ([called, made]) => {
            const data = new DataTransfer();
            data.items.add(new File([typeof made === 'string' ? made : new Uint8Array(made)], called));
            document
              .querySelector('main')
              ?.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));
          },
          [name, content] as const,
        );

      await drop('five.yaml', 'name: Five\nensemble: { servers: 5 }\n');
      await server(page, 's5').waitFor();
      await drop('picture.png', [0x89, 0x50, 0x4e, 0x47, 0, 0xff]);
      await page.getByText("picture.png isn't UTF-8 text").waitFor();
      await drop('huge.yaml', 'x'.repeat(1_000_001));
      await page.getByText('huge.yaml is 1001 kB').waitFor();
      await server(page, 's5').waitFor();
      await drop('none.yaml', '{ not: [a scenario');
      await page.getByText('The panes show the last valid run.').waitFor();

      // The invalid scenario can be corrected in the editor, and the open run continues.
      await page
        .getByRole('textbox', { name: 'Scenario (YAML)' })
        .getByText('{ not: [a scenario', { exact: true })
        .waitFor();

      await server(page, 's5').waitFor();
      await page.getByRole('slider', { name: 'Event' }).fill('50');
      await atEvent(page, 50);
      await page.evaluate(() => (location.hash = '#s=basics/no-such'));
      await page.getByText(SHARED_LINK_TEXT.cannotOpen).waitFor();
      await page.waitForFunction(() => location.hash.startsWith('#k='));
      await atEvent(page, 50);
      await drop('three.yaml', 'name: Three\n');
      await server(page, 's5').waitFor({ state: 'detached' });
      expect(await page.locator('.notice').count()).toBe(0);
    },
  );
});
