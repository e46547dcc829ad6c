/** Measures how long it takes to fork a whole world: data, pending events and clients. */

import { forkEnsemble } from '../../ensemble/ensemble.ts';
import { runNext } from '../../kernel/run.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { makeLoadedEnsemble, warmUp } from './load.ts';
import { quantile, measureWallMs } from './measure.ts';

const ZNODES_EACH = 200;

/** Forks after every event, as an exploration does. The first half of the forks only warms up the JIT compiler. */
export function measureFork(forks: number): BenchmarkResult {
  const ensemble = makeLoadedEnsemble('fine', ZNODES_EACH);
  warmUp(ensemble, ensemble.clients.length * ZNODES_EACH);
  const times: number[] = [];
  for (let i = 0; i < forks; i++) {
    runNext(ensemble.world);
    times.push(measureWallMs(() => void forkEnsemble(ensemble)) * 1000);
  }

  return makeBenchmarkResult('fork', { value: quantile(times.slice(Math.floor(forks / 2)), 0.5), runs: [] });
}
