// Repeats the manual's comparison of Zablab with real servers on loopback, and prints both figures. It measures real
// time, so it needs an idle machine and runs only with ZABLAB_REQUIRE='real timings'. ZABLAB_RUNS sets the number of
// real outages of each kind.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { quantile } from '../../../src/cli/bench/measure.ts';
import { runExperiment } from '../../../src/index.ts';
import type { ExperimentOptions } from '../../../src/library/simulate-types.d.ts';
import { newFolder } from '../../support/folder.ts';
import { isRequired, suite, type Tool } from '../../support/suites.ts';
import { connected } from '../clients/node-client.ts';
import { startReference, type Reference } from '../clients/reference.ts';
import { addressOf, connectStringOf, leaderOf } from '../clients/target.ts';
import { findZkCli } from '../clients/tools.ts';
import { makeSlowLinks, type SlowLinks } from './slow-link.ts';

const SUITE = 'real timings';
const RUNS = Number(process.env['ZABLAB_RUNS'] ?? 11);
const LONG = { timeout: 3_600_000, retry: 0 };

function findTools(): Tool<string> {
  if (!isRequired(SUITE)) return { install: `it takes twelve minutes on an idle machine: ZABLAB_REQUIRE='${SUITE}'` };
  return spawnSync('javac', ['-version']).status === 0
    ? findZkCli()
    : { install: 'on Debian: apt-get install default-jdk-headless' };
}

const builtIn = (name: string): string => readFileSync(`scenarios/experiments/${name}.yaml`, 'utf8');

/** Returns the median of each measurement in the first setting, in milliseconds. "Never" is Infinity. */
async function simulated(text: string, options: ExperimentOptions, ...names: string[]): Promise<number[]> {
  const { settings } = await runExperiment(text.replace(/^preset: .*/m, 'preset: 3.8.0'), options);
  return names.map((name) => settings[0]!.measurements[name]!.median.value ?? Infinity);
}

function compare(what: string, real: number, model: number, slack: number, unit = 'ms'): void {
  process.stdout.write(`${what}: real ${Math.round(real)} ${unit}, Zablab ${Math.round(model)} ${unit}\n`);
  if (real === Infinity) expect(model, what).toBe(Infinity);
  else expect(Math.abs(model - real), what).toBeLessThanOrEqual(Math.max(slack, real / 4));
}

const REJOIN = readFileSync('test/real/what-if/rejoin.yaml', 'utf8');

let ensemble: Reference | null = null;
let links: SlowLinks | null = null;

async function start(config: Readonly<Record<string, number>>, hasLinks: boolean): Promise<Reference> {
  links = hasLinks ? makeSlowLinks() : null;
  ensemble = await startReference(
    {},
    { config: { initLimit: 10, syncLimit: 5, ...config }, ...(links === null ? {} : { route: links.open }) },
  );
  await untilServing(ensemble);
  return ensemble;
}

async function untilServing(real: Reference): Promise<void> {
  for (const { sid } of real.servers) while (!/^Mode: /m.test(await real.status(sid))) await pause(100);
}

suite(SUITE, findTools(), (jar) => {
  let classes = '';
  beforeAll(() => {
    classes = newFolder();
    const { status, stderr } = spawnSync(
      'javac',
      ['--release', '17', '-cp', jar, '-d', classes, 'test/real/what-if/Load.java'],
      {
        encoding: 'utf8',
      },
    );
    if (status !== 0) throw new Error(`javac failed: ${stderr}`);
  });

  afterEach(async () => {
    await ensemble?.stop();
    links?.close();
  });

  /** Writes while `act` runs. Returns each client's outage, its median latency, and 1 if its session expired. */
  async function underLoad(
    rate: number,
    clients: readonly string[],
    act: () => Promise<void>,
    timeoutMs = 10_000,
  ): Promise<number[][]> {
    const load = spawn(
      'java',
      ['-Xmx128m', '-cp', `${jar}:${classes}`, 'Load', String(rate), String(timeoutMs), ...clients],
      {
        stdio: ['pipe', 'pipe', 'ignore'],
      },
    );
    const ended = once(load, 'close');
    const lines = createInterface(load.stdout)[Symbol.asyncIterator]();
    try {
      expect((await lines.next()).value).toBe('ready');
      await act();
      load.stdin.write('\n');
      const [, ...results] = String((await lines.next()).value).split(' ');
      expect(results).toHaveLength(clients.length);
      return results.map((each) => each.split(',').map(Number));
    } finally {
      load.kill('SIGKILL');
      await ended;
    }
  }

  test.for([
    ['kill', 'SIGKILL', 8000],
    ['pause', 'SIGSTOP', 20_000],
  ] as const)(
    'the outage after a %s of the leader is within 25% or half a second',
    LONG,
    async ([fault, signal, waitMs]) => {
      const real = await start({}, false);
      const outages: number[] = [];
      while (outages.length < RUNS) {
        const { sid } = await leaderOf(real);
        const results = await underLoad(10, Array<string>(3).fill(connectStringOf(real)), async () => {
          await pause(3000);
          real.signal(sid, signal);
          await pause(waitMs);
        });

        outages.push(Math.max(...results.map(([outage]) => outage!)));
        await real.restart(sid);
        await untilServing(real);
      }

      const [model] = await simulated(builtIn('failover'), { set: { fault, tick: '2s' } }, 'app outage');
      compare(`Outage after ${signal} (${outages.map(Math.round).join(', ')})`, quantile(outages, 0.5), model!, 500);
    },
  );

  test('the number of sessions that expire when a quorum returns is within 25% or two', LONG, async () => {
    const counts: number[] = [];
    while (counts.length < 5) {
      await ensemble?.stop();
      const real = await start({}, false);
      const leader = await leaderOf(real);
      const followers = real.servers.filter(({ sid }) => sid !== leader.sid);
      const pauseFollowers = async (): Promise<void> => {
        await pause(1300);
        for (const { sid } of followers) real.signal(sid, 'SIGSTOP');
        await pause(25_000);
        for (const { sid } of followers) real.signal(sid, 'SIGCONT');
        await pause(15_000);
      };

      const results = await underLoad(5, Array<string>(12).fill(connectStringOf(real)), pauseFollowers, 4000);
      counts.push(results.filter((each) => each[2] === 1).length);
    }
    const [model] = await simulated(readFileSync('test/real/what-if/quorum-returns.yaml', 'utf8'), {}, 'short expired');
    compare(`Expired after a quorum returns (${counts.join(', ')})`, quantile(counts, 0.5), model!, 2, 'sessions');
  });

  test('write latencies between distant servers are within 25%', LONG, async () => {
    const real = await start({}, true);
    const leader = await leaderOf(real);
    const clients = [leader, real.servers.find(({ sid }) => sid !== leader.sid)!].map(addressOf);
    for (const delay of [30, 80]) {
      links!.delayMs = delay;
      const results = await underLoad(2, clients, () => pause(10_000));
      const model = await simulated(
        builtIn('distance'),
        { set: { delay: `${delay}ms` } },
        'at-leader p50',
        'at-follower p50',
      );
      ['the leader', 'a follower'].forEach((where, i) =>
        compare(`Write at ${where}, ${delay} ms one way`, results[i]![1]!, model[i]!, 0),
      );
    }
  });

  test.for([
    [5, 's1'],
    [5, 's1, s2'],
    [30, 's1, s2'],
  ] as const)(
    'a wiped follower rejoins as soon as a real one, with initLimit %s s and %s down',
    LONG,
    async ([initLimit, down]) => {
      const real = await start({ tickTime: 1000, initLimit }, true);
      const leader = await leaderOf(real);
      const client = await connected(addressOf(leader));
      for (let i = 0; i < 60; i++) await client.create(`/data${i}`, Buffer.alloc(500_000, 'x'));
      await client.close();
      const [wiped, other] = real.servers.map(({ sid }) => sid).filter((sid) => sid !== leader.sid);
      await real.crash(wiped!);
      if (down !== 's1') await real.crash(other!);
      real.wipe(wiped!);
      links!.bytesPerSecond = 2_500_000;
      await real.restart(wiped!);

      // Simulated servers start at once, so the JVM's startup doesn't count.
      while ((await real.status(wiped!)) === '') await pause(50);
      const begun = performance.now();
      while (performance.now() - begun < 60_000 && !/^Mode: /m.test(await real.status(wiped!))) await pause(100);
      const tookMs = performance.now() - begun;
      const [model] = await simulated(REJOIN, { set: { initLimit, down } }, 'rejoin');
      compare(
        `Rejoining with initLimit ${initLimit} s and ${down} down`,
        tookMs < 60_000 ? tookMs : Infinity,
        model!,
        500,
      );
    },
  );
});
