/**
 * Measures user programs: a test of a lock, single writes compared with the same writes in a script, and one test under
 * many seeds.
 */

import { setImmediate } from 'node:timers/promises';
import { forSeeds } from '../../library/for-seeds.ts';
import type { Client, Simulation } from '../../library/simulate-types.d.ts';
import { simulate } from '../../library/simulate.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { quantile, type Measurement } from './measure.ts';

const CLIENT_NAMES = ['alice', 'bob', 'carol'];
const TURNS = 5;

export async function measureLock(repetitions: number, signal: AbortSignal): Promise<BenchmarkResult> {
  return makeBenchmarkResult(
    'lock-test',
    await measureCpuTime(repetitions, signal, () => lockTest(simulate({ clients: CLIENT_NAMES }))),
  );
}

/** Measures sequential writes, each awaited before the next, by a program and by a script. */
export async function measureWrites(
  repetitions: number,
  writes: number,
  signal: AbortSignal,
): Promise<BenchmarkResult> {
  const rateOf = ({ value, runs }: Measurement): Measurement => ({
    value: (writes / value) * 1000,
    runs: runs.map((ms) => (writes / ms) * 1000),
  });

  const byProgram = await measureCpuTime(repetitions, signal, async () => {
    const sim = simulate({ clients: ['alice'] });
    await sim.run(async () => {
      await sim.clients['alice']?.create('/a');
      for (let i = 0; i < writes; i++) await sim.clients['alice']?.set('/a', 'x');
    });
  });

  const lines = ['  - alice: create /a ""', ...Array.from({ length: writes }, () => '  - alice: set /a x')];
  const scenario = parseScenario(
    `name: writes\nclients: [{ name: alice }]\nscript:\n  - until: all serving\n${lines.join('\n')}\n`,
    'writes',
  );

  const byScript = await measureCpuTime(repetitions, signal, () => Promise.resolve(void runToEnd(openRun(scenario))));
  return makeBenchmarkResult(
    'program-writes',
    rateOf(byProgram),
    `same writes from a script: ${Math.round(rateOf(byScript).value)}`,
  );
}

export async function measureSeeds(repetitions: number, seeds: number, signal: AbortSignal): Promise<BenchmarkResult> {
  const { value, runs } = await measureCpuTime(repetitions, signal, () =>
    forSeeds(seeds, { clients: CLIENT_NAMES }, (sim) => lockTest(sim).catch(() => undefined)),
  );
  return makeBenchmarkResult('program-seeds', {
    value: (seeds / value) * 1000,
    runs: runs.map((ms) => (seeds / ms) * 1000),
  });
}

/** Returns the CPU time of `work` in milliseconds. The first half of the runs only warms up the JIT compiler. */
async function measureCpuTime(
  repetitions: number,
  signal: AbortSignal,
  work: () => Promise<void>,
): Promise<Measurement> {
  const runs: number[] = [];
  for (let i = 0; i < 2 * repetitions && !signal.aborted; i++) {
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    if (i >= repetitions) runs.push((user + system) / 1000);
    await setImmediate();
  }
  return { value: quantile(runs, 0.5), runs };
}

async function lockTest(sim: Simulation): Promise<void> {
  const holders = new Set<string>();
  const clients = Object.values(sim.clients);
  await sim.run(async () => {
    await clients[0]?.create('/lock');
    await Promise.all(clients.map((client) => takeLockRepeatedly(client, holders)));
  });
}

async function takeLockRepeatedly(client: Client, holders: Set<string>): Promise<void> {
  for (let turn = 0; turn < TURNS; turn++) {
    const own = await client.create('/lock/n-', '', { ephemeral: true, sequential: true });
    await waitForLock(client, own.slice('/lock/'.length));
    holders.add(client.name);
    await client.sleep(10);
    holders.delete(client.name);
    await client.delete(own);
  }
}

async function waitForLock(client: Client, own: string): Promise<void> {
  for (;;) {
    const names = [...(await client.children('/lock'))].sort();
    const before = names[names.indexOf(own) - 1];
    if (before === undefined) return;
    await new Promise<void>((resolve, reject) => {
      client.exists(`/lock/${before}`, () => resolve()).then((stat) => stat === null && resolve(), reject);
    });
  }
}
