// A reconfiguration as clients and operators see it: ports, four-letter words and the AdminServer.

import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { freePorts } from '../conformance/reference.ts';
import { tcpClient, type TcpClient } from '../support/tcp-client.ts';

let ensemble: RunningEnsemble;
let operator: TcpClient;
const logged: string[] = [];

beforeAll(async () => {
  ensemble = await startEnsemble({
    admin: true,
    log: (line) => logged.push(line),
    config: { reconfigEnabled: true, skipACL: 'yes' },
    properties: { 'zookeeper.4lw.commands.whitelist': '*' },
  });
  operator = await tcpClient(ensemble.servers[2]!.port);
  await operator.handshake();
});
afterAll(() => ensemble.stop());

const join = async (joiningServers: string | null, leavingServers: string | null = null): Promise<void> => {
  const requested = { op: 'reconfig', joiningServers, leavingServers, newMembers: null, curConfigId: -1 } as const;
  expect(await operator.call(requested)).toMatchObject({ error: 'OK' });
};

const isOpen = (port: number): Promise<boolean> =>
  tcpClient(port).then(
    (client) => {
      client.socket.destroy();
      return true;
    },
    () => false,
  );

/** Polls until the condition holds. Ports open and close shortly after the simulated change. */
async function until(is: () => Promise<boolean>): Promise<void> {
  while (!(await is())) await pause(5);
}

async function fields(server: number, command: string): Promise<Record<string, unknown>> {
  const response = await fetch(`http://127.0.0.1:${ensemble.servers[server]!.adminPort}/commands/${command}`);
  return (await response.json()) as Record<string, unknown>;
}

test('after a reconfig, a server accepts clients on its new port and closes the old one [RCFG-20]', async () => {
  const before = ensemble.servers[0]!.port;
  const [fresh = 0] = await freePorts(1);
  const present = await tcpClient(before);
  await present.handshake();
  await join(`server.1=s1:2888:3888;${fresh}`);
  await until(() => isOpen(fresh));
  expect(await isOpen(before)).toBe(false);
  expect(await present.call({ op: 'exists', path: '/', watch: false })).toMatchObject({ error: 'OK' });
  expect(await fields(0, 'configuration')).toMatchObject({ client_port: fresh });
});

test('a server keeps its old port when a reconfig assigns it one that is in use', async () => {
  const [, second, third] = ensemble.servers.map(({ port }) => port);
  await join(`server.2=s2:2888:3888;${third}`);
  expect(await isOpen(second!)).toBe(true);
});

test('four-letter words and the AdminServer reflect membership changes [RCFG-20] [RCFG-23]', async () => {
  const seen = async () => ({
    size: (await fields(2, 'monitor'))['quorum_size'],
    without: (await fields(2, 'monitor'))['synced_non_voting_followers'],
    voters: Object.keys((await fields(2, 'voting_view'))['current_config'] as object).join(),
  });

  expect(await seen()).toEqual({ size: 3, without: 0, voters: '1,2,3' });
  await join(null, '1');
  await until(async () => (await fields(0, 'zabstate'))['voting'] === false);
  expect(await seen()).toEqual({ size: 2, without: 1, voters: '2,3' });
});

test('an added server keeps its port, and the log says so if a reconfig names another', async () => {
  await ensemble.script('[add: s4, until: s4 serving]');
  const [fresh = 0] = await freePorts(1);
  await join(`server.4=s4:2888:3888;${fresh}`);
  await until(async () => logged.some((line) => line.endsWith(`although its configuration names port ${fresh}`)));
  expect(ensemble.status().servers[3]?.port).not.toBe(fresh);
});
