// Runs an unmodified application and its client in virtual time. Checks which functions of the process are replaced, by
// what, and that all of them are restored.

import { generateKeyPair, randomBytes, randomFill, randomInt, randomUUID, randomUUIDv7, scrypt } from 'node:crypto';
import { readFile as readFileThen, readFileSync, writeFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { get } from 'node:http';
import { connect, Socket } from 'node:net';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { brotliCompress, createGzip, gunzip, gzip, zstdCompress } from 'node:zlib';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { Violation } from '../../src/index.ts';
import type { Simulation } from '../../src/library/simulate-types.d.ts';
import type { TakenOver, TakeOverOptions } from '../../src/node/take-over-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
import { parseScenarioOrRecording, findReplayDivergence } from '../../src/simulation/recording-run.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import { clientOf, connected, watch, type NodeClient } from '../real/clients/node-client.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { expectAnswers, refusalOf } from '../support/messages.ts';

let sim: TakenOver;

afterEach(() => sim.release());

function start(options: TakeOverOptions = {}): TakenOver {
  sim = takeOver(options);
  return sim;
}

/** Returns the current values of the functions and objects that takeOver replaces. */
const requested = (): readonly unknown[] => [
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout,
  Date,
  Math.random,
  process.hrtime,
  randomUUID,
  Object.getOwnPropertyNames(performance),
  Object.getOwnPropertyDescriptor(Socket.prototype, 'connect')?.value,
];

describe('time and randomness', () => {
  test('come from the simulation until it is released', async () => {
    const before = requested();
    start();
    const log: unknown[] = [];
    const date = new Date();
    await sim.run(async () => {
      setTimeout((word: string) => log.push(word, Date.now() - date.getTime()), 60_000, 'a minute');
      const every = setInterval(() => log.length > 5 && clearInterval(every), 1000);
      const never = setTimeout(() => log.push('never'), 500);
      clearTimeout(Number(never));
      setImmediate(() => log.push('first'));
      await pause(30_000);
      log.push('half');
      await promisify(setTimeout)(30_001);
    });

    expect(log).toEqual(['first', 'half', 'a minute', 60_000]);
    expect(date.toISOString()).toMatch(/^2026-01-01T00:00:00/);
    sim.release();
    expect(requested()).toEqual(before);
    expect(Math.abs(Date.now() - date.getTime())).toBeGreaterThan(60_000);
  });

  test('are restored after an error, and cannot be taken over twice', async () => {
    const before = requested();
    const options = [
      { preset: '3.8.00' },
      { connectString: 'a:1,b:2', servers: 3 },
      { conectString: 'a' } as object,
      { connectString: 'zk1:2181,' },
    ];

    const refused = [];
    for (const each of options) {
      refused.push({ what: JSON.stringify(each), answer: await refusalOf(() => takeOver(each)) });
    }

    expect(requested()).toEqual(before);
    start();
    const whole = sim as unknown as Simulation;
    refused.push(
      { what: 'takeOver, twice', answer: await refusalOf(() => takeOver()) },
      { what: 'addClient', answer: await refusalOf(() => whole.addClient('carol')) },
      { what: 'fork', answer: await refusalOf(() => whole.fork()) },
      { what: 'program: s1', answer: await refusalOf(() => sim.program('s1', () => undefined)) },
      { what: 'pause: alicia', answer: await refusalOf(() => sim.pause('alicia')) },
    );

    sim.release();
    expect(requested()).toEqual(before);
    await expectAnswers('node/refused.txt', refused);
  });

  test('random values are derived from the seed', () => {
    const drawn = [1, 1, 2].map((seed) => {
      start({ seed });
      const numbers = [
        Math.random(),
        randomUUID(),
        randomUUIDv7(),
        randomBytes(4).toString('hex'),
        randomInt(5, 1000),
        crypto.getRandomValues(new Uint8Array(3)),
      ];
      sim.release();
      return numbers;
    });

    expect(drawn[0]).toEqual(drawn[1]);
    for (const [i, value] of (drawn[0] ?? []).entries()) expect(value).not.toEqual(drawn[2]?.[i]);
    expect(drawn[0]?.[1]).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
    expect(randomUUID()).not.toBe(randomUUID());
  });

  test('Temporal and UUIDs of version 7 have the virtual time', async () => {
    start();
    await sim.advance(1500);
    const { Now } = Temporal;
    const utc = Now.instant().toZonedDateTimeISO('UTC');

    expect(utc.epochMilliseconds).toBe(Date.now());
    expect([Now.plainDateISO('UTC'), Now.plainTimeISO('UTC'), Now.plainDateTimeISO('UTC')].map(String)).toEqual(
      [utc.toPlainDate(), utc.toPlainTime(), utc.toPlainDateTime()].map(String),
    );
    expect(Now.zonedDateTimeISO().epochNanoseconds).toBe(utc.epochNanoseconds);
    expect(randomUUIDv7().replace('-', '')).toMatch(RegExp(`^0*${Date.now().toString(16)}-7`));

    sim.release();
    expect(Now.instant().epochMilliseconds).toBeGreaterThan(utc.epochMilliseconds + 60_000);
  });

  test('no time passes while a program reads a file', async () => {
    start();
    const at = sim.now;
    await sim.run(async () =>
      expect(await readFile('package.json', 'utf8')).toBe(readFileSync('package.json', 'utf8')),
    );
    expect(sim.now).toBe(at);
  });
});

describe("Node's built-in async operations", () => {
  async function lengthOf(work: () => Promise<unknown>): Promise<number> {
    const from = sim.now;
    await sim.run(() => Promise.race([work(), pause(60_000)]));
    return Math.round(sim.now - from);
  }

  test('AbortSignal.timeout uses virtual time, and thread pool work takes none', async () => {
    const compressors = [gzip, brotliCompress, zstdCompress].map((compress) => promisify(compress));
    const read = promisify(readFileThen);
    start();
    const aborted = (): Promise<unknown> =>
      new Promise((resolve) => AbortSignal.timeout(5000).addEventListener('abort', resolve));
    expect(await lengthOf(aborted)).toBe(5000);
    const bytes = Buffer.alloc(500_000);
    const works: (() => Promise<unknown>)[] = [
      () => crypto.subtle.digest('SHA-256', bytes),
      () => promisify(scrypt)('a', 'b', 32),
      ...compressors.map((compress) => () => compress(bytes)),
      () => buffer(Readable.from([bytes, bytes]).pipe(createGzip())),
      () => promisify(gunzip)(bytes).catch(() => undefined),
      () => read('package.json'),
      () => readFile('no-such-file').catch(() => undefined),
      () => writeFile(join(newFolder(), 'bytes'), bytes),
      () => promisify(generateKeyPair)('ed25519'),
      () => promisify(randomFill)(Buffer.alloc(8)),
    ];

    for (const work of works) expect(await lengthOf(work)).toBe(0);
    await expect(
      sim.run(() => promisify(gzip)(Buffer.from('a')).then((packed) => promisify(gunzip)(packed))),
    ).resolves.toEqual(Buffer.from('a'));
  });

  test('Atomics.waitAsync is rejected by name', async () => {
    start();
    const { waitAsync } = Atomics as unknown as { readonly waitAsync: () => unknown };
    await expect(sim.run(async () => waitAsync())).rejects.toThrow('Atomics.waitAsync');
  });
});

describe('the network', () => {
  test("exposes the simulated servers at the application's own addresses", async () => {
    start({ connectString: 'zk1:2181,zk2:2181,zk3:2181' });
    await sim.run(async () => {
      const client = await connected('zk3:2181');
      await client.mkdirp('/a', Buffer.from('one'));
      expect(String((await client.getData('/a')).data)).toBe('one');
      await client.close();
    });
    expect(sim.tree()['/a']).toBe('one');
  });

  test('refuses connections to any other address and says why', async () => {
    start();
    const errorOf = (open: () => { on: (event: 'error', tell: (error: Error) => void) => unknown }): Promise<Error> =>
      sim.run(() => new Promise((resolve) => void open().on('error', resolve)));
    expect(await errorOf(() => connect(5432, 'db'))).toMatchObject({
      code: 'ECONNREFUSED',
      message: expect.stringMatching(/^connect ECONNREFUSED db:5432: .* 127\.0\.0\.1:2181, /),
    });
    expect(await errorOf(() => get('http://127.0.0.1:80/'))).toMatchObject({ code: 'ECONNREFUSED' });
  });

  test("closes a crashed server's connections and refuses new ones", async () => {
    start({ servers: 1 });
    const client = await sim.run(() => connected(sim.connectString));
    const lost = client.waitForEvent('disconnected');
    sim.crash('s1');
    await sim.run(() => lost);
    const code = await sim.run(() => new Promise((resolve) => connect(2181).on('error', resolve)));
    expect(code).toMatchObject({ code: 'ECONNREFUSED', message: 'connect ECONNREFUSED localhost:2181' });
    sim.restart('s1');
    await sim.run(() => client.waitForEvent('connected'));
  });
});

describe('a program', () => {
  /** Starts a client with an ephemeral node, and another client that watches the node. */
  async function twoPrograms(): Promise<{ readonly alice: NodeClient; readonly bob: NodeClient }> {
    start();
    const open = (name: string): NodeClient =>
      sim.program(name, () => {
        const client = clientOf(sim.connectString, { sessionTimeout: 4000 });
        client.raw.connect();
        return client;
      });

    const [alice, bob] = [open('alice'), open('bob')];
    await sim.run(async () => {
      await alice.create('/alive', 1);
      await bob.exists('/alive');
    });

    return { alice, bob };
  }

  test('loses its session while paused, and finds out when it resumes', async () => {
    const { alice, bob } = await twoPrograms();
    const { watcher, event } = watch();
    await sim.run(() => bob.exists('/alive', watcher));
    const log: string[] = [];
    alice.raw.on('expired', () => log.push('expired'));
    sim.pause('alice');
    expect(await sim.run(() => event)).toBe('NODE_DELETED /alive');
    expect(log).toEqual([]);
    sim.resume('alice');
    await sim.advance(1000);
    expect(log).toEqual(['expired']);
  });

  test('can be cut off by name and let back in', async () => {
    const { alice } = await twoPrograms();
    const log: string[] = [];
    for (const event of ['disconnected', 'connected', 'expired'] as const) alice.raw.on(event, () => log.push(event));
    expect(sim.fault('cut-off: alice')).toMatchObject({ applied: true });
    await sim.advance(10_000);
    expect(sim.tree()).toEqual({});
    sim.fault('let-back: alice');
    await sim.advance(10_000);
    expect(log.at(-1)).toBe('disconnected');
    expect(log).toContain('expired');
  });

  test('stays cut off when it opens a new session, and has a single history', async () => {
    await twoPrograms();
    sim.fault('cut-off: /alive');
    sim.restart(sim.crash('alice'));
    await sim.advance(20_000);
    sim.fault('let-back: alice');
    await sim.advance(20_000);
    const file = join(newFolder(), 'run.ndjson');
    writeFileSync(file, sim.toScenario());
    sim.release();
    const { out } = await zablab(['run', file, '--client', 'alice']);
    const sessions = [...out.matchAll(/([\d.]+) s +is connected with session/g)].map(([, at]) => Number(at));
    expect(sessions.map((at) => at > 20)).toEqual([false, true]);
  });

  test('runs again after a calm, whether it was paused or crashed', async () => {
    start();
    const beats = { alice: 0, bob: 0 };
    for (const name of ['alice', 'bob'] as const) sim.program(name, () => setInterval(() => (beats[name] += 1), 1000));
    sim.pause('alice');
    sim.crash('bob');
    await sim.advance(5000);
    expect(beats).toEqual({ alice: 0, bob: 0 });
    sim.fault('calm: all');
    await sim.advance(60_500);
    expect(beats.alice).toBeGreaterThanOrEqual(59);
    expect(beats.bob).toBe(60);
  });

  test('stops running when it crashes, and starts over on restart', async () => {
    start();
    const log: string[] = [];
    sim.program('service', () => {
      log.push(`starts at ${Math.round(sim.now / 1000)}`);
      const client = clientOf(sim.connectString, { sessionTimeout: 4000 });
      client.raw.on('connected', () => log.push('connected'));
      client.raw.connect();
      setInterval(() => log.push('works'), 1000);
    });

    await sim.advance(1500);
    sim.crash('service');
    await sim.advance(3000);
    sim.restart('service');
    await sim.advance(1500);
    expect(log).toEqual(['starts at 0', 'connected', 'works', 'starts at 5', 'connected', 'works']);
  });
});

describe('the run', () => {
  async function runOnce(seed: number): Promise<string> {
    start({ seed });
    await sim.run(async () => {
      const client = await connected(sim.connectString);
      await client.create('/a', Buffer.from(String(Math.random())));
      sim.crash('leader');
      await client.waitForEvent('connected');
      await client.close();
    });
    sim.release();
    return sim.toScenario();
  }

  test('is identical for the same seed, and differs for another', async () => {
    const first = await runOnce(1);
    expect(first).toMatch(/"traceHash":"[0-9a-f]{16}"\}\n$/);
    expect(await runOnce(1)).toBe(first);
    expect(await runOnce(2)).not.toBe(first);
  });

  test('is a recorded session, which replays without the program', async () => {
    const text = await runOnce(3);
    const { scenario, options, session } = parseScenarioOrRecording(text, 'session');
    const replay = openSimulation(openRun(scenario, options));
    advanceSimulation(replay);
    expect(replay.ensemble.world.events).toBe(sim.events);
    expect(findReplayDivergence(session!, replay)).toBeNull();
  });

  test("reports a violation of the program's own invariant", async () => {
    using emitted = vi.spyOn(process, 'emitWarning');
    start({ page: 'https://example.org/zablab/' });
    const violation = await sim
      .run(async () => {
        const client = await connected(sim.connectString);
        sim.always('nobody creates /a', () => !('/a' in sim.tree()));
        await client.create('/a');
        await pause(1000);
      })
      .catch((error: unknown) => error as Violation);

    expect(violation).toBeInstanceOf(Violation);
    const { message, link } = violation as Violation;
    expect(message).toContain('nobody creates /a\nFailed at ');
    expect(link).toMatch(/^https:\/\/example\.org\/zablab\/#/);
    sim.release();
    const { code, out } = await zablab(['run', link]);
    expect(out).toContain(` event ${(violation as Violation).event}: nobody creates /a`);
    expect(code).toBe(0);
    expect(emitted).not.toHaveBeenCalledWith(expect.stringContaining('never threw'), 'Zablab');
  });
});

test('takeOver applies inherited options', () => {
  const sim = takeOver(Object.create({ connectString: 'zk1:2181' }));
  sim.release();
  expect(sim.connectString).toBe('zk1:2181');
});
