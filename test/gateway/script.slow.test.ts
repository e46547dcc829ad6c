// A script that injects faults while real clients are connected, in step with an application.

import { afterEach, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { openControlPort, type ControlPort } from '../../src/gateway/control-port.ts';
import type { RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { makeResettable } from '../../src/gateway/reset.ts';
import { resolveServeConfig } from '../../src/gateway/resolve-config.ts';
import { startServing, type ServedEnsemble } from '../../src/gateway/start-serving.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { tcpClient, type Call } from '../support/tcp-client.ts';

const ends: (() => unknown)[] = [];

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

async function start(): Promise<RunningEnsemble> {
  const ensemble = await startEnsemble();
  ends.push(() => ensemble.stop());
  return ensemble;
}

async function serve(
  startsSlowly = false,
): Promise<{ readonly serving: ServedEnsemble; readonly control: ControlPort }> {
  const requested = {
    source: null,
    readFile: () => null,
    properties: [],
    host: '127.0.0.1',
    firstPort: 0,
    version: '0',
    seed: null,
    preset: null,
    mutations: null,
  };

  const served = resolveServeConfig(requested);
  const options = { ...served, recordTo: null, startsSlowly, log: () => undefined, onBroken: () => undefined };
  const serving = await startServing(options);
  ends.push(() => serving.close());
  const control = await openControlPort(
    makeResettable(serving, options, { refusal: null, onStarted: () => Promise.resolve() }),
    0,
  );

  ends.push(() => control.close());
  return { serving, control };
}

const own = (path: string): Call => ({
  op: 'create',
  path,
  data: bytesOfUtf8('x'),
  acl: OPEN_ACL_UNSAFE,
  mode: 'EPHEMERAL',
});

test("a script can inject a fault when an application's znode changes owner", async () => {
  const ensemble = await start();
  const [first, second] = [await tcpClient(ensemble.servers[0]!.port), await tcpClient(ensemble.servers[1]!.port)];
  await first.handshake();
  await second.handshake();
  expect(await first.call(own('/leader'))).toMatchObject({ error: 'OK' });
  const over = ensemble.script([
    { pick: 'leader', as: 'old' },
    { until: 'owner of /leader changes' },
    { kill: 'old' },
    { until: 'old is down' },
  ]);

  const { leader } = ensemble;
  const before = leader();
  expect(await first.call({ op: 'setData', path: '/leader', data: null, version: -1 })).toMatchObject({ error: 'OK' });
  expect(leader()).toBe(before);
  expect(await first.call({ op: 'delete', path: '/leader', version: -1 })).toMatchObject({ error: 'OK' });
  void second.call(own('/leader')).catch(() => undefined);
  expect(await over).toMatchObject({
    did: ['owner of /leader changes', `${before} is killed`, 'old is down'],
    applied: true,
    missed: [],
  });
});

test("a wait doesn't accept a belief that a fault has made wrong, but a check does", async () => {
  const ensemble = await start();
  await (await tcpClient(ensemble.servers[0]!.port)).handshake();
  const done = await ensemble.script([
    { 'name-client': { client: ensemble.status().clients[0]!.session, to: 'w' } },
    { isolate: 's1' },
    { check: ['s1 serving', 'w is connected'] },
    { until: 's1 serving', within: '10ms' },
    { until: 'w is connected', within: '10ms' },
  ]);

  expect(done.missed).toEqual([
    "s1 serving: not met within 0.01 s (s1 hasn't noticed a fault yet)",
    "w is connected: not met within 0.01 s (w hasn't noticed a fault yet)",
  ]);
});

test('a script honors `at` and `wait`, and reports a state that is never reached as missed', async () => {
  const ensemble = await start();
  const { virtualMs } = ensemble.status();
  const done = await ensemble.script(
    '- { at: 100ms, pause: s1 }\n- wait: 100ms\n- resume: s1\n- { until: s1 is down, within: 50ms }\n- check: leader elected\n',
  );
  expect(done).toMatchObject({ did: ['s1 is paused', 's1 resumes', 'leader elected'], applied: true });
  expect(done.missed).toEqual([expect.stringMatching(/^s1 is down: not met within 0\.05 s \(s1: /)]);
  expect(ensemble.status().virtualMs - virtualMs).toBeGreaterThanOrEqual(200);
});

test('the control endpoint replies after running a script, and rejects a bad line before running anything', async () => {
  const { serving, control } = await serve();
  const post = async (body: string): Promise<{ readonly status: number; readonly answer: unknown }> => {
    const response = await fetch(`${control.url}/fault`, { method: 'POST', body });
    return { status: response.status, answer: await response.json() };
  };

  expect(await post('{ at: 20ms, kill: s1 }')).toMatchObject({
    status: 200,
    answer: { did: ['s1 is killed'], applied: true },
  });

  expect(await post('- kill: s2\n- kil: s3\n')).toMatchObject({
    status: 400,
    answer: { error: expect.stringMatching(/^control:2:3: .* kill\?/) },
  });

  expect(serving.run.ensemble.world.nodes).toHaveLength(4);
  expect(await post('- { until: no leader, within: 5ms }\n- wait: 1ms\n')).toMatchObject({ status: 200 });
});

test('stopping the ensemble aborts its script', async () => {
  const ensemble = await start();
  const over = ensemble.script([{ wait: '1h' }]).catch((error: unknown) => error);
  await ensemble.stop();
  expect(await over).toBeInstanceOf(Error);
});

test('a restarting server accepts and closes connections for a while, like a real one', async () => {
  const { serving } = await serve(true);
  const port = serving.gateway.ports[0]?.port ?? 0;
  await serving.play('- kill: s1\n- start: s1\n- wait: 300ms\n');
  const client = await tcpClient(port);
  void client.handshake();
  expect(await client.ended).toBe('eof');
  await serving.play('- check: s1 is LOOKING\n- unstall: { server: s1, thread: QuorumPeer }\n- until: s1 serving\n');
  expect((await (await tcpClient(port)).handshake()).timeoutMs).toBeGreaterThan(0);
});

test("a script's start waits for its stop", async () => {
  const ensemble = await start();
  const { did, missed } = await ensemble.script([{ stop: 's1' }, { start: 's1' }, { until: 's1 serving' }]);
  expect([did[1], missed]).toEqual(['s1 is started', []]);
});

test.for(['{"pause": "s1", "for": "300ms"}', 'pause: s1, for: 300ms', 'pause: s1\nfor: 300ms'])(
  'the control API ends the fault %j by itself',
  async (line) => {
    const { control } = await serve();
    const post = async (body: string): Promise<unknown> =>
      (await fetch(`${control.url}/fault`, { method: 'POST', body })).json();
    expect(await post(line)).toMatchObject({ did: [expect.stringMatching(/^s1 is paused \(for /)], applied: true });
    expect(await post('{ until: not s1 is paused, within: 20s }')).toMatchObject({ missed: [] });
  },
);
