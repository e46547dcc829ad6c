// Faults that affect one real client while the others continue.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { hashText } from '../../src/base/hash.ts';
import type { RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { clientHistory } from '../../src/view/client/history.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { newFolder } from '../support/folder.ts';
import { tcpClient, type Call, type TcpClient } from '../support/tcp-client.ts';

const running: RunningEnsemble[] = [];

afterEach(async () => {
  for (const ensemble of running.splice(0)) await ensemble.stop();
});

interface Guest {
  readonly client: TcpClient;
  readonly address: string;
  readonly session: { readonly session: string; readonly password: string };
  readonly path: string;
}

async function start(record?: string): Promise<RunningEnsemble> {
  const ensemble = await startEnsemble({
    config: { tickTime: 200, maxSessionTimeout: 60_000 },
    ...(record === undefined ? {} : { record }),
  });
  running.push(ensemble);
  return ensemble;
}

/** Connects a client with a session and an ephemeral node. */
async function guestAt(ensemble: RunningEnsemble, server: number, path: string): Promise<Guest> {
  const client = await tcpClient(ensemble.servers[server]?.port ?? 0);
  const session = await client.handshake();
  await client.call({ op: 'create', path, data: bytesOfUtf8('x'), acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL' });
  return { client, session, path, address: `127.0.0.1:${client.socket.localPort}` };
}

const ROOT: Call = { op: 'exists', path: '/', watch: false };
const SILENT = Symbol('silent');

function within<T>(promise: Promise<T>, ms: number): Promise<T | typeof SILENT> {
  return Promise.race([promise, pause(ms, SILENT)]);
}

const nameOf = {
  address: ({ address }: Guest): string => address,
  session: ({ session }: Guest): string => `0x${session.session.replace(/^0+/, '')}`,
  node: ({ path }: Guest): string => path,
};

test.each(['address', 'session', 'node'] as const)(
  "expire by %s ends one client's session and deletes its ephemeral znode",
  async (by) => {
    const ensemble = await start();
    const [one, other] = [await guestAt(ensemble, 0, '/one'), await guestAt(ensemble, 0, '/other')];
    expect(ensemble.fault(`expire: ${nameOf[by](one)}`)).toMatchObject({
      did: [expect.stringContaining(one.address)],
      applied: true,
    });

    await one.client.ended;
    expect(await other.client.call({ op: 'exists', path: '/one', watch: false })).toMatchObject({ error: 'NONODE' });
    expect(await other.client.call({ op: 'exists', path: '/other', watch: false })).toMatchObject({ error: 'OK' });
    expect(ensemble.status().clients.map(({ address }) => address)).toEqual([other.address]);
  },
);

test('name-client gives a client a name that survives reconnects and appears in its narration', async () => {
  const record = join(newFolder(), 'named.ndjson');
  const ensemble = await start(record);
  const [one, other] = [await guestAt(ensemble, 0, '/one'), await guestAt(ensemble, 1, '/other')];
  expect(ensemble.fault('name-client: { client: /one, to: pg1 }').did).toEqual([
    expect.stringMatching(`${nameOf.session(one)} .*pg1$`),
  ]);

  expect(() => ensemble.fault('name-client: { client: /one, to: 1 2 }')).toThrow(`"1 2" isn't a valid client name`);
  one.client.socket.destroy();
  const again = await tcpClient(ensemble.servers[2]?.port ?? 0);
  await again.handshake(one.session);
  await again.call(ROOT);
  const named = ensemble.status().clients.find(({ name }) => name === 'pg1');
  expect(named).toMatchObject({
    address: `127.0.0.1:${again.socket.localPort}`,
    session: nameOf.session(one),
    server: 's3',
  });

  expect(ensemble.fault('expire: pg1').did).toEqual([expect.stringContaining('pg1')]);
  await other.client.call({
    op: 'create',
    path: '/one',
    data: bytesOfUtf8('x'),
    acl: OPEN_ACL_UNSAFE,
    mode: 'EPHEMERAL',
  });

  await ensemble.stop();

  const { scenario, options } = parseScenarioOrRecording(readFileSync(record, 'utf8'), 'named');
  const book = makeClientActivityLog();
  advanceSimulation(openSimulation(openRun(scenario, options), (now) => recordClientActivity(book, now)));
  const history = clientHistory(book, 'pg1')?.map(({ text }) => text) ?? [];
  expect(history.filter((text) => text.startsWith('connects to'))).toEqual(['connects to s1', 'connects to s3']);
  expect(history.at(-1)).toMatch(/ takes over and now owns \/one$/);
});

test('cut-off isolates one client, even across reconnects, until let-back', async () => {
  const ensemble = await start();
  const [one, other] = [await guestAt(ensemble, 0, '/one'), await guestAt(ensemble, 0, '/other')];
  ensemble.fault(`cut-off: ${one.address}`);
  const answer = one.client.call(ROOT);
  expect(await within(answer, 200)).toBe(SILENT);
  expect(await other.client.call(ROOT)).toMatchObject({ error: 'OK' });
  const again = await tcpClient(ensemble.servers[1]?.port ?? 0);
  const session = again.handshake(one.session);
  expect(await within(session, 200)).toBe(SILENT);
  expect(ensemble.status().clients.map(({ cutOff }) => cutOff)).toEqual([true, false]);
  ensemble.fault(`let-back: ${one.address}`); // The address of the client's first connection.
  expect(await session).toMatchObject({ session: one.session.session });
  expect(await again.call(ROOT)).toMatchObject({ error: 'OK' });
  expect(ensemble.status().clients.map(({ cutOff }) => cutOff)).toEqual([false, false]);
});

test('heal readmits a client that disconnected while cut off', async () => {
  const ensemble = await start();
  const one = await guestAt(ensemble, 0, '/one');
  ensemble.fault(`cut-off: ${one.address}`);
  one.client.socket.destroy();
  ensemble.fault('heal: all');
  const again = await tcpClient(ensemble.servers[1]?.port ?? 0);
  expect(await again.handshake(one.session)).toMatchObject({ session: one.session.session });
});

test("close resets one client's connection, and its session resumes on the next", async () => {
  const ensemble = await start();
  const [one, other] = [await guestAt(ensemble, 0, '/one'), await guestAt(ensemble, 0, '/other')];
  ensemble.fault('close: /one');
  expect(await one.client.ended).toBe('reset');
  expect(await other.client.call(ROOT)).toMatchObject({ error: 'OK' });
  const again = await tcpClient(ensemble.servers[1]?.port ?? 0);
  expect(await again.handshake(one.session)).toMatchObject({ session: one.session.session });
});

test('an unknown client name is rejected with a list of the connected clients', async () => {
  const ensemble = await start();
  const one = await guestAt(ensemble, 0, '/one');
  expect(() => ensemble.fault('expire: 127.0.0.1:1')).toThrow(`${one.address} (${nameOf.session(one)})`);
  expect(() => ensemble.fault('close: bob')).toThrow('bob');
});

test('a recorded session with client faults replays', async () => {
  const file = `${newFolder()}/session.ndjson`;
  const ensemble = await start(file);
  const [one, other] = [await guestAt(ensemble, 0, '/one'), await guestAt(ensemble, 1, '/other')];
  ensemble.fault(`cut-off: ${one.address}`);
  void one.client.call(ROOT);
  await other.client.call(ROOT);
  ensemble.fault('let-back: /one');
  ensemble.fault('close: /other');
  ensemble.fault('expire: /one');
  await one.client.ended;
  await ensemble.stop();
  const { scenario, options, session } = parseScenarioOrRecording(readFileSync(file, 'utf8'), file);
  const run = openRun(scenario, options);
  runToEnd(run);
  expect(hashText(run.ensemble.world.hash)).toBe(session?.end?.traceHash);
});
