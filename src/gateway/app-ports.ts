/**
 * Client ports that belong to one application. Nothing in ZooKeeper's protocol ties a new session to an earlier one, so
 * the port that a connection arrives on is the only reliable way to tell whose it is.
 */

import { CLIENT_NAME_PATTERN } from '../actions/verbs/name-client.ts';
import { InputError } from '../scenario/input-error.ts';
import { bindPorts, closePort, type ClientPort } from './client-port.ts';

export interface ClientApplication {
  readonly name: string;
  /** The application's port for the first server. The others count up from it. 0 means any free ports. */
  readonly firstPort: number;
}

/** Throws an InputError unless each application has a valid name of its own. `taken` lists the scenario's own clients. */
export function validateAppNames(apps: readonly ClientApplication[], taken: readonly string[]): void {
  const place = { file: 'app', line: 0, column: 0 };
  for (const [i, { name }] of apps.entries()) {
    if (typeof name !== 'string' || !CLIENT_NAME_PATTERN.test(name)) {
      throw new InputError(
        place,
        `"${name}" isn't a valid application name. Start with a letter and use only letters, digits, "_", and "-". For example: nn1`,
      );
    }
    if (taken.includes(name) || apps.findIndex((app) => app.name === name) < i) {
      throw new InputError(place, `the name "${name}" is already taken. Give each application a name of its own.`);
    }
  }
}

/** Binds one port for each application and server. If one fails, closes the others and rejects with the system's error. */
export async function bindAppPorts(
  apps: readonly ClientApplication[],
  shared: readonly ClientPort[],
  hasTls: boolean,
): Promise<ClientPort[]> {
  // An application has one port per server, which serves both plain and TLS clients.
  const tls = shared[0]?.tls === 'required' ? 'required' : hasTls ? 'optional' : 'off';
  const bound: ClientPort[] = [];
  try {
    for (const { name, firstPort } of apps) {
      const ports = await bindPorts(shared.map(({ host }, i) => ({ host, port: firstPort === 0 ? 0 : firstPort + i })));
      bound.push(...ports.map((port) => Object.assign(port, { app: name, tls })));
    }
  } catch (error) {
    for (const port of bound) closePort(port);
    throw error;
  }
  return bound;
}

/** Returns each application's connect string. */
export function connectStringsByApp(ports: readonly ClientPort[]): Record<string, string> {
  const of = (name: string): string[] =>
    ports.filter(({ app }) => app === name).map(({ host, port }) => `${host}:${port}`);
  return Object.fromEntries(ports.map(({ app }) => [app, of(app).join(',')]));
}
