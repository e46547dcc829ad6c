/**
 * Measures the gateway and, where it is installed, Debian's ZooKeeper. Both run three servers on this machine, driven
 * by the same client from another process.
 */

import { formatCount } from '../../base/english.ts';
import { startEnsemble } from '../../gateway/library.ts';
import { makeBenchmarkResult, type BenchmarkResult, type BenchmarkId } from './benchmarks.ts';
import { quantile, type Measurement } from './measure.ts';
import {
  JVM_FLAGS,
  startGateway,
  startZooKeeper,
  type ZooKeeperInstallation,
  type ServerProcesses,
} from './server-process.ts';
import { measureUnderLoad, type LoadBenchOptions, type LoadMeasurements } from './under-load.ts';
import { launcherPath } from './whole-process.ts';
import { timeToFirstReply } from './wire-load.ts';

export interface GatewayBenchOptions extends LoadBenchOptions {
  /** Number of starts to measure. The result is their median. */
  readonly starts: number;
}

/** The real ZooKeeper; null when Debian's package is not installed or the benchmark is a quick one. */
type OptionalZooKeeper = ZooKeeperInstallation | null;

/** Measures the start-up time that a test sees: from the call of startEnsemble to the first answered request. */
export async function measureInProcessStartup({ starts }: GatewayBenchOptions): Promise<BenchmarkResult[]> {
  const run = async (): Promise<number> => {
    const start = performance.now();
    const ensemble = await startEnsemble();
    const took = await timeToFirstReply(ensemble.servers, start);
    await ensemble.stop();
    return took;
  };
  await run(); // warms up the JIT compiler, as the first test of a file does
  return [makeBenchmarkResult('ready-call', await medianOf(starts, run))];
}

/** Measures the start-up time that a user sees: from the start of the server processes to the first answered request. */
export async function measureProcessStartup(
  { starts }: GatewayBenchOptions,
  real: OptionalZooKeeper,
): Promise<BenchmarkResult[]> {
  const launcher = launcherPath();
  if (launcher === null) return [];

  const ready = async (start: () => Promise<ServerProcesses>): Promise<Measurement> =>
    medianOf(starts, async () =>
      withProcesses(start, async (processes) => timeToFirstReply(processes.addresses, processes.start)),
    );

  const gateway = await ready(async () => startGateway(launcher));
  const zooKeeper =
    real === null ? null : await ready(async () => startZooKeeper(real, [...JVM_FLAGS.load, ...JVM_FLAGS.quickStart]));
  return [resultWithComparison('ready-process', gateway, zooKeeper?.value ?? null, real)];
}

export async function measureGatewayLoads(
  size: GatewayBenchOptions,
  real: OptionalZooKeeper,
): Promise<BenchmarkResult[]> {
  const launcher = launcherPath();
  if (launcher === null) return [];

  const gateway = await startAndMeasureLoad(() => startGateway(launcher), size);
  const zooKeeper = real === null ? null : await startAndMeasureLoad(() => startZooKeeper(real, JVM_FLAGS.load), size);
  const values = valuesByBenchmark(gateway);
  const others = zooKeeper === null ? [] : valuesByBenchmark(zooKeeper);
  return values.flatMap(([id, value]) => {
    const other = others.find(([otherId]) => otherId === id)?.[1] ?? null;
    return value === null ? [] : [resultWithComparison(id, { value, runs: [] }, other, real)];
  });
}

async function startAndMeasureLoad(
  start: () => Promise<ServerProcesses>,
  size: LoadBenchOptions,
): Promise<LoadMeasurements> {
  return withProcesses(start, async (processes) => measureUnderLoad(processes, size));
}

async function withProcesses<T>(
  start: () => Promise<ServerProcesses>,
  act: (processes: ServerProcesses) => Promise<T>,
): Promise<T> {
  const processes = await start();
  try {
    return await act(processes);
  } finally {
    await processes.stop();
  }
}

function valuesByBenchmark({
  reads,
  writes,
  readAlone,
  writeAlone,
  memory,
  crowds,
}: LoadMeasurements): (readonly [BenchmarkId, number | null])[] {
  const [small, large] = crowds;
  return [
    ['reads', reads.perSecond],
    ['writes', writes.perSecond],
    ['read-p50', readAlone.p50],
    ['read-p99', readAlone.p99],
    ['write-p50', writeAlone.p50],
    ['write-p99', writeAlone.p99],
    ['memory', memory],
    ['opened-1000', small?.openedPerSecond ?? null],
    ['read-p99-1000', small?.reads.p99 ?? null],
    ['opened-10000', large?.openedPerSecond ?? null],
    ['alive-10000', large?.alive ?? null],
    ['read-p99-10000', large?.reads.p99 ?? null],
    ['memory-10000', large?.memory ?? null],
  ];
}

/** Builds a figure with the real ZooKeeper's value in the `peers` column. */
function resultWithComparison(
  id: BenchmarkId,
  sample: Measurement,
  other: number | null,
  real: OptionalZooKeeper,
): BenchmarkResult {
  if (real === null || other === null) return makeBenchmarkResult(id, sample, 'ZooKeeper not measured');
  return { ...makeBenchmarkResult(id, sample, `ZooKeeper ${real.release} ${formatAmount(other)}`), realValue: other };
}

function formatAmount(value: number): string {
  return value >= 1000 ? formatCount(Math.round(value)) : String(Number(value.toPrecision(3)));
}

async function medianOf(repetitions: number, run: () => Promise<number>): Promise<Measurement> {
  const runs: number[] = [];
  while (runs.length < repetitions) runs.push(await run());
  return { value: quantile(runs, 0.5), runs };
}
