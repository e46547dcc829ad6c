// Drives the system's WebKit and Firefox. Playwright needs its own builds of both.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { vi } from 'vitest';
import { newFolder } from '../../support/folder.ts';
import { freePorts } from '../../conformance/reference.ts';

/** The WebDriver commands in use, with their routes. */
const ROUTES = { Navigate: 'url', ExecuteScript: 'execute/sync', PerformActions: 'actions', SetWindowRect: 'window/rect' };

export interface Driver {
  readonly send: (command: keyof typeof ROUTES, parameters: object) => Promise<unknown>;
  readonly stop: () => void;
}

export const PATIENCE = { timeout: 90_000, interval: 500 };

const stopGroup =
  ({ pid }: ChildProcess) =>
  () =>
    void process.kill(-pid!);

export async function startWebKit(): Promise<Driver> {
  const [port = 0] = await freePorts(1);
  const env = { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const words = ['-a', '-s', '-screen 0 1400x1000x24', 'WebKitWebDriver', `--port=${port}`];
  const child = spawn('xvfb-run', words, { stdio: 'ignore', env, detached: true });
  const post = async (path: string, body: object) => {
    const { value } = await (await fetch(`http://127.0.0.1:${port}/${path}`, { method: 'POST', body: JSON.stringify(body) })).json();
    if (value?.error) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  const { sessionId } = await vi.waitFor(() => post('session', { capabilities: {} }), PATIENCE);
  return { send: (command, parameters) => post(`session/${sessionId}/${ROUTES[command]}`, parameters), stop: stopGroup(child) };
}

/** Speaks Marionette, which needs no driver: each message is its length, a colon, and JSON. */
export async function startFirefox(): Promise<Driver> {
  const [port = 0] = await freePorts(1);
  const profile = newFolder();
  // Without DNS, Firefox's own background requests stay on this machine.
  writeFileSync(join(profile, 'user.js'), `user_pref("network.dns.disabled", true);\nuser_pref("marionette.port", ${port});\n`);
  const child = spawn('firefox-esr', ['--headless', '--marionette', '--profile', profile], { stdio: 'ignore', detached: true });
  const socket = await vi.waitFor(async () => {
    const opening = connect(port, '127.0.0.1');
    await once(opening, 'data');
    return opening;
  }, PATIENCE);
  let received = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => (received = Buffer.concat([received, chunk])));
  const send = async (command: string, parameters: object) => {
    const text = JSON.stringify([0, 1, `WebDriver:${command}`, parameters]);
    received = Buffer.alloc(0);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const body = () => received.subarray(received.indexOf(':') + 1);
    while (body().length !== Number.parseInt(received.toString(), 10)) await once(socket, 'data');
    const [, , error, result] = JSON.parse(body().toString());
    if (error !== null) throw new Error(error.message);
    return result.value;
  };
  await send('NewSession', {});
  return { send, stop: () => (socket.destroy(), stopGroup(child)()) };
}
