/** Measures events per second under write load: alone, with the properties checked, and with trace and checkpoints. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { runUntil } from '../../kernel/run.ts';
import type { Mode } from '../../kernel/world.ts';
import { copyChecker, makeChecker, observeEvent, type Checker } from '../../properties/checker.ts';
import {
  advanceSimulation,
  openWithCheckpoints,
  type RunMonitor,
  type Simulation,
} from '../../simulation/simulation.ts';
import type { Copyable } from '../../simulation/timeline.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { countCompletedWrites, makeLoadedEnsemble, warmUp } from './load.ts';
import { measureMedian, measureWallMs, type Measurement } from './measure.ts';

export interface ThroughputOptions {
  readonly events: number;
  readonly repetitions: number;
  readonly warmUpMs: number;
}

/** Answered writes before the measurement starts. By then a leader is elected and every znode exists. */
const WARM_UP_WRITES = 200;

export function measureThroughput(mode: Mode, size: ThroughputOptions): BenchmarkResult[] {
  const wall = medianWallTime(size, () => {
    const ensemble = attachChecker(makeLoadedEnsemble(mode));
    warmUp(ensemble, WARM_UP_WRITES);
    return measureWallMs(() => void runUntil(ensemble.world, Infinity, size.events));
  });
  const { writes, messages, virtualUs } = countWorkload(mode, size.events);
  return [
    makeBenchmarkResult(`events-${mode}`, perSecond(size.events, wall)),
    makeBenchmarkResult(`writes-${mode}`, perSecond(writes, wall)),
    makeBenchmarkResult(`messages-${mode}`, perSecond(messages, wall)),
    makeBenchmarkResult(`pace-${mode}`, perSecond(virtualUs / 1_000_000, wall)),
  ];
}

export function measureUncheckedThroughput(size: ThroughputOptions): BenchmarkResult {
  const wall = medianWallTime(size, () => {
    const ensemble = makeLoadedEnsemble('coarse');
    warmUp(ensemble, WARM_UP_WRITES);
    return measureWallMs(() => void runUntil(ensemble.world, Infinity, size.events));
  });
  return makeBenchmarkResult('events-bare', perSecond(size.events, wall));
}

export function measureTracedThroughput(size: ThroughputOptions): BenchmarkResult {
  const wall = medianWallTime(size, () => {
    const run = openCheckedRun(makeLoadedEnsemble('coarse'));
    warmUp(run.ensemble, WARM_UP_WRITES);
    return measureWallMs(() => void advanceSimulation(run, { events: size.events }));
  });
  return makeBenchmarkResult('events-traced', perSecond(size.events, wall));
}

interface RunChecker extends RunMonitor, Copyable<RunChecker> {}

export type CheckedRun = Simulation<RunChecker>;

const CHECKPOINT_SPACING = 5000;

/** Opens a run that keeps checkpoints and checks invariants, as the web UI does. */
export function openCheckedRun(ensemble: Ensemble): CheckedRun {
  return openWithCheckpoints({ ensemble, monitor: checkerOf(makeChecker(ensemble)) }, CHECKPOINT_SPACING);
}

function checkerOf(checker: Checker): RunChecker {
  return {
    onEvent: (ensemble) => observeEvent(checker, ensemble),
    endsAt: () => Infinity,
    copy: () => checkerOf(copyChecker(checker)),
  };
}

function attachChecker(ensemble: Ensemble): Ensemble {
  const checker = makeChecker(ensemble);
  ensemble.world.observe = () => observeEvent(checker, ensemble);
  return ensemble;
}

function medianWallTime({ repetitions, warmUpMs }: ThroughputOptions, run: () => number): Measurement {
  return measureMedian(repetitions, warmUpMs, run);
}

function perSecond(amount: number, wall: Measurement): Measurement {
  return { value: (amount / wall.value) * 1000, runs: wall.runs.map((ms) => (amount / ms) * 1000) };
}

/** Counts the writes, messages and virtual time of the measured events. They are the same in every repetition. */
function countWorkload(
  mode: Mode,
  events: number,
): { readonly writes: number; readonly messages: number; readonly virtualUs: number } {
  const ensemble = makeLoadedEnsemble(mode);
  const { world } = ensemble;
  warmUp(ensemble, WARM_UP_WRITES);
  const start = world.now;
  let writes = 0;
  let messages = 0;
  world.observe = () => {
    writes += countCompletedWrites(world);
    if (world.record.input?.type === 'packet') messages += 1;
  };

  runUntil(world, Infinity, events);
  return { writes, messages, virtualUs: world.now - start };
}
