// Roughly how many seconds each long test file takes. The list only orders and shards the files, so it may be out of date.

import durations from './durations.json' with { type: 'json' };
import { tierOf } from './tiers.ts';

export const DURATIONS: Readonly<Record<string, number>> = durations;

/** What a file counts as without an entry. */
const DEFAULT_SECONDS = { quick: 0, long: 2 };

export function secondsOf(path: string): number {
  return DURATIONS[path] ?? (tierOf(path) === 'quick' ? DEFAULT_SECONDS.quick : DEFAULT_SECONDS.long);
}

/**
 * Returns `count` groups of about the same duration. They depend only on which files there are, so machines that each
 * take one agree.
 */
export function splitByDuration(paths: readonly string[], count: number): string[][] {
  const groups = Array.from({ length: count }, () => ({ paths: [] as string[], seconds: 0 }));

  for (const path of paths.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (a < b ? -1 : 1))) {
    const lightest = groups.reduce((best, group) => (group.seconds < best.seconds ? group : best));
    lightest.paths.push(path);
    lightest.seconds += secondsOf(path);
  }

  return groups.map((group) => group.paths);
}
