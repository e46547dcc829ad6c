/** Repeated measurement: a warm-up for the JIT compiler, then several runs and their median. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

export interface Measurement {
  readonly value: number;
  /** Results in the order measured. */
  readonly runs: readonly number[];
}

/** Returns the median result of `run`. The warm-up calls `run` at least once and for at least `warmUpMs`. */
export function measureMedian(repetitions: number, warmUpMs: number, run: () => number): Measurement {
  const start = performance.now();
  do run();
  while (performance.now() - start < warmUpMs);
  const runs = Array.from({ length: repetitions }, run);
  return { value: quantile(runs, 0.5), runs };
}

/** Returns the quantile of `values` at `share`, a fraction between 0 and 1. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? Number.NaN;
}

/** Returns the wall-clock time of `act` in milliseconds. */
export function measureWallMs(act: () => void): number {
  const start = performance.now();
  act();
  return performance.now() - start;
}

/** Returns the CPU time that this process has used, in milliseconds. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Returns the memory in use after a garbage collection, in bytes. */
export function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
