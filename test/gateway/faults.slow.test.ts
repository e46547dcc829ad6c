import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import type { EnsembleOptions, RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';
import { tcpClient, type Call, type TcpClient } from '../support/tcp-client.ts';

const running: RunningEnsemble[] = [];

async function start(options: EnsembleOptions = {}): Promise<RunningEnsemble> {
  const ensemble = await startEnsemble(options);
  running.push(ensemble);
  return ensemble;
}

afterEach(async () => {
  for (const ensemble of running.splice(0)) await ensemble.stop();
});

function portOf(ensemble: RunningEnsemble, name: string): number {
  return ensemble.servers.find((server) => server.name === name)?.port ?? 0;
}

async function connected(ensemble: RunningEnsemble, name: string): Promise<TcpClient> {
  const client = await tcpClient(portOf(ensemble, name));
  expect((await client.handshake()).timeoutMs).toBeGreaterThan(0);
  return client;
}

const create = (path: string): Call => ({
  op: 'create',
  path,
  data: bytesOfUtf8('x'),
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT',
});
const exists = (path: string): Call => ({ op: 'exists', path, watch: false });

const SILENT = Symbol('silent');

/** Resolves to the promise's value, or to SILENT after `ms` milliseconds. */
function within<T>(promise: Promise<T>, ms: number): Promise<T | typeof SILENT> {
  return Promise.race([promise, pause(ms, SILENT)]);
}

/** Connects to a server as soon as its port is open again. */
async function eventually(ensemble: RunningEnsemble, name: string): Promise<TcpClient> {
  for (;;) {
    try {
      return await tcpClient(portOf(ensemble, name));
    } catch {
      await pause(5);
    }
  }
}

describe('what a client sees over TCP', () => {
  test('a znode created on one server is visible on another, with a ctime in the current year', async () => {
    const ensemble = await start();
    const one = await connected(ensemble, 's1');
    const other = await connected(ensemble, 's2');
    expect(await one.call(create('/a'))).toMatchObject({ error: 'OK', result: { path: '/a' } });
    await other.call({ op: 'sync', path: '/a' });
    const { error, result } = await other.call(exists('/a'));
    expect({
      error,
      year: new Date(result !== null && 'stat' in result ? (result.stat?.ctime ?? 0) : 0).getFullYear(),
    }).toEqual({
      error: 'OK',
      year: new Date().getFullYear(),
    });
  });

  test('a crash closes the connection and the port, and a restart reopens the port with the data intact', async () => {
    const ensemble = await start();
    const client = await connected(ensemble, 's1');
    await client.call(create('/kept'));
    expect(ensemble.crash('s1')).toBe('s1');
    expect(['eof', 'reset']).toContain(await client.ended);
    await expect(tcpClient(portOf(ensemble, 's1'))).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    ensemble.restart('s1');
    await ensemble.untilServing();
    const again = await eventually(ensemble, 's1');
    await again.handshake();
    expect(await again.call(exists('/kept'))).toMatchObject({ error: 'OK' });
  });

  test("when the leader crashes, a new one is elected and a follower's client resumes its session", async () => {
    const ensemble = await start({ config: { tickTime: 500 } });
    const dead = ensemble.leader() ?? '';
    const follower = ensemble.servers.find(({ name }) => name !== dead)?.name ?? '';
    const client = await tcpClient(portOf(ensemble, follower));
    const session = await client.handshake();
    ensemble.crash('leader');
    expect(['eof', 'reset']).toContain(await client.ended);
    await ensemble.untilServing();
    expect(ensemble.leader()).not.toBe(dead);
    const again = await eventually(ensemble, follower);
    expect(await again.handshake(session)).toMatchObject({ session: session.session });
    expect(await again.call(create('/after'))).toMatchObject({ error: 'OK' });
  });

  test('a powered-off server answers neither existing nor new connections', async () => {
    const ensemble = await start();
    const client = await connected(ensemble, 's1');
    ensemble.powerLoss('s1');
    expect(await within(client.call(exists('/')), 200)).toBe(SILENT);
    expect(await within(client.ended, 50)).toBe(SILENT);
    const late = await tcpClient(portOf(ensemble, 's1'));
    expect(await within(late.handshake(), 200)).toBe(SILENT);
    expect(await within(late.ended, 50)).toBe(SILENT);
  });

  test('requests across a partition get no reply until it heals', async () => {
    const ensemble = await start();
    const client = await connected(ensemble, 's1');
    ensemble.partition([['outside'], ['s1']]);
    const answer = client.call(exists('/'));
    expect(await within(answer, 300)).toBe(SILENT);
    ensemble.heal();
    expect(await answer).toMatchObject({ error: 'OK' });
  });

  test('a paused server keeps its connections open and replies once resumed', async () => {
    const ensemble = await start();
    const name = ensemble.servers.find((server) => server.name !== ensemble.leader())?.name ?? '';
    const client = await connected(ensemble, name);
    ensemble.pause(name);
    const answer = client.call(exists('/'));
    expect(await within(answer, 200)).toBe(SILENT);
    ensemble.resume(name);
    expect(await answer).toMatchObject({ error: 'OK' });
  });

  test('a partition between servers does not cut off their clients', async () => {
    const ensemble = await start({ config: { tickTime: 200 } });
    const leader = ensemble.leader() ?? '';
    const client = await connected(ensemble, leader);
    ensemble.partition([[leader]]);

    // The leader loses its followers and closes all connections. A client that is also cut off would not notice.
    expect(['eof', 'reset']).toContain(await client.ended);
  });

  test('a single server runs standalone', async () => {
    const ensemble = await start({ servers: 1 });
    const client = await connected(ensemble, 's1');
    expect(await client.call(create('/a'))).toMatchObject({ error: 'OK' });
  });
});

test('an invalid option is rejected with what was expected', async () => {
  const ensemble = await start();
  const port = ensemble.servers[0]?.port ?? 0;
  const refused = (options: Parameters<typeof startEnsemble>[0]): Promise<string> =>
    refusalOf(() => startEnsemble(options));
  await expectTexts('gateway/refused-options.txt', {
    'preset: 3.8': await refused({ preset: '3.8' }),
    'tickTime: soon': await refused({ config: { tickTime: 'soon' } }),
    'oraclePath: /oracle': await refused({ config: { oraclePath: '/oracle' } }),
    'ports: one that is taken': (await refused({ ports: [port] })).replace(String(port), 'PORT'),
    'crash: s9': await refusalOf(() => ensemble.crash('s9')),
  });
});

test('untilServing waits for a server that was just restarted', async () => {
  const ensemble = await start();
  const name = ensemble.restart(ensemble.kill('follower'));
  expect(ensemble.status().servers.find((server) => server.name === name)?.serving).toBe(false);
  await ensemble.untilServing();
  await connected(ensemble, name);
});
