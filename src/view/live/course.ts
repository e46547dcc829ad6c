/**
 * Paces the way to a step by its messages instead of by virtual time, so that each flight can be followed however short
 * it is. Next and Play share it. It imports only types, because the page loads it without the simulator.
 */

import type { Step } from './steps.ts';

/** The cursor rests at most this long after a step. */
export const REST_MAX_US = 50_000;

export interface Position {
  readonly event: number;
  /** Virtual time, at or after the event's. */
  readonly time: number;
}

export interface Flight {
  /** The event that sent the message. */
  readonly cause: number;
  readonly from: number;
  readonly to: number;
}

/** A stretch of virtual time in which the same messages are in flight, and the real time that it takes. */
export interface Leg {
  readonly from: number;
  readonly to: number;
  readonly ms: number;
  readonly hasMessages: boolean;
}

export interface Course {
  readonly step: Step;
  /** Where the cursor rests after the step. */
  readonly end: Position;
  readonly legs: readonly Leg[];
}

/** Real time for one whole flight, and the most for a course. */
export const FLIGHT_MS = 800;
export const COURSE_MAX_MS = 2400;
/**
 * A wait without messages runs this much faster than real time, and takes one flight at most. That's enough to see a
 * timeout run out.
 */
const WAIT_FACTOR = 5;

/** In each leg, the shortest flight sets the pace. */
export function divideIntoLegs(flights: readonly Flight[], start: number, end: number): Leg[] {
  const inner = flights.flatMap(({ from, to }) => [from, to]).filter((time) => start < time && time < end);
  const times = [...new Set([start, ...inner, end])].sort((a, b) => a - b);
  const legs = times.slice(1).map((to, i) => {
    const from = times[i] ?? start;
    const shortestUs = Math.min(
      ...flights.filter((each) => each.from <= from && to <= each.to).map((each) => each.to - each.from),
    );
    const hasMessages = shortestUs < Infinity;
    const ms = hasMessages
      ? (FLIGHT_MS * (to - from)) / shortestUs
      : Math.min(FLIGHT_MS, (to - from) / 1000 / WAIT_FACTOR);
    return { from, to, ms, hasMessages };
  });

  const scale = Math.min(1, COURSE_MAX_MS / legs.reduce((sum, { ms }) => sum + ms, 0));
  return legs.map((leg) => ({ ...leg, ms: leg.ms * scale }));
}

/** The virtual time after `ms` of real time on the course. It's before the end's, and null once the course is over. */
export function timeOnCourse({ legs, end }: Course, ms: number): number | null {
  let left = Math.max(0, ms);
  for (const leg of legs) {
    // Later steps may share the end's time, so only the end itself can say which event to stop at.
    if (left < leg.ms) return Math.min(end.time - 1, leg.from + (left / leg.ms) * (leg.to - leg.from));
    left -= leg.ms;
  }
  return null;
}
