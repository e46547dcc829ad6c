/**
 * Runs of the unedited build. Each seed runs once, and is kept for later commands until the code or the strategy
 * changes.
 */

import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { SeedResult, SeedRunner } from './trial.ts';

/** `file` has one line of JSON per seed. Its name must identify the build and the strategy. */
export function cacheSeeds(runSeed: SeedRunner, file: string): SeedRunner {
  mkdirSync(dirname(file), { recursive: true });
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  const saved = lines.map((line) => JSON.parse(line) as [number, SeedResult]);
  const results = new Map(saved.map(([seed, result]) => [seed, Promise.resolve(result)]));
  const runAndSave: SeedRunner = async (seed) => {
    const result = await runSeed(seed);
    appendFileSync(file, `${JSON.stringify([seed, result])}\n`);
    return result;
  };

  return (seed) => {
    const result = results.get(seed) ?? runAndSave(seed);
    results.set(seed, result);
    return result;
  };
}
