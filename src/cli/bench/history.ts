/** Measures time travel in a long run: the time to seek to an event, and the memory of the history. */

import { advanceSimulation, checkpointsOf } from '../../simulation/simulation.ts';
import { seek } from '../../simulation/timeline.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { makeLoadedEnsemble } from './load.ts';
import { heapBytes, quantile, measureWallMs, type Measurement } from './measure.ts';
import { openCheckedRun, type CheckedRun } from './throughput.ts';

export function measureHistory(events: number, seeks: number): BenchmarkResult[] {
  const run = openCheckedRun(makeLoadedEnsemble('coarse'));
  advanceSimulation(run, { events });
  const times = seekTimes(run, seeks);
  const sample = (share: number): Measurement => ({ value: quantile(times, share), runs: [] });
  return [
    makeBenchmarkResult('seek-p50', sample(0.5)),
    makeBenchmarkResult('seek-p99', sample(0.99)),
    makeBenchmarkResult('seek-max', sample(1)),
    makeBenchmarkResult('history-bytes', bytesPerEvent(run)),
  ];
}

function seekTimes(run: CheckedRun, seeks: number): number[] {
  const { events } = run.ensemble.world;
  const times: number[] = [];
  // A fixed multiplicative sequence spreads the seeks over the whole run, the same way each time.
  for (let i = 1, at = 1; i <= seeks; i++) {
    at = (at * 48_271) % 2_147_483_647;
    times.push(measureWallMs(() => void seek(checkpointsOf(run), 1 + (at % events))));
  }
  return times;
}

/** Returns the history's memory in bytes per event: it drops the history and compares the heap. */
function bytesPerEvent(run: CheckedRun): Measurement {
  const { events } = run.ensemble.world;
  const before = heapBytes();
  const past = checkpointsOf(run);
  past.checkpoints.length = 0;
  past.trace.blocks.length = 0;
  const value = (before - heapBytes()) / events;
  return { value, runs: [value] };
}
