/** Measures commands as a user sees them: from the start of the process to its exit. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { packageFolder } from '../package-root.ts';
import { makeBenchmarkResult, type BenchmarkResult } from './benchmarks.ts';
import { measureMedian, measureWallMs } from './measure.ts';

const SEED_COUNT_SCHEMA = z.object({ runs: z.int() });

/** One virtual minute of an ensemble: writes, a leader crash, its restart, and heartbeats. */
const SCENARIO = `name: A minute
until: 60s
clients: [alice]
script:
  - until: leader elected
  - alice: create /a hello
  - alice: set /a welcome
  - kill: leader
    at: 10s
    as: old
  - alice: set /a again
  - start: old
    at: 20s
  - alice: get /a
    at: 30s
`;

/** Measures the process. Returns no figure where the launcher is missing. */
export function measureCliRun(repetitions: number): BenchmarkResult[] {
  const launcher = launcherPath();
  if (launcher === null) return [];
  const run = (): number =>
    measureWallMs(() => void spawnSync(process.execPath, [launcher, 'run', '-'], { input: SCENARIO }));
  return [makeBenchmarkResult('process-60s', measureMedian(repetitions, 0, run))];
}

/**
 * Counts the seeds of a plain `zablab hunt`, which spends much of its minute compiling. Returns no figure where the
 * launcher is missing.
 */
export function measureDefaultHunt(isQuick: boolean): BenchmarkResult[] {
  const launcher = launcherPath();
  if (launcher === null) return [];

  const words = ['hunt', '--json', '--no-shrink', ...(isQuick ? ['--runs', '2'] : [])];
  const { stdout } = spawnSync(process.execPath, [launcher, ...words], { encoding: 'utf8', maxBuffer: Infinity });
  const { runs: seeds } = SEED_COUNT_SCHEMA.parse(JSON.parse(stdout));
  return [makeBenchmarkResult('first-minute', { value: seeds, runs: [seeds] })];
}

/** Returns the path of the launcher, or null where it is missing. */
export function launcherPath(): string | null {
  const path = join(packageFolder, 'src', 'cli', 'zablab.mjs');
  return existsSync(path) ? path : null;
}
