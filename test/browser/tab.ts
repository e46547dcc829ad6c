// One browser tab for each test process, which its tests use in turn. A new tab costs twice the CPU time, because it
// starts a renderer and compiles the page again.

import { type BrowserContext, type BrowserContextOptions, type Disposable, type Page } from 'playwright-core';
import { newFolder } from '../support/folder.ts';
import { WAIT_MS } from '../support/tiers.ts';
import { BLANK_PAGE, builtPage } from './built-page.ts';
import { launchProfile } from './chromium.ts';
import { type PageErrors, watchErrors } from './page-errors.ts';
import { serveFolder } from './static-host.ts';

/** The options that an open tab can change. */
export type TabOptions = Pick<BrowserContextOptions, 'viewport' | 'colorScheme' | 'reducedMotion'>;

export interface Tab {
  readonly profile: BrowserContext;
  /** The folder of the built page. */
  readonly outDir: string;
  /** URL of the page, ending in a slash. */
  readonly address: string;
  page: Page | null;
  /** Init scripts that the current test has added. */
  readonly scripts: Disposable[];
  /** The current test's errors, from this tab and from every other window. */
  readonly errors: PageErrors;
}

export const VIEWPORT = { width: 1280, height: 800 };
/** Shortest time between two animation frames, in milliseconds. Playback keeps its speed up to 250. */
const FRAME_MS = 66;
const PAGE_EVENTS = ['console', 'pageerror', 'request', 'response', 'worker', 'dialog', 'download', 'filechooser'];

let started: Promise<Tab> | undefined;

/** Starts the server and the browser at the first call. Both end with the process. */
export function tabOfProcess(chromium: string): Promise<Tab> {
  return (started ??= start(chromium));
}

async function start(chromium: string): Promise<Tab> {
  const outDir = builtPage();
  const { address } = await serveFolder(outDir);
  const profile = await launchProfile(chromium, newFolder());
  const errors: PageErrors = { seen: [], expected: [] };
  forEveryContext(profile, (context) => {
    context.setDefaultTimeout(WAIT_MS);
    watchErrors(context, errors);
  });

  return { profile, outDir, address, page: null, scripts: [], errors };
}

/** Prepares the profile, and every window that a test opens later. */
function forEveryContext(profile: BrowserContext, prepare: (context: BrowserContext) => void): void {
  prepare(profile);
  const browser = profile.browser()!;
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    prepare(context);
    return context;
  };
}

export function fitsTab(options: BrowserContextOptions): boolean {
  return Object.keys(options).every((key) => ['viewport', 'colorScheme', 'reducedMotion'].includes(key));
}

/** Returns the tab with these options. */
export async function takeTab(
  tab: Tab,
  { viewport, colorScheme = 'light', reducedMotion = 'no-preference' }: TabOptions,
): Promise<Page> {
  const page = (tab.page ??= await newPage(tab));
  await page.setViewportSize(viewport ?? VIEWPORT);
  await page.emulateMedia({ colorScheme, reducedMotion, forcedColors: null, contrast: null, media: null });
  return page;
}

async function newPage({ profile, scripts }: Tab): Promise<Page> {
  const page = await profile.newPage();
  await page.addInitScript(limitFrames, FRAME_MS);
  const addInitScript = page.addInitScript.bind(page);
  page.addInitScript = async (...args) => {
    const script = await addInitScript(...args);
    scripts.push(script);
    return script;
  };

  return page;
}

/**
 * Removes all that a test has left in the tab: scripts, routes, listeners, storage and history. A tab that may be stuck
 * is replaced.
 */
export async function clearTab(tab: Tab, mayBeStuck: boolean): Promise<void> {
  const scripts = tab.scripts.splice(0);
  if (mayBeStuck || tab.page?.isClosed() === true) {
    await tab.page?.close();
    tab.page = null;
  } else await Promise.all(scripts.map((script) => script.dispose()));

  const page = (tab.page ??= await newPage(tab));
  for (const event of PAGE_EVENTS) page.removeAllListeners(event);
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.goto(tab.address + BLANK_PAGE);
  await page.mouse.move(-1, -1);
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  const client = await tab.profile.newCDPSession(page);
  await client.send('Page.resetNavigationHistory');
  await client.detach();
}

/**
 * Speeds up the page's clock as far as playback can follow it, for tests that only wait for playback to get somewhere.
 * Call it before the page loads.
 */
export async function fastForward(page: Page): Promise<void> {
  await page.addInitScript((factor) => {
    const [request, later, realNow] = [requestAnimationFrame, setTimeout, performance.now.bind(performance)];
    Object.assign(window, { setTimeout: (work: () => void, ms = 0) => later(work, ms / factor) });
    performance.now = () => realNow() * factor;
    window.requestAnimationFrame = (callback) => request((now) => callback(now * factor));
  }, 250 / FRAME_MS);
}

/** Runs in the page. Without a graphics card, sixty frames a second take more than half a core while a test waits. */
function limitFrames(frameMs: number): void {
  const request = requestAnimationFrame;
  const [realNow, later] = [performance.now.bind(performance), setTimeout];
  const waiting = new Map<number, FrameRequestCallback>();
  let [lastId, lastAt, isRequested] = [0, -Infinity, false];
  const frame = (now: number): void => {
    [lastAt, isRequested] = [now, false];
    for (const id of Array.from(waiting.keys())) {
      const callback = waiting.get(id);
      waiting.delete(id);
      try {
        callback?.(now);
      } catch (error) {
        reportError(error);
      }
    }
  };

  window.cancelAnimationFrame = (id) => void waiting.delete(id);
  window.requestAnimationFrame = (callback) => {
    const earlyMs = lastAt + frameMs - realNow();
    if (!isRequested && earlyMs > 0) later(() => request(frame), earlyMs);
    else if (!isRequested) request(frame);
    isRequested = true;
    waiting.set(++lastId, callback);
    return lastId;
  };
}
