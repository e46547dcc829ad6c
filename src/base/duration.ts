/** Conversion between durations with units and virtual microseconds. */

import { NUMBER_PATTERN, TIME_UNITS } from './quantity.ts';

/** Longest accepted duration, in microseconds: one thousand hours. */
const MAX_US = 3_600_000_000_000;

export const DURATION_PATTERN = `^(?:${NUMBER_PATTERN} ?(?:${[...TIME_UNITS.keys()].join('|')}) ?){1,4}$`;
const DURATION = new RegExp(DURATION_PATTERN);

/** Microseconds of `200ms`, `1.5s`, or `1min 30s`; null if `text` is not a duration. */
export function parseDuration(text: string): number | null {
  if (!DURATION.test(text.trim())) return null;
  let us = 0;
  for (const [, whole, fraction = '', name = ''] of text
    .replaceAll(',', '')
    .matchAll(/(\d+)(?:\.(\d+))? ?([^\d\s]+)/g)) {
    if (fraction.length > 6) return null;
    // Whole numbers keep a time such as 1.001s exact.
    const unit = TIME_UNITS.get(name) ?? 0;
    us += Number(whole) * unit + Math.floor((Number(fraction.padEnd(6, '0')) * unit) / 1_000_000);
  }
  return us > MAX_US ? null : us;
}

/** Shortest exact form of a duration in microseconds: `1.5s`, `200ms`, `30us`. */
export function formatDuration(us: number): string {
  if (us % 60_000_000 === 0 && us > 0) return `${us / 60_000_000}min`;
  for (const [unit, size] of [
    ['s', 1_000_000],
    ['ms', 1000],
  ] as const) {
    if (us >= size && us % (size / 1000) === 0) return `${us / size}${unit}`;
  }
  return `${us}us`;
}

export const DURATION_FORM = 'a duration with a unit, such as 200ms, 1.5s, or 2min';

/** Number of latencies in a distribution, from which each packet or fsync draws one. Must be a power of two. */
const LATENCIES = 16;

/** Spaces the latencies of a range evenly, in microseconds. */
export function latenciesBetween(low: number, high: number): number[] {
  return Array.from({ length: LATENCIES }, (_, i) => low + Math.floor(((high - low) * i) / (LATENCIES - 1)));
}
