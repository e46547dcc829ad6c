/**
 * The monotonic clock by which the threads of one node wait, as ZooKeeper uses it. It may run too fast or too slow, and
 * never jumps. Times of the kernel itself, such as a packet's arrival, are in world time.
 */

export interface Clock {
  /** World time of the last change of speed. */
  readonly since: number;
  /** Reading of the clock at `since`. */
  readonly shown: number;
  /** Speed in percent of world time. */
  readonly percent: number;
}

/** Clock that shows `start` when the world begins. */
export function clockFrom(start: number): Clock | null {
  return start === 0 ? null : { since: 0, shown: start, percent: 100 };
}

/** The clock's reading at world time `now`. A null clock shows the world time itself. */
export function localTimeAt(clock: Clock | null, now: number): number {
  return clock === null ? now : clock.shown + Math.floor(((now - clock.since) * clock.percent) / 100);
}

/** First world time at which the clock shows `shown`, assuming its present speed. */
export function worldTimeOf(clock: Clock | null, shown: number): number {
  if (clock === null || shown === Infinity) return shown;
  return clock.since + Math.ceil(((shown - clock.shown) * 100) / clock.percent);
}
