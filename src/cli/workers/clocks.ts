/**
 * Clocks for limits that mustn't expire just because the machine is busy or suspended. Each returns the milliseconds
 * since it was started.
 */
export type Clock = () => number;

/** Counts the time in which this process computes. Several threads at once count once. */
export function startCpuClock(): Clock {
  const start = { cpu: process.cpuUsage(), wallMs: performance.now() };
  return () => {
    const { user, system } = process.cpuUsage(start.cpu);
    return Math.min((user + system) / 1000, performance.now() - start.wallMs);
  };
}

/**
 * Counts the time in which this process isn't suspended. Read it at least every `tickMs`, because a longer gap counts
 * as one tick.
 */
export function startAwakeClock(tickMs: number): Clock {
  let readAt = performance.now();
  let totalMs = 0;
  return () => {
    const now = performance.now();
    totalMs += Math.min(now - readAt, tickMs);
    readAt = now;
    return totalMs;
  };
}
