/**
 * Measures scalability: memory and time per additional znode, write, or server, in a typical ensemble and in a large
 * one.
 */

import { makeEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { DEFAULT_WRITE_LOAD, writeLoadSpec } from '../../search/strategies/write-load.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { warmUp } from './load.ts';
import { heapBytes, type Measurement } from './measure.ts';

/** Measures the cost of a new znode with `usual` znodes and with ten times as many. All are children of the root. */
export function measureZnodes(usual: number): BenchmarkResult[] {
  warmUp(makeWriteLoadEnsemble(3, usual), usual); // warms up the JIT compiler
  const ensemble = makeWriteLoadEnsemble(3, 10 * usual);
  const early = measureWriteCost(ensemble, usual);
  warmUp(ensemble, 8 * usual);
  const late = measureWriteCost(ensemble, usual);
  return [
    makeBenchmarkResult('znode-bytes', singleMeasurement(late.bytes)),
    makeBenchmarkResult('znode-growth', singleMeasurement(late.ms / early.ms)),
  ];
}

/** Measures the memory per write when all writes go to one znode. */
export function measureManyWrites(usual: number): BenchmarkResult {
  const ensemble = makeWriteLoadEnsemble(3, 1);
  warmUp(ensemble, 2 * usual);
  return makeBenchmarkResult('write-bytes', singleMeasurement(measureWriteCost(ensemble, 8 * usual).bytes));
}

/**
 * Compares the time per event of `many` servers with that of `usual` ones, from the start to the first write. The ratio
 * should be near 1.
 */
export function measureServers(usual: number, many: number): BenchmarkResult {
  const msOfEvent = (servers: number): number => {
    const ensemble = makeWriteLoadEnsemble(servers, 1);
    return cpuMs(() => warmUp(ensemble, 1)) / ensemble.world.events;
  };
  msOfEvent(usual); // warms up the JIT compiler
  return makeBenchmarkResult('server-growth', singleMeasurement(msOfEvent(many) / msOfEvent(usual)));
}

/** Measures a start in one instant, a staggered start, and the failover after that one, with the invariants on. */
export function measureLargeEnsemble(servers: number): BenchmarkResult[] {
  const script = '[until: all serving, kill: leader, until: new leader]';
  const open = (stagger: string): ((line: number) => Measurement) => {
    const text = `name: Large\nensemble: { servers: ${servers} }\nstagger: ${stagger}\nscript: ${script}`;
    const simulation = openSimulation(openRun(parseScenario(text, 'bench')));
    return (line) =>
      singleMeasurement(
        cpuMs(() => advanceSimulation(simulation, { stops: ({ world }) => scriptStateOf(world).line >= line })) / 1000,
      );
  };
  const runStaggeredTo = open('3ms');
  return [
    makeBenchmarkResult('large-start', open('0ms')(1)),
    makeBenchmarkResult('large-staggered', runStaggeredTo(1)),
    makeBenchmarkResult('large-failover', runStaggeredTo(3)),
  ];
}

function makeWriteLoadEnsemble(servers: number, znodes: number): Ensemble {
  return makeEnsemble(writeLoadSpec({ ...DEFAULT_WRITE_LOAD, servers, clients: 1, znodes }));
}

/** Returns the memory and the CPU time per write. */
function measureWriteCost(ensemble: Ensemble, writes: number): { readonly bytes: number; readonly ms: number } {
  const before = heapBytes();
  const ms = cpuMs(() => warmUp(ensemble, writes));
  return { bytes: (heapBytes() - before) / writes, ms: ms / writes };
}

function cpuMs(act: () => void): number {
  const before = process.cpuUsage();
  act();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

function singleMeasurement(value: number): Measurement {
  return { value, runs: [] };
}
