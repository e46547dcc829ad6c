// One short journey through the web UI in each browser engine. The same actions must give the same run as in the
// others, and as in Node.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { readLink } from '../../../src/cli/io/link.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { frameAt } from '../../../web/worker/frame.ts';
import { openSession } from '../../../web/worker/perform-action.ts';
import { builtPage } from '../../browser/built-page.ts';
import { findChromium } from '../../browser/chromium.ts';
import { saveEvidence } from '../../browser/failure-evidence.ts';
import { serveFolder, type StaticHost } from '../../browser/static-host.ts';
import { zablab } from '../../support/command-line.ts';
import { suite, type Tool } from '../../support/suites.ts';
import { NOTHING } from '../../web/moment.ts';
import { PATIENCE, startChromium, startFirefox, startWebKit, type Driver } from './drivers.ts';

function findCommands(commands: string[], packages: string): Tool<string> {
  const areThere = commands.every((command) => spawnSync('sh', ['-c', `command -v ${command}`]).status === 0);
  return areThere ? { found: commands.join() } : { install: `on Debian: apt-get install ${packages}` };
}

const ENGINES = [
  ['browser', startChromium, findChromium()],
  ['webkit', startWebKit, findCommands(['WebKitWebDriver', 'xvfb-run', 'xauth'], 'webkit2gtk-driver xvfb xauth')],
  ['firefox', startFirefox, findCommands(['firefox-esr'], 'firefox-esr')],
] as const;

let driver: Driver;
let host: StaticHost;
let visits = 0;

/**
 * WebDriver doesn't report a page's errors, so the page's first script collects them. That includes those that its
 * workers don't catch.
 */
const COLLECT_ERRORS = `window.errorsSeen = [];
addEventListener('error', ({ message }) => errorsSeen.push(message));
addEventListener('unhandledrejection', ({ reason }) => errorsSeen.push(String(reason)));
console.error = (...values) => errorsSeen.push(values.join(' '));
`;

function watchedPage(): string {
  const folder = builtPage();
  const firstScript = join(folder, 'load-failure.js');
  writeFileSync(firstScript, COLLECT_ERRORS + readFileSync(firstScript, 'utf8'));
  return folder;
}

async function checkErrors(): Promise<void> {
  expect(await driver.evaluate('window.errorsSeen?.splice(0) ?? []'), 'errors in the page').toEqual([]);
}

async function open(fragment: string): Promise<void> {
  await checkErrors();
  const search = `?visit=${++visits}`;
  await driver.open(host.address + search + fragment);
  // Otherwise, the previous page could pass for this one.
  await until(`location.search === '${search}'`);
}

const until = (code: string) => vi.waitUntil(() => driver.evaluate(code), PATIENCE);
const shown = (pattern: RegExp) => until(`document.body.innerText.match(${pattern})?.[0]`);
const hashAt = (event: number) => until(`document.querySelector('.page[data-event="${event}"]')?.dataset.hash`);

/** Clicks with the mouse, once the element has stopped moving. */
async function click(name: RegExp, selector = 'button, a'): Promise<void> {
  const locate = `[...document.querySelectorAll('${selector}')]
    .filter((each) => each.getClientRects().length > 0 && !each.disabled && ${name}.test(each.ariaLabel ?? each.textContent.trim())).slice(0, 1)
    .map((each) => (each.scrollIntoView({ block: 'nearest' }), each.getBoundingClientRect()))
    .map((box) => [box.x + box.width / 2, box.y + box.height / 2].map(Math.round).join())[0]`;

  let point = '';
  await vi.waitUntil(async () => {
    const before = point;
    point = String(await until(locate));
    return point === before;
  }, PATIENCE);

  const [x, y] = point.split(',').map(Number);
  await driver.click(x!, y!);
}

/** Waits until the run rests past an event, and returns the link in the address bar. */
async function restingFragment(pastEvent: number): Promise<string> {
  return String(
    await until(`[document.querySelector('.page').dataset.event]
      .filter((event) => event > ${pastEvent} && location.hash.split('&').includes('e=' + event)).map(() => location.hash)[0]`),
  );
}

/** The same for a built-in scenario, whose hash it checks against Node's. */
async function restingLink(scenario: string, pastEvent: number) {
  const fragment = await restingFragment(pastEvent);
  const { link } = await readLink(fragment);
  const [event, { clicks }] = [link.event!, link];

  const text = readFileSync(`scenarios/${scenario}.yaml`, 'utf8');
  const { hash } = frameAt(openSession({ text, file: scenario, clicks, event }), NOTHING).cursor;
  expect(await hashAt(event)).toBe(hash);
  return { fragment, event, hash, lines: clicks.map(({ line }) => line) };
}

const firstResults = new Map<string, unknown>();

function expectSameInEveryEngine(what: string, result: unknown): void {
  if (firstResults.has(what)) expect(result).toEqual(firstResults.get(what));
  else firstResults.set(what, result);
}

let huntInNode: ReturnType<typeof zablab> | undefined;

// The tag is outside the suites, so that CI doesn't need their browsers.
describe.for(ENGINES)('engine %#', { tags: ['release'] }, ([name, start, tool]) => {
  suite(name, tool, (executable) => {
    beforeAll(async () => {
      host = await serveFolder(watchedPage());
      driver = await start(executable);
    });

    afterEach(async ({ task }) => {
      if (task.result?.state !== 'fail') return checkErrors();
      const read = async () => ({
        picture: await driver.screenshot(),
        structure: String(await driver.evaluate('document.body.innerText')),
      });
      console.error(await saveEvidence(`${name} ${task.name}`, read));
    });

    afterAll(async () => {
      await driver.stop();
      host.close();
    });

    test('an application has the same hash as in Node', async () => {
      const { events, traceHash } = JSON.parse((await zablab(['run', 'apps/master-failover', '--json'])).out);
      await open(`#s=apps/master-failover&e=${events}`);
      expect(await hashAt(events)).toBe(traceHash);
    });

    test('one press in a lesson sends one write', async () => {
      await open('#s=lessons/02-one-two-done');
      await click(/^Send Alice’s write/);
      await shown(/This write is zxid 1\.4/);

      const { lines, hash } = await restingLink('lessons/02-one-two-done', 0);
      expect(lines).toEqual([expect.stringContaining('set /note')]);
      expectSameInEveryEngine('lesson', hash);
    });

    test('a typed command and Next each act once, and the shared link opens that moment', async () => {
      await open('#s=basics/first-steps&seed=1&e=700');
      await hashAt(700);
      await click(/^Command for alice/, 'input, textarea');
      await driver.type('create -s /q\n');
      await shown(/created \/q\d+/);
      const typed = await restingLink('basics/first-steps', 700);
      expect(typed.lines).toEqual([expect.stringContaining('create -s /q')]);

      await click(/^Next( step)?$/);
      const { fragment, event, hash } = await restingLink('basics/first-steps', typed.event);
      expectSameInEveryEngine('Next', hash);

      await open(fragment);
      expect(await hashAt(event)).toBe(hash);
    });

    test("a lab's starter is graded, and fails in the same run", async () => {
      await open('#labs=vote');
      await click(/^Grade/);
      expect(await shown(/\d+ of 100 points/)).toBe('0 of 100 points');

      await click(/^Open the failing run/);
      await shown(/This is where the run goes wrong/);
      const fragment = await restingFragment(0);

      // The command warns if a link's hash isn't that of its own run.
      expect((await zablab(['run', fragment, '--json'])).err).toBe('');
      expectSameInEveryEngine('lab', (await readLink(fragment)).link.hash);
    });

    test('a hunt finds and minimizes the same run as in Node', async () => {
      await open('#hunt');
      await click(/^Remove ZOOKEEPER/);
      await click(/^/, '.hunt-field [role=combobox]');
      await driver.type('ack-before-fsync');
      await click(/^ack-before-fsync/, '[role=option]');
      await click(/^Advanced/, 'summary');
      await click(/^/, '.hunt-seeds input[placeholder="No limit"]');
      await driver.type('2');
      await click(/^Start the hunt/);
      await shown(/Minimized to/);
      await click(/^Open at the violation/);

      huntInNode ??= zablab(['hunt', '--bug', 'ack-before-fsync', '--runs', '2', '--jobs', '1', '--json']);
      const [{ repro, property }] = JSON.parse((await huntInNode).out).found;
      const { event } = runToEnd(openRun(parseScenario(repro, 'found'))).properties.find(
        ({ id }) => id === property,
      )!.violation!;
      expect(await hashAt(event)).toBe(
        frameAt(openSession({ text: repro, file: 'found', event }), NOTHING).cursor.hash,
      );
    });
  });
});
