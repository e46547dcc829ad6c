/** The timeline's horizontal axis, which is proportional to virtual time. */

/** A range of virtual time, in microseconds. */
export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** A run with background traffic has no end, so the timeline shows this much of it. */
export const WINDOW_US = 45_000_000;
/** The window scrolls in steps, because marks that move are hard to click. */
const SCROLL_US = 15_000_000;

/**
 * The range to show if the user hasn't zoomed. `length` is the time up to which the run is known. It reaches back to
 * `since`.
 */
export function defaultRange(time: number, length: number, hasTraffic: boolean, since = Infinity): AxisRange {
  if (!hasTraffic) return wholeRange(length);
  const latest = Math.max(0, Math.ceil((length - WINDOW_US) / SCROLL_US) * SCROLL_US);
  // The window doesn't follow a cursor that's in view, or it would slide away under a dragging pointer.
  const from = time >= latest ? latest : Math.floor(time / WINDOW_US) * WINDOW_US;
  return { from: Math.min(from, Math.floor(since / SCROLL_US) * SCROLL_US), to: from + WINDOW_US };
}

/** The length is rounded up, so that the scale of a growing run changes only now and then. */
export function wholeRange(length: number): AxisRange {
  const step = roundTickInterval(Math.max(1000, length / 10));
  return { from: 0, to: Math.max(1, Math.ceil(length / step)) * step };
}

/** Returns the smallest of 1, 2, 5, 10, 20, 50, and so on that is at least `least`. */
export function roundTickInterval(least: number): number {
  for (let decade = 1; ; decade *= 10) for (const n of [1, 2, 5]) if (n * decade >= least) return n * decade;
}
