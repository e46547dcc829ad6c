// Finds a Chromium for the browser suites, and starts it without background network requests.

import { existsSync, readdirSync } from 'node:fs';
import { homedir, platform } from 'node:os';
import { delimiter, join } from 'node:path';
import { type BrowserContext, chromium } from 'playwright-core';
import type { Tool } from '../support/suites.ts';

type Environment = Readonly<Record<string, string | undefined>>;

const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
/**
 * Chromium without a window. It renders the same pages with little more than half of the CPU time. Benchmarks use the
 * full browser, as users do.
 */
const SHELL = 'chromium-headless-shell';

/** Paths of the executable within the chromium-NNNN folders of Playwright's cache. */
const inPlaywrightFolder = [
  ['chrome-linux', 'chrome'],
  ['chrome-linux64', 'chrome'],
  ['chrome-linux-arm64', 'chrome'],
  ['chrome-mac', 'Chromium.app', 'Contents', 'MacOS', 'Chromium'],
  ['chrome-mac-arm64', 'Google Chrome for Testing.app', 'Contents', 'MacOS', 'Google Chrome for Testing'],
  ['chrome-mac-x64', 'Google Chrome for Testing.app', 'Contents', 'MacOS', 'Google Chrome for Testing'],
  ['chrome-win', 'chrome.exe'],
  ['chrome-win64', 'chrome.exe'],
];

/** Searches CHROME_PATH, then PATH, then Chrome's usual places, then Playwright's cache. */
export function findChromium(env: Environment = process.env, home = homedir()): Tool<string> {
  const path = env['CHROME_PATH'];
  if (path !== undefined && path !== '') {
    return existsSync(path) ? { found: path } : { install: `CHROME_PATH names ${path}, which does not exist` };
  }

  const wanted = env['ZABLAB_MEASURE'] === '1' ? names : [SHELL, ...names];
  const found = inPath(env, wanted) ?? installedChrome(env) ?? inPlaywrightCache(env, home);
  return found === null
    ? { install: `install chromium (on Debian: apt-get install ${wanted[0]}) or set CHROME_PATH` }
    : { found };
}

function inPath(env: Environment, wanted: readonly string[]): string | null {
  const suffix = platform() === 'win32' ? '.exe' : '';
  const folders = (env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  const candidates = wanted.flatMap((name) => folders.map((folder) => join(folder, name + suffix)));
  return candidates.find((path) => existsSync(path)) ?? null;
}

function installedChrome(env: Environment): string | null {
  const onWindows = [env['ProgramFiles'], env['ProgramFiles(x86)'], env['LOCALAPPDATA']].flatMap((folder) =>
    folder === undefined ? [] : [join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe')],
  );
  return (
    ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome', ...onWindows].find((path) => existsSync(path)) ??
    null
  );
}

function inPlaywrightCache(env: Environment, home: string): string | null {
  const caches = [
    env['PLAYWRIGHT_BROWSERS_PATH'] ?? '',
    join(home, '.cache', 'ms-playwright'),
    join(home, 'Library', 'Caches', 'ms-playwright'),
    join(home, 'AppData', 'Local', 'ms-playwright'),
  ].filter((cache) => cache !== '' && existsSync(cache));
  const folders = caches.flatMap((cache) => newestFirst(readdirSync(cache)).map((name) => join(cache, name)));
  const candidates = folders.flatMap((folder) => inPlaywrightFolder.map((parts) => join(folder, ...parts)));
  return candidates.find((path) => existsSync(path)) ?? null;
}

function newestFirst(entries: readonly string[]): string[] {
  const revisionOf = (entry: string): number => Number(entry.slice('chromium-'.length));
  return entries.filter((entry) => /^chromium-\d+$/.test(entry)).toSorted((a, b) => revisionOf(b) - revisionOf(a));
}

/** Playwright adds --no-sandbox, which root and most containers need. The browser opens only pages of this project. */
const ARGS = [
  '--headless=new',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** A test's page closes before the collector's threads pay off, or optimizing any but its hottest functions. */
const SHORT_LIVED =
  '--js-flags=--no-turbofan --invocation-count-for-maglev=5000 --single-threaded-gc --min-semi-space-size=32';

/**
 * Starts the browser with a profile in this folder. Only a profile on disk keeps the compiled scripts of workers
 * between page loads.
 */
export function launchProfile(executablePath: string, folder: string): Promise<BrowserContext> {
  // Vitest ends a test process with SIGTERM. The browser then ends by itself, because its pipe closes.
  return chromium.launchPersistentContext(join(folder, 'profile'), {
    executablePath,
    args: process.env['ZABLAB_MEASURE'] === '1' ? ARGS : [...ARGS, SHORT_LIVED],
    artifactsDir: join(folder, 'artifacts'),
    handleSIGTERM: false,
  });
}
