// Hunts and grading distributed over many machines. Each worker is a separate process, as it would be on its own
// machine.

import { type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { createServer } from 'node:tls';
import { Queue } from 'bullmq';
import * as devalue from 'devalue';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { gradingReportJson } from '../../../src/cli/lab/json.ts';
import { currentBuildId } from '../../../src/cli/queue/build-id.ts';
import { runExperiment } from '../../../src/index.ts';
import { solutionOf } from '../../lab/solutions.ts';
import { memoryTerminal, zablab, type Ran, runInTerminal } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { runNode, startNode } from '../../support/node-process.ts';
import { suite } from '../../support/suites.ts';
import { findRedis, startRedis, type RedisServer } from './redis-server.ts';

/** This hunt ends at seed 29, by which it has found both bugs. */
const HUNT =
  'hunt --bug commit-with-minority --bug ack-before-fsync --keep-going --strategy episodes --seeds 1..64 --no-shrink'.split(
    ' ',
  );

interface Interruptible {
  /** Waits for a condition while the command runs. */
  readonly until: (isSo: (err: string) => Promise<boolean> | boolean) => Promise<void>;
  readonly interrupt: () => Promise<Ran>;
  readonly end: () => Promise<Ran>;
}

/** Starts a command that the test can interrupt. */
function interruptible(argv: readonly string[]): Interruptible {
  const printed = { out: '', err: '' };
  let [isInterrupted, isOver] = [false, false];
  const breathe = (): Promise<boolean> => Promise.resolve(isInterrupted);
  const running = runInTerminal(argv, { ...memoryTerminal(printed), breathe }).finally(() => (isOver = true));
  const end = async (): Promise<Ran> => ({ code: await running, ...printed });
  return {
    end,
    until: async (isSo) => {
      while (!(await isSo(printed.err))) {
        expect(isOver, printed.err).toBe(false);
        await pause(20);
      }
    },
    interrupt: () => {
      isInterrupted = true;
      return end();
    },
  };
}

/** Returns all files in a hunt's folder, without measured times. */
function filesIn(folder: string): object {
  const read = (name: string): unknown => {
    const text = readFileSync(join(folder, name), 'utf8');
    return name.endsWith('.json')
      ? JSON.parse(text, (key, value: unknown) => (key.startsWith('wallMs') ? 0 : value))
      : text;
  };
  return Object.fromEntries(readdirSync(folder).map((name) => [name, read(name)]));
}

suite('redis', findRedis(), () => {
  let redis: RedisServer;
  const workers: ChildProcess[] = [];

  beforeAll(async () => {
    runNode(['src/cli/zablab.mjs', '--version']); // Rebuilds the bundle if it is out of date.
    redis = await startRedis();
  });

  afterEach(async () => {
    for (const worker of workers.splice(0)) {
      if (worker.exitCode !== null || worker.signalCode !== null) continue;
      worker.kill('SIGKILL');
      await once(worker, 'exit');
    }
    await redis.client.flushall(); // Redis lists killed workers for another ten seconds.
  });

  afterAll(() => redis.end());

  async function work(folder = '.', ...more: string[]): Promise<ChildProcess> {
    const launcher = join(folder, 'src', 'cli', 'zablab.mjs');
    const worker = startNode([launcher, 'work', redis.url, '--jobs', '1', ...more], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    workers.push(worker);
    await once(worker.stdout, 'data'); // The first output says that the worker is ready.
    return worker;
  }

  const active = (): Promise<number> => redis.client.llen(`zablab:${currentBuildId()}:active`);

  test('a queued hunt writes the same files as a single-threaded one despite a Redis crash, a resume, and killed workers', async () => {
    const [here, there] = [newFolder(), newFolder()];
    await zablab([...HUNT, '--jobs', '1', '--out', here]);
    const both = [await work(), await work()];
    const far = [...HUNT, '--queue', redis.url, '--out', there];
    const begun = interruptible(far);
    await begun.until(async () => (await active()) > 0);
    await redis.crash();
    await begun.until(
      (err) => err.includes('reconnected') && readdirSync(there).some((name) => name.endsWith('.yaml')),
    );

    const { code, err } = await begun.interrupt();
    expect(code).toBe(1);
    expect(err).toContain('connection');
    const resumed = interruptible([...far, '--resume']);
    await resumed.until(async () => (await active()) > 0);
    for (const worker of both) worker.kill('SIGKILL');
    await work();
    expect(await resumed.end()).toMatchObject({ code: 1 });
    expect(filesIn(there)).toEqual(filesIn(here));
  });

  test(
    'a queued hunt of an application carries its source, and gives the same files',
    { tags: ['release'] },
    async () => {
      const [here, there] = [newFolder(), newFolder()];
      const hunt = 'hunt apps/lock --set findOwnZnode=false --runs 16 --no-shrink'.split(' ');
      await work();
      expect((await zablab([...hunt, '--queue', redis.url, '--out', there])).out).toContain('(I-APP)');
      await zablab([...hunt, '--jobs', '1', '--out', here]);
      expect(filesIn(there)).toEqual(filesIn(here));
    },
  );

  test('a queued experiment gives the same results as one in this process', { tags: ['release'] }, async () => {
    await work();
    const [csv, plot] = [join(newFolder(), 'x.csv'), join(newFolder(), 'x.svg')];
    const { code } = await zablab([
      'run',
      'test/kept/experiment.yaml',
      '--queue',
      redis.url,
      '--csv',
      csv,
      '--plot',
      plot,
    ]);

    const here = await runExperiment(readFileSync('test/kept/experiment.yaml', 'utf8'));
    expect([code, readFileSync(csv, 'utf8'), readFileSync(plot, 'utf8')]).toEqual([1, here.csv(), here.svg()]);
  });

  test(
    'queued grading matches single-threaded grading, even for identical submissions',
    { tags: ['release'] },
    async () => {
      const folder = newFolder();
      const half = solutionOf('vote', [['> voters.length / 2', '>= voters.length / 2']]);
      for (const [student, source] of Object.entries({ ann: half, ben: half, cat: 'export const voteBeats = ;' })) {
        mkdirSync(join(folder, student));
        writeFileSync(join(folder, student, 'vote.ts'), source);
      }

      const grade = async (...more: string[]): Promise<object> => {
        const { out } = await zablab(['lab', 'grade', folder, '--runs', '1', '--json', ...more]);
        return gradingReportJson.parse(JSON.parse(out.replaceAll(/"ms": \d+/g, '"ms": 0')));
      };

      await work();
      expect(await grade('--queue', redis.url)).toEqual(await grade('--jobs', '1'));
    },
  );

  test(
    "a hunt for a mutation of one's own goes to the worker that has its file, and no code goes with it",
    { tags: ['release'] },
    async () => {
      const [mine, here, there] = [join(newFolder(), 'mine.mjs'), newFolder(), newFolder()];
      writeFileSync(
        mine,
        "export default { id: 'one-is-enough', edits: [{ layer: 'zab', set: 'commits', to: (_, acks) => acks.length > 0 }] };",
      );

      // A process of its own, because a loaded mutation stays for all later commands.
      const hunt = async (...more: string[]): Promise<unknown> => {
        const argv = ['hunt', '--bug', mine, '--seeds', '1..64', '--no-shrink', ...more];
        const [code] = await once(startNode(['src/cli/zablab.mjs', ...argv], { stdio: 'ignore' }), 'exit');
        return code;
      };

      const bystander = await work();
      const shared = hunt('--queue', redis.url, '--out', there);

      // The other worker comes later, or it might take all the work before the first one looks.
      const [said] = await once(bystander.stderr!, 'data');
      expect(String(said)).toContain('need a worker started with: zablab work');
      await work('.', '--bug-file', mine);
      expect(await shared).toBe(1);
      expect(await hunt('--jobs', '1', '--out', here)).toBe(1);
      expect(filesIn(there)).toEqual(filesIn(here));
    },
  );

  test('a worker from a different build takes no jobs, and both sides say why', async () => {
    const other = newFolder();
    for (const part of ['dist/cli', 'src/cli/zablab.mjs', 'package.json']) {
      cpSync(part, join(other, part), { recursive: true });
    }

    appendFileSync(join(other, 'dist', 'cli', 'main.js'), '// another build\n');
    const stranger = await work(other);
    const hunt = interruptible([...HUNT, '--queue', redis.url]);
    const [said] = await once(stranger.stderr!, 'data');
    expect(String(said)).toMatch(/^zablab: .* build \S+ .* this worker runs \S+\. /);
    const { code, err } = await hunt.interrupt();
    expect(code).toBe(130);
    expect(err).toMatch(/no worker for this build/);
  });

  test('a worker without --with refuses a program that was written straight into its queue', async () => {
    const marker = join(newFolder(), 'ran');
    const worker = await work();
    const queue = new Queue(currentBuildId(), { connection: redis.client, prefix: 'zablab' });
    const lab = {
      lab: 'log',
      file: 'log.py',
      source: `open(${JSON.stringify(marker)}, 'w')\n`,
      scenarios: [],
      seed: 1,
      seeds: 1,
    };

    const said = once(worker.stderr!, 'data');
    await queue.add('task', devalue.stringify({ lab, limitMs: 20_000 }));
    expect(String(await said)).toContain('start it with --with');
    expect(existsSync(marker)).toBe(false);
    await queue.close();
  });

  test('workers exit on --idle and on the first Ctrl-C after Redis has gone', async () => {
    const own = await startRedis();
    const start = async (...more: string[]): Promise<ChildProcess> => {
      const worker = startNode(['src/cli/zablab.mjs', 'work', own.url, '--jobs', '1', ...more]);
      workers.push(worker);
      await once(worker.stdout, 'data');
      return worker;
    };

    const [interrupted, idle] = [await start(), await start('--idle', '3s')];
    const exits = [once(interrupted, 'exit'), once(idle, 'exit')];
    const lost = once(interrupted.stderr!, 'data');
    await own.end();
    await lost;
    interrupted.kill('SIGINT');
    expect((await Promise.all(exits)).map(([code]) => code)).toEqual([0, 0]);
  });

  test.for(['rediss', 'REDISS'])('%s:// connects with TLS and sends the server name', async (scheme) => {
    const names: string[] = [];
    const server = createServer({
      SNICallback: (name, done) => (names.push(name), done(new Error('no certificate'))),
    }).listen(0, 'localhost');
    await once(server, 'listening');
    const { code } = await zablab(['work', `${scheme}://localhost:${(server.address() as AddressInfo).port}`]);
    server.close();
    expect({ code, names }).toEqual({ code: 2, names: ['localhost'] });
  });

  test.for([
    ['redis://127.0.0.1:1', "can't use Redis at redis://127.0.0.1:1 (connect ECONNREFUSED"],
    ['redis://:pass%@127.0.0.1:1', 'Write % as %25'],
    ['127.0.0.1:6379', "isn't a Redis URL"],
    ['http://127.0.0.1', "isn't a Redis URL"],
  ])('the unusable queue address %s exits with code 2', async ([url, message]) => {
    for (const argv of [
      ['work', url!],
      ['hunt', '--queue', url!],
    ]) {
      expect(await zablab(argv)).toMatchObject({ code: 2, err: expect.stringContaining(message!) });
    }
  });
});
