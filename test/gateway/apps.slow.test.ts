// Applications with ports of their own keep their name, their cut-off, and their history when they open a new session.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import type { EnsembleOptions, RunningEnsemble } from '../../src/gateway/library-types.d.ts';
import { startEnsemble } from '../../src/gateway/library.ts';
import { findReplayDivergence, parseScenarioOrRecording } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { makeClientActivityLog, recordClientActivity } from '../../src/view/client/activity-log.ts';
import { condenseHistory } from '../../src/view/client/condense-history.ts';
import { clientHistory } from '../../src/view/client/history.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { newFolder } from '../support/folder.ts';
import { isStall } from '../support/stalls.ts';
import { tcpClient, type TcpClient } from '../support/tcp-client.ts';

let ensemble: RunningEnsemble;
let record: string;

afterEach(() => ensemble.stop());

async function start(options: EnsembleOptions = {}): Promise<void> {
  record = join(newFolder(), 'apps.ndjson');
  ensemble = await startEnsemble({ apps: ['nn1', 'nn2'], record, ...options });
}

function connectTo(app: string, server = 0): Promise<TcpClient> {
  return tcpClient(Number(ensemble.apps[app]?.split(',')[server]?.split(':')[1]));
}

async function owner(app: string, path: string, server = 0): Promise<TcpClient> {
  const client = await connectTo(app, server);
  await client.handshake();
  expect(await client.call({ op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'EPHEMERAL' })).toMatchObject({
    error: 'OK',
  });
  return client;
}

function untilConnections(count: number): Promise<void> {
  return vi.waitFor(() => expect(ensemble.status().connections).toBe(count), { timeout: 20_000, interval: 5 });
}

/** Asks for a new session and gives up, as a client does after its connect timeout. Returns whether the server answered. */
async function attempt(app: string): Promise<boolean> {
  const client = await connectTo(app);
  const session = client.handshake().then(() => true);
  const address = `127.0.0.1:${client.socket.localPort}`;
  await vi.waitFor(() => expect(ensemble.status().clients.map((each) => each.address)).toContain(address), {
    timeout: 20_000,
  });

  const isAnswered = await Promise.race([session, pause(100, false)]);
  client.socket.end();
  await client.ended;
  return isAnswered;
}

/** Stops the ensemble and replays its recording. */
async function narrationOf(name: string): Promise<string[]> {
  await ensemble.stop();
  const { scenario, options, session } = parseScenarioOrRecording(readFileSync(record, 'utf8'), record);
  const ledger = makeClientActivityLog();
  const simulation = openSimulation(openRun(scenario, { ...options, traced: true }), (now) =>
    recordClientActivity(ledger, now),
  );
  advanceSimulation(simulation);
  expect(findReplayDivergence(session!, simulation)).toBeNull();
  return condenseHistory(clientHistory(ledger, name) ?? []).map(({ text }) => text);
}

test.each(['let-back: active', 'let-back: nn1', 'heal: all'])(
  'a new session stays cut off and keeps its name until %s',
  async (line) => {
    await start();
    const first = await owner('nn1', '/lock');
    ensemble.fault('name-client: { client: /lock, to: active }');
    ensemble.fault('cut-off: /lock');
    first.socket.destroy();
    await untilConnections(0);
    ensemble.fault({ expire: 'active' });
    await owner('nn2', '/lock');
    expect(await attempt('nn1')).toBe(false);
    expect(ensemble.status().clients.map(({ name, cutOff }) => ({ name, cutOff }))).toEqual([
      { name: 'nn2', cutOff: false },
      { name: 'active', cutOff: true },
    ]);

    ensemble.fault(line);
    await owner('nn1', '/back');
    expect(ensemble.status().clients.at(-1)).toMatchObject({ name: 'active', cutOff: false, ephemerals: ['/back'] });
  },
);

test("expire ends all of an application's sessions", async () => {
  await start();
  const clients = [await owner('nn1', '/a'), await owner('nn1', '/b', 1)];
  const other = await owner('nn2', '/c');
  ensemble.fault('expire: nn1');
  await Promise.all(clients.map(({ ended }) => ended));
  expect(await other.call({ op: 'exists', path: '/c', watch: false })).toMatchObject({ error: 'OK' });
});

test("an application's history spans its sessions and says why each connection was lost", async () => {
  await start();
  const lose = async (client: TcpClient, line: string): Promise<void> => {
    ensemble.fault(line);
    await client.ended;
  };

  await lose(await owner('nn1', '/lock'), 'expire: nn1');
  await lose(await owner('nn1', '/lock'), 'close: /lock');
  await lose(await owner('nn1', '/a'), 'kill: s3');
  await ensemble.script('[until: leader elected, until: s1 serving]');
  await lose(await owner('nn1', '/b'), 'kill: s1');
  await ensemble.script('[calm: all, until: all serving]');
  ensemble.fault('partition: [[s1]]');
  await attempt('nn1');
  ensemble.fault('heal: all');
  ensemble.fault('cut-off: nn1');
  for (let i = 0; i < 4; i++) await attempt('nn1');
  const history = await narrationOf('nn1');
  expect(history.filter((text) => /^(is disconnected|can't|never|\d)|takes over/.test(text))).toEqual([
    'is disconnected because its session expired',
    'is disconnected because a `close` fault reset the connection',
    'is disconnected because s1 left the quorum after s3 was killed',
    'is disconnected because s1 was killed',
    "can't connect to s1 because a partition separates it from s1",
    "can't connect to s1 because it's cut off from all servers",
    '3 more attempts to connect fail for the same reasons',
  ]);

  expect(history.filter((text) => text.startsWith('create -e /lock'))).toHaveLength(2);
});

test("an application's port refuses connections while its server is down", async () => {
  await start();
  ensemble.kill('s1');
  await vi.waitFor(
    () => expect(connectTo('nn1').then(({ socket }) => socket.destroy())).rejects.toThrow('ECONNREFUSED'),
    {
      timeout: 20_000,
    },
  );

  ensemble.restart('s1');
  await ensemble.untilServing();
  await vi.waitFor(() => owner('nn1', '/a'), { timeout: 20_000 });
});

test('a new session on a shared port during a cut-off gets a warning', async () => {
  const log: string[] = [];
  await start({ log: (line) => log.push(line) });
  await (await tcpClient(ensemble.servers[0]!.port)).handshake();
  ensemble.fault(`cut-off: ${ensemble.status().clients[0]?.session}`);
  await (await tcpClient(ensemble.servers[0]!.port)).handshake();
  expect(log.join('\n')).toContain('serve --app NAME');
});

test('an invalid or repeated application name is refused', async () => {
  await start();
  await expect(startEnsemble({ apps: ['a b'] })).rejects.toThrow(`"a b" isn't a valid application name`);
  await expect(startEnsemble({ apps: ['a', 'a'] })).rejects.toThrow('"a" is already taken');
  await expect(startEnsemble({ apps: ['bob'], scenario: 'name: x\nclients: [bob]' })).rejects.toThrow(
    '"bob" is already taken',
  );
});

test('each application has its own connection limit, but `ip:` ACLs still see its real address', async () => {
  const log: string[] = [];
  await start({ config: { maxClientCnxns: 2 }, log: (line) => isStall(line) || log.push(line) });
  await owner('nn1', '/a');
  await owner('nn1', '/b');
  await (
    await connectTo('nn1')
  ).ended;

  expect(log).toEqual(['s1 refuses a connection from nn1 because that address already has 2 (maxClientCnxns)']);
  const quiet = await owner('nn2', '/c');
  await quiet.call({ op: 'setACL', path: '/c', acl: [{ scheme: 'ip', id: '127.0.0.1', perms: 31 }], version: -1 });
  expect(await quiet.call({ op: 'getData', path: '/c', watch: false })).toMatchObject({ error: 'OK' });
  expect(ensemble.fault(`close: 127.0.0.1:${quiet.socket.localPort}`).did).toEqual(['nn2 has its connection closed']);
  await narrationOf('nn1');
});

test('a paused application is neither heard nor answered until it resumes', async () => {
  await start();
  const [paused, other] = [await owner('nn1', '/a'), await owner('nn2', '/b')];
  await paused.call({ op: 'exists', path: '/b', watch: true });
  ensemble.pause('nn1');
  const reply = paused.call({ op: 'delete', path: '/a', version: -1 });
  await other.call({ op: 'delete', path: '/b', version: -1 });
  await pause(50);
  expect(await other.call({ op: 'exists', path: '/a', watch: false })).toMatchObject({ error: 'OK' });
  expect(paused.events).toEqual([]);
  ensemble.fault('resume: nn1');
  expect(await reply).toMatchObject({ error: 'OK' });
  expect(paused.events).toMatchObject([{ event: 'NodeDeleted' }]);
  await narrationOf('nn1');
});

test('names from `as` and the meaning of `new leader` last from one request to the next', async () => {
  await start();
  expect(ensemble.fault('{ pick: leader, as: old }').did).toEqual(['old is s3']);
  ensemble.kill('old');
  expect((await ensemble.script('{ until: new leader, as: second }')).missed).toEqual([]);
  ensemble.fault('start: old');
  await ensemble.untilServing();
  ensemble.fault('isolate: second');
  expect((await ensemble.script('check: [leader is second, new leader]')).missed).toEqual([
    'new leader: not met (s2 is still the leader)',
  ]);
});

test('the partition line says that it cuts off the clients, and the method leaves them connected', async () => {
  await start();
  const [listed, other] = [await owner('nn1', '/a'), await owner('nn2', '/b', 1)];
  ensemble.partition([
    ['s1', 'nn1'],
    ['s2', 'outside'],
  ]);

  for (const client of [listed, other]) {
    expect(await client.call({ op: 'exists', path: '/', watch: false })).toMatchObject({ error: 'OK' });
  }

  expect(ensemble.fault('partition: [[s1], [s2], [s3]]').did).toEqual([
    'the network is partitioned into {s1} | {s2} | {s3}; real clients are cut off from every server',
  ]);
});

test('an application may have the name of a verb or a server', async () => {
  await start({ apps: ['lose-reply', 's1'] });
  const client = await owner('lose-reply', '/a');
  ensemble.fault('lose-reply: lose-reply');
  void client.call({ op: 'exists', path: '/', watch: false });
  expect(await client.ended).toBe('reset');
  expect(ensemble.fault('kill: s1').did).toEqual(['s1 is killed']);
});

test.for([
  ['expier: nn1', 'control:1:1: unknown verb "expier"'],
  ['{ wait: 1ms, kil: s1 }', 'control:1:14: '],
])('an error in %s is placed in the text that was sent', async ([line = '', message]) => {
  await start();
  expect(() => ensemble.fault(line)).toThrow(message);
  expect(() => ensemble.script(`[wait: 1ms,\n${line}]`)).toThrow(message?.replace('control:1', 'script:2'));
});

test('chaos injects the same faults for the same seed, and its script repeats them', async () => {
  const faultsOf = (script: string): string[] => script.split('\n').filter((line) => !line.includes('wait:'));
  const run = async (waitMs: number, seed: number): Promise<string> => {
    await start();
    await owner('nn1', '/a');
    await ensemble.script(
      `[wait: ${waitMs}ms, chaos: { every: 100ms, seed: ${seed}, faults: [pause, cut-off, lose-reply] }]`,
    );

    await vi.waitFor(() => expect(faultsOf(ensemble.chaosScript()).length).toBeGreaterThan(8), { timeout: 20_000 });
    ensemble.fault('calm: all');
    await narrationOf('nn1');
    return ensemble.chaosScript();
  };

  const script = await run(1, 7);
  expect(script).toMatch(/^- until: nn1 is connected\n- wait: .*\n[^]*: nn[12][^]*- calm: all\n$/);
  expect(faultsOf(await run(30, 7)).slice(0, 8)).toEqual(faultsOf(script).slice(0, 8));
  expect(faultsOf(await run(1, 8)).slice(0, 8)).not.toEqual(faultsOf(script).slice(0, 8));
  await start();
  await owner('nn1', '/a');
  const { did, missed } = await ensemble.script(script);
  expect(missed).toEqual([]);
  expect(did).toHaveLength(faultsOf(script).length - 1);
});

test("a served scenario's own script can name an application", async () => {
  const script = '[until: nn1 is connected, move: { client: nn1, to: s2 }, until: nn1 is connected to s2, expire: nn1]';
  await start({ scenario: `name: x\nscript: ${script}` });
  await ensemble.untilServing();
  const first = await connectTo('nn1');
  const session = await first.handshake();
  await first.ended;
  const turnedAway = await connectTo('nn1', 2);
  void turnedAway.handshake(session);
  await turnedAway.ended;
  const moved = await connectTo('nn1', 1);
  expect(await moved.handshake(session)).toMatchObject({ session: session.session });
  await moved.ended;
  expect(await narrationOf('nn1')).toContain('is disconnected because its session expired');
});
