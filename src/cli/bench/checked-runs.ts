/** Measures how many random hunt runs one core completes per second with all properties checked. */

import { runSeedRange, type HuntSettings } from '../../search/hunt/campaign.ts';
import { DEFAULT_STRATEGY } from '../../search/strategies/strategy.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { measureMedian, measureWallMs } from './measure.ts';

export const HUNT_SETTINGS: HuntSettings = {
  preset: 'fixed',
  mutations: [],
  without: [],
  strategy: DEFAULT_STRATEGY,
  properties: [],
  ensemble: null,
};

export function measureCheckedRuns(runs: number, repetitions: number, warmUpMs: number): BenchmarkResult {
  const check = (): number => {
    let checked = 0;
    const ms = measureWallMs(() => {
      for (const _ of runSeedRange(HUNT_SETTINGS, 1, runs)) checked += 1;
    });
    return (1000 * checked) / ms;
  };
  return makeBenchmarkResult('judged-runs', measureMedian(repetitions, warmUpMs, check));
}
