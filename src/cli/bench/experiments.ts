/** Measures how close the built-in experiments come to the paper and to real servers, and what they cost. */

import { runExperiment } from '../../library/run-experiment.ts';
import type { ExperimentResult } from '../../library/simulate-types.d.ts';
import { readBuiltInScenario } from '../io/scenario-input.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { cpuMs, heapBytes } from './measure.ts';

/** Table 1 of "ZooKeeper: Wait-free coordination for Internet-scale systems": requests per second, by number of servers. */
const PAPER_THROUGHPUT: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  3: { reads: 87_000, writes: 21_000 },
  5: { reads: 165_000, writes: 18_000 },
  7: { reads: 257_000, writes: 14_000 },
  9: { reads: 296_000, writes: 12_000 },
  13: { reads: 460_000, writes: 8000 },
};

/**
 * `runs` has each cell's deviation in percent: reads, then writes, for each size. A quick run has too few clients to
 * come close.
 */
export async function measurePaperDeviation(isQuick: boolean, signal: AbortSignal): Promise<BenchmarkResult> {
  const text = readBuiltInScenario('experiments/ensemble-size');
  const result = await (isQuick
    ? runExperiment(text.replace('count: 250', 'count: 1'), { set: { servers: 3 }, signal })
    : runExperiment(text, { signal }));
  const runs = result.settings.flatMap(({ values }, setting) =>
    Object.entries(PAPER_THROUGHPUT[values['servers'] ?? ''] ?? {}).map(
      ([kind, paper]) => 100 * (medianOf(result, setting, `${kind} throughput`) / paper - 1),
    ),
  );
  return makeBenchmarkResult('paper-deviation', { value: Math.max(...runs.map(Math.abs)), runs });
}

export async function measureOutages(seeds: number, signal: AbortSignal): Promise<BenchmarkResult[]> {
  const text = readBuiltInScenario('experiments/failover').replace(/^preset: .*/m, 'preset: 3.8.0');
  const result = await runExperiment(text, {
    set: { fault: ['kill', 'pause'], tick: '2s' },
    seeds: `1..${seeds}`,
    signal,
  });
  return (['outage-kill', 'outage-pause'] as const).map((id, setting) =>
    makeBenchmarkResult(id, { value: medianOf(result, setting, 'app outage') / 1000, runs: [] }),
  );
}

/** Memory is compared between the middle and the end, so that compiled code doesn't count. */
export async function measureFailoverCost(seeds: number, signal: AbortSignal): Promise<BenchmarkResult[]> {
  const heaps: number[] = [];
  const start = cpuMs();
  const { runs } = await runExperiment(readBuiltInScenario('experiments/failover'), {
    seeds: `1..${seeds}`,
    signal,
    onProgress: (done, total) => {
      if (done === total / 2 || done === total) heaps.push(heapBytes());
    },
  });

  const [middle = 0, end = 0] = heaps;
  return [
    makeBenchmarkResult('failover-cpu', { value: (cpuMs() - start) / 1000, runs: [] }),
    makeBenchmarkResult('run-bytes', { value: Math.max(0, end - middle) / (runs.length / 2), runs: [] }),
  ];
}

function medianOf({ settings }: ExperimentResult, setting: number, name: string): number {
  return settings[setting]?.measurements[name]?.median.value ?? Number.NaN;
}
