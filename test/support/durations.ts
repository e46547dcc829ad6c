// How long the long test files take. The figures are committed, because Vitest's own are missing from a fresh clone.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { tierOf } from './tiers.ts';

/** Seconds by path. */
export type Durations = Readonly<Record<string, number>>;

const FILE = 'test/support/durations.json';

export function readDurations(): Durations {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Durations;
}

/** Returns the expected seconds. A new file outside the quick tier may be long, so it starts early. */
export function expectedSeconds(durations: Durations, path: string): number {
  return durations[path] ?? (tierOf(path) === 'quick' ? 0 : 60);
}

/** Saves the durations of the files that passed, and keeps those of the files that didn't run. */
export class DurationsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const measured = modules
      .filter((module) => module.ok())
      .map((module) => [module.relativeModuleId, Math.round(module.diagnostic().duration / 1000)] as const);

    const entries = Object.entries({ ...readDurations(), ...Object.fromEntries(measured) })
      .filter(([path, seconds]) => existsSync(path) && seconds !== expectedSeconds({}, path))
      .toSorted(([a], [b]) => (a < b ? -1 : 1));
    writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
  }
}
