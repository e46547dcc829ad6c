/** Chooses the ticks of a plot's axes. */

import { formatCount } from '../../base/english.ts';
import type { MeasurementUnit } from '../../text/measurements.ts';

export interface Tick {
  readonly value: number;
  readonly text: string;
}

/** Returns at most `count` + 1 round ticks from zero. The last one is at or above `max`. */
export function linearTicks(unit: MeasurementUnit, max: number, count: number): Tick[] {
  const step = roundStep(max / Math.max(1, count));
  const steps = Math.max(1, Math.ceil(max / step));
  return Array.from({ length: steps + 1 }, (_, i) => ({ value: i * step, text: formatTick(unit, i * step, step) }));
}

/** Returns the round times between `from` and `to`, about `count` of them. */
export function timeTicks(from: number, to: number, count: number): Tick[] {
  const step = roundStep((to - from) / Math.max(1, count));
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.max(0, Math.floor(to / step) - first + 1) }, (_, i) => {
    const value = (first + i) * step;
    return { value, text: formatTick('us', value, Math.max(step, to / 10)) };
  });
}

/** Returns the powers of ten that enclose these durations. There are at least two. */
export function decadeTicks(lowUs: number, highUs: number): Tick[] {
  let value = 1;
  while (value * 10 <= lowUs) value *= 10;
  const values = [value];
  do values.push((value *= 10));
  while (value < highUs);
  return values.map((us) => ({ value: us, text: formatTick('us', us, us) }));
}

// oxlint-disable-next-line oxc/approx-constant -- pure layers may use only the exact functions of Math
const [LN_2, LN_10] = [0.693_147, 2.302_585];

/** A base-10 logarithm for x ≥ 1, good to four digits. Math.log10 would do, but engines may round it differently. */
export function log10(x: number): number {
  let [rest, halvings] = [Math.max(1, x), 0];
  for (; rest >= 2; halvings++) rest /= 2;
  const t = (rest - 1) / (rest + 1);
  const t2 = t * t;
  return (halvings * LN_2 + 2 * t * (1 + t2 * (1 / 3 + t2 * (1 / 5 + t2 / 7)))) / LN_10;
}

/** Returns the smallest of 1, 2, 5, 10, 20, and so on that's at least `least`. */
function roundStep(least: number): number {
  for (let power = 1; ; power *= 10) for (const step of [power, 2 * power, 5 * power]) if (step >= least) return step;
}

/** All ticks of an axis share the unit that suits `scale`. */
function formatTick(unit: MeasurementUnit, value: number, scale: number): string {
  if (unit !== 'us') return `${formatCount(value)}${unit === 'per-second' ? '/s' : ''}`;
  return scale >= 500_000 ? `${value / 1_000_000} s` : scale >= 500 ? `${value / 1000} ms` : `${value} µs`;
}
