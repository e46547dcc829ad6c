/**
 * Duration of one event of a thread, in virtual microseconds. Each event draws one of the entries.
 *
 * Most events are fast. One in sixty-four stalls, like a thread delayed by the scheduler or the garbage collector.
 * Threads of one process therefore race in timed runs.
 */

const FAST_TIMES = [3, 3, 4, 4, 4, 5, 5, 5, 5, 6, 6, 6, 7, 7, 8, 8];
const DEFAULT_SERVICE_TIMES: readonly number[] = [
  ...FAST_TIMES,
  ...FAST_TIMES,
  ...FAST_TIMES,
  8,
  8,
  9,
  9,
  10,
  10,
  11,
  12,
  13,
  15,
  18,
  25,
  40,
  80,
  200,
  2000,
];

/** Returns the durations for a kind of thread. All kinds share one table until a measurement shows a difference. */
export function serviceTimesOf(_kind: number): readonly number[] {
  return DEFAULT_SERVICE_TIMES;
}
