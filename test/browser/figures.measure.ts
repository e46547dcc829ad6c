// Measures the page for docs/benchmarks.md with `npm run bench:page`. The machine must be idle.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { VERSION } from '../../src/base/version.ts';
import { currentMachine } from '../../src/cli/bench/machine.ts';
import { SPACE_TIME_TEXT } from '../../web/text/messages.ts';
import { RUN_UNTIL_TEXT } from '../../web/text/timeline.ts';
import { MEASUREMENT_FILES } from '../generated/measurements.ts';
import { suite } from '../support/suites.ts';
import { largeTree } from '../view/large-tree.ts';
import { findChromium } from './chromium.ts';
import { measureFirstFrame } from './first-frame.ts';
import { longestFrame, memoryOf, panMessages, seekTimes } from './measuring.ts';
import {
  atEvent,
  confirmedWrites,
  dropText,
  eventOf,
  openPanel,
  play,
  region,
  workbench,
  showEvents,
  showLanes,
  titled,
} from './workbench.ts';

const SERVERS = 9;
const CLIENTS = 5;
const ENTRIES = 500;
const SECONDS = 10;
/** Number of visits to the home page. */
const VISITS = 5;
const ZNODES = 10_000;
const COMPARED_EVENTS = 10_000;
const STEPPED_FRAMES = 40;
const MILLION = 1_000_000;

/**
 * One write each millisecond, with a latency of ten milliseconds between servers. About 250 messages are in flight at
 * any time.
 */
const LOAD = [
  'name: Load',
  `ensemble: { servers: ${SERVERS} }`,
  'network: { latency: 10ms }',
  `clients: [${Array.from({ length: CLIENTS }, (_, i) => `c${i}`).join(', ')}]`,
  'script:',
  '  - until: all serving',
  ...Array.from({ length: CLIENTS }, (_, i) => `  - until: c${i} is connected`),
  ...Array.from(
    { length: 2 * ENTRIES },
    (_, i) => `  - c${i % CLIENTS}: create /n${i} x\n    async: true\n  - wait: 1ms`,
  ),
  '',
].join('\n');

/** The same load on top of a large tree. */
const LARGE = LOAD.replace(
  '  - c0: create /n0 x',
  [
    ...Array.from({ length: ZNODES / 500 }, (_, i) => {
      const creates = Array.from({ length: 500 }, (__, j) => `create /z${i * 500 + j} x`);
      return `  - c0: multi { ${creates.join('; ')} }`;
    }),
    '  - c0: create /n0 x',
  ].join('\n'),
);

suite('browser', findChromium(), (chromium) => {
  const bench = workbench(chromium);

  test('time until the home page shows its servers', { timeout: 300_000 }, async () => {
    const visits: { readonly clock: number; readonly processor: number }[] = [];
    while (visits.length < VISITS) {
      // A new context has an empty cache.
      const context = await bench.browser.newContext({ viewport: { width: 1440, height: 900 } });
      const page = await context.newPage();
      const session = await context.newCDPSession(page);
      await session.send('Performance.enable', { timeDomain: 'threadTicks' });
      await page.goto(bench.address, { waitUntil: 'commit' });
      await page.locator('.robot').nth(2).waitFor();
      const clock = await page.evaluate(() => performance.now());
      const { metrics } = await session.send('Performance.getMetrics');
      visits.push({ clock, processor: 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN) });
      await context.close();
    }
    const medianOf = (times: readonly number[]): number =>
      times.toSorted((x, y) => x - y)[Math.floor(VISITS / 2)] ?? NaN;
    keepFigures('first-page', {
      visits: VISITS,
      clock: medianOf(visits.map(({ clock }) => clock)),
      processor: medianOf(visits.map(({ processor }) => processor)),
    });
  });

  test("downloads before the workbench's first frame", { timeout: 300_000 }, async () => {
    const { requests, gzipBytes } = await measureFirstFrame(bench);
    keepFigures('first-frame', { requests, gzipBytes });
  });

  test.for([
    ['page', LOAD],
    ['znodes', LARGE],
  ] as const)('frame rate and seek time with all panes open: %s', { timeout: 600_000 }, async ([name, scenario]) => {
    const page = await bench.openWindow('#s=basics/first-steps&seed=1&e=5');
    await atEvent(page, 5);
    await dropText(page, scenario);
    await titled(page, 'Load').waitFor();
    await showLanes(page);
    await page.getByRole('button', { name: RUN_UNTIL_TEXT.button }).click();
    await page.locator('#watch').fill(`/n${ENTRIES} exists on all`);
    await page.keyboard.press('Enter');
    await page.waitForFunction(
      () => Number(document.querySelector('.page')?.getAttribute('data-event')) > 10_000,
      null,
      {
        timeout: 400_000,
      },
    );

    await page.keyboard.press('Escape');
    await showAllPanes(page);
    await chooseSpeed(page, /^2 ms/);
    const event = await eventOf(page);
    await play(page);
    const playing = await framesOf(page, SECONDS);
    await pause(page);
    expect(await eventOf(page)).toBeGreaterThan(event);
    const seekMs = percentiles(await seekTimes(page, 100, event));
    await showAllMessages(page);
    keepFigures(name, { servers: SERVERS, entries: ENTRIES, event, playing, seekMs, panning: await pan(page) });
  });

  test('processor time per frame with ten times the znodes', { timeout: 1_200_000 }, async () => {
    const session = await bench.browser.newBrowserCDPSession();
    // A renderer's time includes its worker's.
    const processorMs = async (): Promise<number> => {
      const { processInfo } = await session.send('SystemInfo.getProcessInfo');
      return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? 1000 * cpuTime : 0), 0);
    };

    const measure = async (thousands: number): Promise<number> => {
      const page = await bench.openWindow('#s=basics/first-steps&seed=1&e=5');
      await atEvent(page, 5);
      await dropText(page, largeTree(thousands));
      await titled(page, 'A large tree').waitFor();
      await showLanes(page);
      await page.getByRole('button', { name: RUN_UNTIL_TEXT.button }).click();
      await page.locator('#watch').fill('/ready exists on leader');
      await page.keyboard.press('Enter');
      await page.getByRole('treeitem', { name: /^ready/ }).waitFor({ timeout: 400_000 });
      await page.keyboard.press('Escape');
      await showAllPanes(page);

      const before = await processorMs();
      for (let frame = 0, event = await eventOf(page); frame < STEPPED_FRAMES; frame++) {
        await page.locator('body').press('ArrowRight');
        await page.waitForFunction(
          (last) => document.querySelector('.page')?.getAttribute('data-event') !== String(last),
          event,
        );
        event = await eventOf(page);
        // Queries are throttled, and every frame has to pay for its tree.
        await page.waitForTimeout(250);
      }

      const perFrameMs = ((await processorMs()) - before) / STEPPED_FRAMES;
      await page.close();
      return perFrameMs;
    };

    const [smallMs, largeMs] = [await measure(10), await measure(100)];
    keepFigures('tree-size', { znodes: [10_000, 100_000], smallMs, largeMs, ratio: largeMs / smallMs });
  });

  test('seek time and memory with a million events', { timeout: 600_000 }, async () => {
    const page = await bench.openWindow(`#s=basics/first-steps&seed=1&e=${MILLION}`);
    await page.locator(`.page[data-event="${MILLION}"]`).waitFor({ timeout: 400_000 });
    await showAllPanes(page);
    const seekMs = percentiles(await seekTimes(page, 100, MILLION));
    const longestFrameMs = await longestFrame(page, MILLION);
    await chooseSpeed(page, /^2 ms/);
    await play(page);
    const playing = await framesOf(page, SECONDS);
    await pause(page);
    await showAllMessages(page);
    await page.getByRole('button', { name: SPACE_TIME_TEXT.view, exact: true }).click();
    await page.getByRole('menuitem', { name: SPACE_TIME_TEXT.pings }).click();
    await page.getByRole('button', { name: SPACE_TIME_TEXT.zoomAll }).click();
    for (let i = 0; i < 4; i++) await page.getByRole('button', { name: SPACE_TIME_TEXT.zoomIn }).click();
    const panning = await panMessages(page);
    keepFigures('million', {
      events: MILLION,
      seekMs,
      longestFrameMs,
      playing,
      panning,
      memoryMB: await memoryOf(page),
    });
  });

  test('frame rate at 100 writes per second, relative to a script at 2 ms/s', { timeout: 600_000 }, async () => {
    const page = await bench.openWindow('#s=basics/first-steps&seed=1&e=650');
    await atEvent(page, 650);
    await showAllPanes(page);
    await chooseSpeed(page, /^2 ms/);
    await play(page);
    const script = await framesOf(page, SECONDS / 2);
    await dropText(
      page,
      readFileSync('scenarios/basics/live-ensemble.yaml', 'utf8').replace('rate: 1/s', 'rate: 50/s'),
    );

    await page.getByRole('button', { name: 'Traffic: 100 writes/s' }).waitFor();
    await showAllPanes(page);
    const before = await confirmedWrites(page);
    const traffic = await framesOf(page, SECONDS);
    const writesPerSecond = ((await confirmedWrites(page)) - before) / SECONDS;
    keepFigures('traffic', { script, traffic, ratio: traffic.perSecond / script.perSecond, writesPerSecond });
  });

  test('frame rate and seek time of an application, relative to the live ensemble', { timeout: 600_000 }, async () => {
    const measure = async (scenario: string) => {
      const page = await bench.openWindow(`#s=${scenario}&seed=1&e=${COMPARED_EVENTS}`);
      await page.setViewportSize({ width: 1440, height: 900 });
      await atEvent(page, COMPARED_EVENTS);
      await play(page);
      const playing = await framesOf(page, SECONDS);
      await pause(page);
      const seekMs = (await seekTimes(page, 100, COMPARED_EVENTS))[49]!;
      await page.close();
      return { playing, seekMs };
    };
    const ensemble = await measure('basics/live-ensemble');
    const application = await measure('apps/master-failover');
    keepFigures('application', {
      ensemble,
      application,
      frameRatio: application.playing.perSecond / ensemble.playing.perSecond,
      seekRatio: application.seekMs / ensemble.seekMs,
    });
  });

  test('memory during an hour of the default traffic', { timeout: 1_200_000 }, async () => {
    const page = await bench.openWindow('#s=basics/live-group');
    page.setDefaultTimeout(120_000);
    await showAllPanes(page);
    await chooseSpeed(page, /^60 s/);
    await expect.poll(() => confirmedWrites(page), { timeout: 1_000_000, interval: 500 }).toBeGreaterThan(2 * 3600);
    await pause(page);
    keepFigures('hour', {
      writes: await confirmedWrites(page),
      events: await eventOf(page),
      memoryMB: await memoryOf(page),
    });
  });

  async function pan(page: Page): Promise<Frames> {
    const box = (await page.locator('.space-time-box canvas').first().boundingBox())!;
    const y = box.y + box.height / 2;
    await page.mouse.move(box.x + box.width - 20, y);
    await page.mouse.down();
    const measured = framesOf(page, SECONDS);
    for (let i = 0; i < 300; i++) {
      await page.mouse.move(box.x + box.width / 2 + Math.sin(i / 20) * (box.width / 2 - 30), y);
    }

    await page.mouse.up();
    return measured;
  }
});

const pause = (page: Page): Promise<void> => page.getByRole('button', { name: 'Pause', exact: true }).click();

async function chooseSpeed(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('button', { name: /^Speed: / }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** Waits until every pane shows something, so that none is missing from the measurement. */
async function showAllPanes(page: Page): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 900 });
  await showEvents(page);
  await region(page, 'Logs').getByRole('grid').waitFor();
  await region(page, 'Znodes').getByRole('tree').waitFor();
  for (const part of ['.scene', '.event-line', '.lanes-plot']) await page.locator(part).first().waitFor();
}

async function showAllMessages(page: Page): Promise<void> {
  await showLanes(page);
  await openPanel(page, 'Whole run');
  await page.locator('.space-time-box canvas').first().waitFor();
}

/** Takes a hundred times in ascending order. */
function percentiles(times: readonly number[]): object {
  return { p50: times[49], p99: times[98], max: times[99] };
}

/** Adds the figures to the saved measurement. One from another version or machine is replaced. */
function keepFigures(name: string, figures: object): void {
  const file = MEASUREMENT_FILES.page;
  const conditions = { version: VERSION, machine: currentMachine() };
  const { figures: saved, ...savedConditions } = existsSync(file)
    ? JSON.parse(readFileSync(file, 'utf8'))
    : { figures: {} };
  const others = JSON.stringify(savedConditions) === JSON.stringify(conditions) ? saved : {};
  writeFileSync(file, `${JSON.stringify({ ...conditions, figures: { ...others, [name]: figures } }, null, 2)}\n`);
}

interface Frames {
  readonly perSecond: number;
  /** Median time between two frames, in milliseconds. */
  readonly median: number;
  readonly longest: number;
}

function framesOf(page: Page, seconds: number): Promise<Frames> {
  return page.evaluate(async (span) => {
    const times: number[] = [await new Promise<number>((resolve) => requestAnimationFrame(resolve))];
    while (times.at(-1)! - times[0]! < span * 1000) {
      times.push(await new Promise<number>((resolve) => requestAnimationFrame(resolve)));
    }
    const gaps = times
      .slice(1)
      .map((time, i) => time - times[i]!)
      .sort((a, b) => a - b);
    return { perSecond: gaps.length / span, median: gaps[gaps.length >> 1]!, longest: gaps.at(-1)! };
  }, seconds);
}
