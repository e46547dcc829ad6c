// A short walk through the web UI in the engines of Safari and Firefox.

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { builtPage } from '../../browser/built-page.ts';
import { serveFolder, type StaticHost } from '../../browser/static-host.ts';
import { zablab } from '../../support/command-line.ts';
import { isRequired, suite } from '../../support/suites.ts';
import { PATIENCE, startFirefox, startWebKit, type Driver } from './drivers.ts';

const ENGINES = [
  ['webkit', startWebKit, 'webkit2gtk-driver, xvfb, and xauth'],
  ['firefox', startFirefox, 'firefox-esr'],
] as const;

let driver: Driver;
let host: StaticHost;
let visits = 0;

const open = (fragment: string) => driver.send('Navigate', { url: `${host.address}?visit=${++visits}${fragment}` });
const until = (code: string) => vi.waitUntil(() => driver.send('ExecuteScript', { script: `return ${code}`, args: [] }), PATIENCE);
const shown = (pattern: RegExp) => until(`document.body.innerText.match(${pattern})?.[0]`);
const hashAt = (event: number) => until(`document.querySelector('.page[data-event="${event}"]')?.dataset.hash`);

async function click(name: RegExp, selector = 'button, a'): Promise<void> {
  const point = await until(`[...document.querySelectorAll('${selector}')]
    .filter((each) => each.getClientRects().length > 0 && !each.disabled && ${name}.test(each.ariaLabel ?? each.textContent.trim())).slice(0, 1)
    .map((each) => (each.scrollIntoView({ block: 'nearest' }), each.getBoundingClientRect()))
    .map((box) => ({ x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) }))[0]`);
  const actions = [
    { type: 'pointerMove', ...(point as object) },
    { type: 'pointerDown', button: 0 },
    { type: 'pointerUp', button: 0 },
  ];
  await driver.send('PerformActions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
}

for (const [name, start, packages] of ENGINES) {
  suite(name, isRequired(name) ? { found: start } : { install: `install ${packages}, and set ZABLAB_REQUIRE=${name}` }, () => {
    beforeAll(async () => {
      host = await serveFolder(await builtPage());
      driver = await start();
      await driver.send('SetWindowRect', { width: 1366, height: 768 });
    }, 300_000);

    afterAll(() => {
      driver.stop();
      host.close();
    });

    test.for(['failures/leader-crash', 'bugs/zookeeper-4643', 'apps/master-failover'])('%s has the same hash as in Node', async (id) => {
      const { events, traceHash } = JSON.parse((await zablab(['run', id, '--json'])).out);
      await open(`#s=${id}&e=${events}`);
      expect(await hashAt(events)).toBe(traceHash);
    });

    test("the home page's servers survive their leader", async () => {
      await open('');
      await click(/Kill the leader/);
      expect(await shown(/They still \w+/)).toBe('They still remember');
    });

    test("a server's menu kills it", async () => {
      await open('#s=basics/live-ensemble&seed=1&e=1500');
      await hashAt(1500);
      await click(/^s3 /, '[id^=node-]');
      await click(/^Kill/, '[role=menuitem]');
      expect(await until(`document.querySelector('[aria-label^="s3 Down"]')?.id`)).toBe('node-2');
    });

    test('an experiment runs in workers', async () => {
      await open('#what-if');
      await click(/leader fails/);
      expect(await shown(/So far, .*/)).toContain('outage');
    });

    test("a lab's starter is graded", async () => {
      await open('#labs=vote');
      await click(/^Grade/);
      expect(await shown(/\d+ of 100 points/)).toBe('0 of 100 points');
    });
  });
}
