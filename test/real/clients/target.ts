// A running ensemble for a client's suite: its addresses, and the faults that the suite can cause.

import { setTimeout as pause } from 'node:timers/promises';

export interface TargetServer {
  readonly sid: number;
  readonly host: string;
  readonly port: number;
}

export interface Target {
  readonly servers: readonly TargetServer[];
  /** Returns the sid of the established leader, or null. */
  leader(): Promise<number | null>;
  /** Kills the server's process, as `kill -9` does. */
  crash(sid: number): Promise<void>;
  /** Restarts the server with its disk. Does not wait until it serves clients. */
  restart(sid: number): Promise<void>;
  readonly stop: () => Promise<void>;
}

export interface TargetOptions {
  /** Whether to enable rarely used features that the target supports: reconfiguration, read-only mode and SASL. */
  readonly isWhole?: boolean;
  /** Whether servers without a leader answer reads. Since 3.7.0 this requires local sessions, which are then enabled. */
  readonly isReadOnlyMode?: boolean;
}

export const configOfAll = {
  tickTime: 2000,
  initLimit: 4,
  syncLimit: 2,
  maxClientCnxns: 0,
  '4lw.commands.whitelist': '*',
};

/** The users that kazoo's suite logs in as over SASL. */
export const jaas = `Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  user_super="super_secret"
  user_jaasuser="jaas_password";
};
`;

export const wholeConfig = {
  reconfigEnabled: true,
  'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
};

export const readOnlyConfig = { localSessionsEnabled: true, localSessionsUpgradingEnabled: true };

/** Sets the superuser's password to `test`, as kazoo's own test cluster does. */
export const propertiesOfAll = {
  'zookeeper.extendedTypesEnabled': 'true',
  'zookeeper.DigestAuthenticationProvider.superDigest': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
};

export function addressOf({ host, port }: TargetServer): string {
  return `${host}:${port}`;
}

export function connectStringOf({ servers }: Pick<Target, 'servers'>): string {
  return servers.map(addressOf).join(',');
}

/** Waits for a leader and returns it. */
export async function leaderOf(target: Target, withinMs = 30_000): Promise<TargetServer> {
  const deadline = Date.now() + withinMs;
  while (Date.now() < deadline) {
    const sid = await target.leader();
    const leader = target.servers.find((server) => server.sid === sid);
    if (leader !== undefined) return leader;
    await pause(50);
  }
  throw new Error(`no server of ${target.servers.length} led within ${withinMs} ms`);
}
