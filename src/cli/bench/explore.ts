/** Measures how many distinct states an exhaustive exploration visits per second, with all properties checked. */

import { parseScenario } from '../../scenario/parse-scenario.ts';
import { startExploration } from '../../search/explore/explore.ts';
import { buildExplorationModel } from '../../search/explore/model.ts';
import { readBuiltInScenario } from '../io/scenario-input.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { measureMedian } from './measure.ts';

const MODEL = 'models/two-writers';

/** Measures states per second of CPU time, as TLC does. Machine load and the number of cores have no influence. */
export function measureStates(states: number, repetitions: number): BenchmarkResult {
  const scenario = parseScenario(readBuiltInScenario(MODEL), MODEL);
  const sample = measureMedian(repetitions, 0, () => {
    const { search, slices } = startExploration(buildExplorationModel(scenario, { mode: 'fine' }, { states }));
    const start = process.cpuUsage();
    for (const _ of slices);
    const { user, system } = process.cpuUsage(start);
    return (search.seen.size / (user + system)) * 1_000_000;
  });
  return makeBenchmarkResult('states-fine', sample);
}
