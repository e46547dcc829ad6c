// What each test file costs, and what they may cost together. The figures are committed, so that a test can check their sum without timing anything.

import { readFileSync, writeFileSync } from 'node:fs';
import { tierOf } from './tiers.ts';

/** Seconds on the reference machine, on which `zablab bench` gives 230,000 events a second. */
export interface Duration {
  /** CPU time in CI, with child processes. */
  readonly cpu: number;
  /** Only for ordering, because files that wait for real servers take longer than their CPU time. */
  readonly wall?: number;
  /** CPU time in `npm run test:all`, if that runs more of the file. */
  readonly full?: number;
}

export type Durations = Readonly<Record<string, Duration>>;

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
    calibrationSeconds?: number;
    longBecause?: string;
  }
}

export const SAVES_DURATIONS = process.env['ZABLAB_SAVE_DURATIONS'] === '1';

/** What a file counts as until it has an entry. */
const DEFAULT_SECONDS = { quick: 1, long: 20 };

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
