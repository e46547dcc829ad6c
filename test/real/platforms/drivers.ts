// Drives the system's WebKit, Firefox, and Chromium in the same way. Playwright would need its own builds of the first
// two.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { vi } from 'vitest';
import { launchProfile } from '../../browser/chromium.ts';
import { freePorts } from '../../conformance/reference.ts';
import { newFolder } from '../../support/folder.ts';
import { WAIT_MS } from '../../support/tiers.ts';

/** The WebDriver commands in use, with their routes. */
const ROUTES = {
  Navigate: 'url',
  ExecuteScript: 'execute/sync',
  PerformActions: 'actions',
  SetWindowRect: 'window/rect',
  TakeScreenshot: 'screenshot',
};
type Send = (command: keyof typeof ROUTES, parameters?: object) => Promise<unknown>;

export interface Driver {
  readonly open: (url: string) => Promise<unknown>;
  readonly evaluate: (expression: string) => Promise<unknown>;
  readonly click: (x: number, y: number) => Promise<unknown>;
  /** A newline presses Enter. */
  readonly type: (text: string) => Promise<unknown>;
  readonly screenshot: () => Promise<Uint8Array>;
  readonly stop: () => unknown;
}

const WINDOW = { width: 1366, height: 768 };
const ENTER_KEY = '\uE007';

/** One wait covers a whole grade or hunt, which takes WebKit several times as long as Chromium. */
export const PATIENCE = { timeout: 3 * WAIT_MS, interval: 250 };

/**
 * Starts a program, and returns the result of `reach` once that succeeds. The program gets a home of its own, because
 * Firefox refuses one that another user owns, as in GitHub's containers.
 */
async function startProgram<T>(command: string, words: readonly string[], reach: () => Promise<T>) {
  const env = { ...process.env, HOME: newFolder(), WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const child = spawn(command, words, { stdio: ['ignore', 'ignore', 'pipe'], env, detached: true });
  let errorOutput = '';
  child.stderr.on('data', (chunk: Buffer) => (errorOutput += chunk.toString()));

  const hasEnded = (): boolean => child.exitCode !== null || child.signalCode !== null;
  const stop = (): void => void (hasEnded() || process.kill(-child.pid!));
  try {
    const connection = await vi.waitFor(() => (hasEnded() ? null : reach()), PATIENCE);
    if (connection === null) throw new Error(`It exited with ${child.exitCode ?? child.signalCode}.`);
    return { connection, stop };
  } catch (cause) {
    stop();
    throw new Error(`${command} didn't start. Its error output:\n${errorOutput}`, { cause });
  }
}

async function overWebDriver(send: Send, stop: () => void): Promise<Driver> {
  const perform = (type: string, actions: object[]) =>
    send('PerformActions', { actions: [{ type, id: type, actions }] });
  await send('SetWindowRect', WINDOW);
  return {
    open: (url) => send('Navigate', { url }),
    evaluate: (expression) => send('ExecuteScript', { script: `return ${expression}`, args: [] }),
    click: (x, y) =>
      perform('pointer', [
        { type: 'pointerMove', x, y },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ]),
    type: (text) => {
      const keys = text.replaceAll('\n', ENTER_KEY).split('');
      return perform(
        'key',
        keys.flatMap((value) => [
          { type: 'keyDown', value },
          { type: 'keyUp', value },
        ]),
      );
    },
    screenshot: async () => Buffer.from(String(await send('TakeScreenshot')), 'base64'),
    stop,
  };
}

export async function startChromium(executable: string): Promise<Driver> {
  const profile = await launchProfile(executable, newFolder());
  const page = await profile.newPage();
  page.setDefaultTimeout(WAIT_MS);
  await page.setViewportSize(WINDOW);
  return {
    open: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    click: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    screenshot: () => page.screenshot(),
    stop: () => profile.close(),
  };
}

export async function startWebKit(): Promise<Driver> {
  const [port = 0] = await freePorts(1);
  const words = ['-a', '-s', '-screen 0 1400x1000x24', 'WebKitWebDriver', `--port=${port}`];
  const request = async (path: string, body?: object) => {
    const options = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
    const { value } = await (await fetch(`http://127.0.0.1:${port}/${path}`, options)).json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };

  const { connection, stop } = await startProgram('xvfb-run', words, () => request('session', { capabilities: {} }));
  return overWebDriver(
    (command, parameters) => request(`session/${connection.sessionId}/${ROUTES[command]}`, parameters),
    stop,
  );
}

/** Speaks Marionette, which needs no driver: each message is its length, a colon, and JSON. */
export async function startFirefox(): Promise<Driver> {
  const [port = 0] = await freePorts(1);
  const profile = newFolder();

  // Without DNS, Firefox's own background requests stay on this machine.
  writeFileSync(
    join(profile, 'user.js'),
    `user_pref("network.dns.disabled", true);\nuser_pref("marionette.port", ${port});\n`,
  );

  const { connection: socket, stop } = await startProgram(
    'firefox-esr',
    ['--headless', '--marionette', '--profile', profile],
    async () => {
      const opening = connect(port, '127.0.0.1');
      await once(opening, 'data');
      return opening;
    },
  );

  let received = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => (received = Buffer.concat([received, chunk])));
  const send = async (command: string, parameters: object = {}) => {
    const text = JSON.stringify([0, 1, `WebDriver:${command}`, parameters]);
    received = Buffer.alloc(0);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const body = () => received.subarray(received.indexOf(':') + 1);
    while (body().length !== Number.parseInt(received.toString(), 10)) await once(socket, 'data');
    const [, , error, result] = JSON.parse(body().toString());
    if (error !== null) throw new Error(error.message);
    return 'value' in result ? result.value : result;
  };

  await send('NewSession', {});
  const driver = await overWebDriver(send, () => (socket.destroy(), stop()));

  // On a busy machine, Firefox can stay on a page that has only just loaded, so each page gets a new tab.
  const open = async (url: string) => {
    const { handle } = await send('NewWindow', { type: 'tab' });
    await send('CloseWindow');
    await send('SwitchToWindow', { handle });
    return driver.open(url);
  };

  return { ...driver, open };
}
