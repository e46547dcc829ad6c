/** Decides whether a measurement meets a limit. A figure meets only the limits that its basis supports. */

import type { MeasuredValue } from '../text/measurements.ts';

/**
 * Whether the figure flatters the run, because no request succeeded, or because it only covers those before the service
 * stopped.
 */
export function isUnrepresentative({ kind, requests }: MeasuredValue): boolean {
  if (requests === undefined || (kind !== 'latency' && kind !== 'throughput' && kind !== 'outage')) return false;
  return requests.succeeded === 0 || requests.stop !== null;
}

export function meetsLimit(measured: MeasuredValue, than: 'above' | 'below', limit: number): boolean {
  const { kind, unit, value, atLeast } = measured;
  // A wait that hasn't ended is longer than its bound, while a count may stay where it is.
  if (atLeast !== undefined) return than === 'above' && (unit === 'us' ? atLeast >= limit : atLeast > limit);

  const goodSide = kind === 'throughput' ? 'above' : 'below';
  if (value === null || (than === goodSide && isUnrepresentative(measured))) return false;
  return than === 'above' ? value > limit : value < limit;
}
