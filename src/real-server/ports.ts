/** Chooses free ports on 127.0.0.1 for an ensemble that includes a real server. */

import { createServer, type Server } from 'node:net';
import type { ServerOptions } from '../ensemble/spec.ts';

/** TCP ports of a server. The model names its ports the same way. */
export interface ServerPorts {
  readonly sid: number;
  readonly role: 'participant' | 'observer';
  readonly quorum: number;
  readonly election: number;
  readonly client: number;
}

class PortTakenError extends Error {}

const TRIES_MAX = 3;

/**
 * Starts `run` again if it loses a port. A chosen port is closed whenever its server is down, so any other program may
 * take it. `run` gets the error to fail with then, or null for the last try, which has to carry on.
 */
export async function retryIfPortTaken<T>(run: (taken: Error | null) => Promise<T>): Promise<T> {
  for (let tries = 1; tries < TRIES_MAX; tries++) {
    try {
      return await run(new PortTakenError());
    } catch (error) {
      if (!(error instanceof PortTakenError)) throw error;
    }
  }
  return run(null);
}

/** Returns different free ports. All are bound at the same time, so that none is returned twice. */
async function freePorts(count: number): Promise<number[]> {
  const held = await Promise.all(Array.from({ length: count }, bindFreePort));
  const ports = held.map((server) => {
    const address = server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  });
  await Promise.all(held.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

function bindFreePort(): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen(0, '127.0.0.1', () => resolve(server));
  });
}

export async function choosePorts(servers: readonly ServerOptions[]): Promise<ServerPorts[]> {
  const ports = await freePorts(3 * servers.length);
  const at = (i: number): number => ports[i] ?? 0;
  return servers.map(({ sid, learnerType }, i) => ({
    sid,
    role: learnerType === 'OBSERVER' ? 'observer' : 'participant',
    quorum: at(3 * i),
    election: at(3 * i + 1),
    client: at(3 * i + 2),
  }));
}

/** Quorum configuration that simulated and real servers share. */
export function formatQuorumConfig(servers: readonly ServerOptions[], ports: readonly ServerPorts[]): string {
  const lines = servers.map(({ sid, learnerType }, i) => {
    const { quorum = 0, election = 0, client = 0 } = ports[i] ?? {};
    return `server.${sid}=127.0.0.1:${quorum}:${election}:${learnerType.toLowerCase()};127.0.0.1:${client}`;
  });
  return [...lines, 'version=0'].join('\n');
}
