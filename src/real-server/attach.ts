/**
 * Adds a real server to an ensemble that the gateway serves. Clients reach it through the gateway's port, like any
 * other server.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Gateway } from '../gateway/gateway.ts';
import type { ServerPorts } from './ports.ts';
import { RealServer } from './server.ts';

export interface AttachRealServerOptions {
  /** Name of the server that is replaced by a real one. */
  readonly real: string;
  readonly ports: readonly ServerPorts[];
  /** Quorum configuration shared by all servers. */
  readonly config: string;
  readonly classPath: string;
  readonly log: (line: string) => void;
  /** Called with an InputError if the jars or this machine turn out to be unusable. */
  readonly onBroken: (error: unknown) => void;
}

/** Starts the real server. Resolves with a function that ends its process, without waiting until the server has started. */
export async function attachRealServer(
  gateway: Gateway,
  { real, ports, config, classPath, log, onBroken }: AttachRealServerOptions,
): Promise<() => Promise<void>> {
  const node = gateway.ensemble.servers.findIndex(({ name }) => name === real);
  const directory = mkdtempSync(join(tmpdir(), 'zablab-'));
  const server = await RealServer.open(gateway.ensemble, {
    node,
    ports,
    config,
    directory,
    isTemporary: true,
    classPath,
    settings: gateway.ensemble.spec,
    lockstep: null,
    keepsFirstSnapshot: false,
    onBroken,
    // Its clients already know the ports.
    onPortTaken: () => undefined,
    act: (input) => void gateway.act({ type: 'real', node, input }),
    onExit: () => void gateway.act({ type: 'kill', node }),
    // Virtual time is never stopped here, because clients of the other servers would notice.
    hold: () => undefined,
    letGo: () => undefined,
    wake: () => gateway.wake(),
    log,
  });

  gateway.addObserver(server);
  return async () => {
    await server.close();
    rmSync(directory, { recursive: true, force: true });
  };
}
