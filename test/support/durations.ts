// What each test file costs. The figures are committed, so that a test can check their sum without timing anything.

import { readFileSync, writeFileSync } from 'node:fs';
import { tierOf } from './tiers.ts';

/** Seconds on the reference machine, on which `zablab bench` gives 230,000 events a second. */
export interface Duration {
  /** CPU time in CI, with child processes. */
  readonly cpu: number;
  /** Only for a file that mostly waits, such as for real servers, so that it starts early. */
  readonly wall?: number;
  /** CPU time in `npm run test:all`, if that runs more of the file. */
  readonly full?: number;
}

export type Durations = Readonly<Record<string, Duration>>;

export const SAVES_DURATIONS = process.env['ZABLAB_SAVE_DURATIONS'] === '1';

/** What a file counts as until it has an entry. */
export const DEFAULT_SECONDS = { quick: 1, long: 20 };

const FILE = 'test/support/durations.json';

export function readDurations(): Durations {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Durations;
}

/** Writes one line per file, so that two changes rarely conflict. */
export function writeDurations(durations: Durations): void {
  const lines = Object.entries(durations)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, duration]) => {
      const fields = Object.entries(duration).map(([name, seconds]) => `"${name}": ${seconds}`);
      return `  "${path}": { ${fields.join(', ')} }`;
    });
  writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`);
}

export function durationOf(durations: Durations, path: string): Duration {
  return durations[path] ?? { cpu: tierOf(path) === 'quick' ? DEFAULT_SECONDS.quick : DEFAULT_SECONDS.long };
}

/** Returns a file's CPU seconds in CI, or in the full run. */
export function costOf(durations: Durations, path: string, isFullRun = false): number {
  const { cpu, full = 0 } = durationOf(durations, path);
  return isFullRun ? Math.max(cpu, full) : cpu;
}

export function sumCosts(durations: Durations, paths: readonly string[], isFullRun = false): number {
  return paths.reduce((sum, path) => sum + costOf(durations, path, isFullRun), 0);
}

/**
 * Returns `count` groups of about the same cost. They depend only on which files there are, so machines that each take
 * one agree.
 */
export function splitByCost(paths: readonly string[], count: number, costOfPath: (path: string) => number): string[][] {
  const groups = Array.from({ length: count }, () => ({ paths: [] as string[], cost: 0 }));

  for (const path of paths.toSorted((a, b) => costOfPath(b) - costOfPath(a) || (a < b ? -1 : 1))) {
    const lightest = groups.reduce((best, group) => (group.cost < best.cost ? group : best));
    lightest.paths.push(path);
    lightest.cost += costOfPath(path);
  }

  return groups.map((group) => group.paths);
}
