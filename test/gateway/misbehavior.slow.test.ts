import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { hashText } from '../../src/base/hash.ts';
import type { EnsembleOptions, RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { parseScenarioOrRecording, findReplayDivergence } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { encodeClientPacket } from '../../src/zookeeper/wire/client-packet.ts';
import { newFolder } from '../support/folder.ts';
import { isStall } from '../support/stalls.ts';
import { tcpClient, type Call } from '../support/tcp-client.ts';

let ensemble: RunningEnsemble | null = null;
let logged: string[] = [];

async function start(
  options: EnsembleOptions = {},
): Promise<{ readonly ensemble: RunningEnsemble; readonly port: number }> {
  logged = [];
  ensemble = await startEnsemble({ ...options, log: (line) => isStall(line) || logged.push(line) });
  return { ensemble, port: ensemble.servers[0]?.port ?? 0 };
}

afterEach(async () => {
  await ensemble?.stop();
  ensemble = null;
});

function raw(port: number): Promise<Socket> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' }, () => resolve(socket));
  });
}

function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.on('error', () => undefined);
    socket.on('close', () => resolve());
    socket.resume();
  });
}

const create = (path: string, size = 1): Call => ({
  op: 'create',
  path,
  data: bytesOfUtf8('x'.repeat(size)),
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT',
});

async function othersAreServed(port: number): Promise<void> {
  const client = await tcpClient(port);
  await client.handshake();
  expect(await client.call({ op: 'exists', path: '/', watch: false })).toMatchObject({ error: 'OK' });
  client.socket.destroy();
}

describe('a client that speaks something else is cut off, and others are served', () => {
  const frames: readonly (readonly [string, Uint8Array])[] = [
    ['a web browser', new TextEncoder().encode('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')],
    ['a negative length (WIRE-19)', Uint8Array.of(0xff, 0xff, 0xff, 0xff)],
    ['a frame above jute.maxbuffer (WIRE-02)', Uint8Array.of(0x7f, 0, 0, 0)],
    ['a first frame that is no ConnectRequest', Uint8Array.of(0, 0, 0, 2, 1, 2)],
  ];
  test.each(frames)('the client sends %s', async (_, bytes) => {
    const { port } = await start();
    const socket = await raw(port);
    socket.write(bytes);
    await closed(socket);
    await othersAreServed(port);
    expect(logged.join('\n')).toMatch(/^127\.0\.0\.1:\d+: /);
  });

  test('a hundred bad clients produce only ten log lines', async () => {
    const { port } = await start();
    for (let i = 0; i < 100; i++) {
      const socket = await raw(port);
      socket.write(Uint8Array.of(0xff, 0xff, 0xff, 0xff));
      await closed(socket);
    }
    expect(logged).toHaveLength(10);
  });

  test('all bytes after a bad frame are ignored', async () => {
    const { port } = await start();
    const socket = await raw(port);
    for (let i = 0; i < 50; i++) socket.write(new Uint8Array(65_536).fill(0xee));
    await closed(socket);
    await othersAreServed(port);
  });
});

test('a client that resets in the middle of a frame does not affect others', async () => {
  const { port } = await start();
  for (let i = 0; i < 20; i++) {
    const socket = await raw(port);
    socket.on('error', () => undefined);
    socket.write(Uint8Array.of(0, 0, 0, 44, 0, 0));
    socket.resetAndDestroy();
  }
  await othersAreServed(port);
});

test("requests that overflow a paused server's connection wait, while other clients are served", async () => {
  const { ensemble: paused, port } = await start();
  const client = await tcpClient(port);
  await client.handshake();
  paused.pause('s1');
  const answers = Array.from({ length: 2000 }, () => client.call({ op: 'exists', path: '/', watch: false }));
  await pause(100);
  await othersAreServed(paused.servers[1]?.port ?? 0);
  paused.resume('s1');
  for (const answer of await Promise.all(answers)) expect(answer).toMatchObject({ error: 'OK' });
});

test('clients that disconnect at once or send nothing do not leak connections', async () => {
  const { ensemble: visited, port } = await start();
  for (let i = 0; i < 20; i++) (await raw(port)).end();
  const silent = await raw(port);
  while (visited.status().connections > 1) await pause(5);
  silent.destroy();
  while (visited.status().connections > 0) await pause(5);
  await othersAreServed(port);
});

test(
  'a client that keeps sending but never reads is throttled, while others are served',
  { tags: ['release'] },
  async () => {
    // The client sends no pings, so its session must outlast the test on a busy machine.
    const { port } = await start({ config: { maxSessionTimeout: 600_000 } });
    const client = await tcpClient(port);
    await client.handshake(undefined, 600_000);
    await client.call(create('/big', 500_000));
    client.socket.pause();
    for (let xid = 100; xid < 300; xid++) {
      client.socket.write(
        encodeClientPacket({ type: 'OP', xid, operation: { op: 'getData', path: '/big', watch: false } }),
      );
    }

    await pause(100);
    await othersAreServed(port);

    // The client reads again, and all hundred megabytes arrive in order. No socket had buffered them.
    const total = 200 * 500_000;
    client.socket.removeAllListeners('data');
    const all = new Promise<string>((resolve) => {
      let size = 0;
      client.socket.on('data', (chunk: Uint8Array) => {
        size += chunk.length;
        if (size >= total) resolve('all read');
      });
    });

    client.socket.resume();
    expect(await Promise.race([all, client.ended])).toBe('all read');
  },
);

test('a thousand pipelined requests are answered in order', async () => {
  const { port } = await start();
  const client = await tcpClient(port);
  await client.handshake();
  const replies = await Promise.all(Array.from({ length: 1000 }, (_, i) => client.call(create(`/n${i}`))));
  expect(replies.map(({ xid, error }) => `${xid} ${error}`)).toEqual(
    Array.from({ length: 1000 }, (_, i) => `${i + 1} OK`),
  );
});

test('a thousand connections each get their own session', async () => {
  const { ensemble: many } = await start({ config: { maxClientCnxns: 0, maxSessionTimeout: 60_000 } });
  const clients = await Promise.all(
    Array.from({ length: 1000 }, async (_, i) => {
      const client = await tcpClient(many.servers[i % 3]?.port ?? 0);
      const { session } = await client.handshake();
      return { client, session };
    }),
  );

  expect(new Set(clients.map(({ session }) => session)).size).toBe(1000);
  expect(many.status().connections).toBe(1000);
  for (const { client } of clients) client.socket.destroy();
  while (many.status().connections > 0) await pause(10);
});

test('a recorded session with faults replays with the same trace, but an edited one does not', async () => {
  const file = join(newFolder(), 'session.ndjson');
  const { ensemble: recorded, port } = await start({ record: file, config: { tickTime: 300 }, seed: 'again' });
  const client = await tcpClient(port);
  await client.handshake();
  for (let i = 0; i < 20; i++) await client.call(create(`/n${i}`));

  // Packets that arrive at the same time must not overtake events that are due between them.
  for (let i = 0; i < 20; i++) {
    await Promise.all(Array.from({ length: 20 }, (_, j) => client.call(create(`/n${i}/${j}`))));
  }

  recorded.crash('leader');
  await recorded.untilServing();
  recorded.restart('s3');
  await othersAreServed(port);
  await recorded.stop();
  const text = readFileSync(file, 'utf8');
  const { expected, traceHash, inputs } = replayed(text);
  expect(inputs).toBeGreaterThan(25);
  expect(traceHash).toBe(expected);
  expect(replayed(text).partsBy).toBeNull();
  expect(replayed(text.replace('"path":"/n7"', '"path":"/m"')).inputs).toBe(inputs);
  expect(replayed(text.replace('"seed":"again"', '"seed":"other"')).traceHash).not.toBe(expected);

  // After a crash of the gateway the file lacks its last line, and the line before may be incomplete.
  const cut = text.slice(0, text.lastIndexOf('{"events"') - 5);
  expect(replayed(cut)).toMatchObject({ expected: null, inputs: inputs - 1 });
  expect(() => replayed(text.replace('"after"', '"behind"'))).toThrow(/session:2:1: /);
});

function replayed(text: string) {
  const { scenario, options, session } = parseScenarioOrRecording(text, 'session');
  const simulation = openSimulation(openRun(scenario, options));
  advanceSimulation(simulation);
  return {
    partsBy: findReplayDivergence(session!, simulation),
    traceHash: hashText(simulation.ensemble.world.hash),
    inputs: session!.inputs.length,
    expected: session!.end?.traceHash ?? null,
  };
}
