/** Latencies as a histogram, whose size doesn't depend on the number of requests. */

/** Number of successes by latency in microseconds, rounded to three significant digits. */
export type Latencies = Map<number, number>;

export function roundLatency(us: number): number {
  let unit = 1;
  while (us >= 1000 * unit) unit *= 10;
  return Math.round(us / unit) * unit;
}

export function addLatency(latencies: Latencies, us: number): void {
  const rounded = roundLatency(us);
  latencies.set(rounded, (latencies.get(rounded) ?? 0) + 1);
}

/** Returns null if there are no latencies. */
export function percentile(latencies: Latencies, percent: number): number | null {
  const sorted = [...latencies].sort(([a], [b]) => a - b);
  let left = Math.ceil((sorted.reduce((sum, [, count]) => sum + count, 0) * percent) / 100);
  for (const [latency, count] of sorted) {
    left -= count;
    if (left <= 0) return latency;
  }
  return null;
}
