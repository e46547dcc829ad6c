/**
 * The axis of a script's strip. Its steps are evenly spaced, and time is linear only between two of them. Places run
 * from 0 to 1.
 */

import { countUpToEvent } from '../record/binary-search.ts';

export interface Stop {
  readonly event: number;
  readonly at: number;
}

export interface StepAxis {
  readonly stops: readonly (Stop & { readonly place: number })[];
  /** The distance between two stops. */
  readonly pitch: number;
  /** Several steps can share a time. `event` tells them apart. */
  readonly placeOf: (at: number, event?: number) => number;
  readonly timeAt: (place: number) => number;
}

/** Keeps what happens right after the last step close to it. */
const TAIL_MIN_US = 100_000;

/** `length` is the time up to which the run is known. What follows the last step gets half a step's room. */
export function makeStepAxis(steps: readonly Stop[], length: number): StepAxis {
  const pitch = 1 / (steps.length + 0.5);
  const stops = steps.map(({ event, at }, i) => ({ event, at, place: (i + 1) * pitch }));
  const start = { event: 0, at: 0, place: 0 };
  const end = { event: Infinity, at: Math.max(length, (stops.at(-1)?.at ?? 0) + TAIL_MIN_US), place: 1 };
  const stretch = (passed: number) => [stops[passed - 1] ?? start, stops[passed] ?? end] as const;

  return {
    stops,
    pitch,
    placeOf(at, event) {
      const [from, to] = stretch(
        event === undefined ? stops.findLastIndex((stop) => stop.at <= at) + 1 : countUpToEvent(stops, event),
      );
      return from.place + share(at, from.at, to.at) * (to.place - from.place);
    },
    timeAt(place) {
      const [from, to] = stretch(stops.findLastIndex((stop) => stop.place <= place) + 1);
      return from.at + share(place, from.place, to.place) * (to.at - from.at);
    },
  };
}

/** `resting` is the event of the step among whose messages Next has stopped; null for none. */
export function cursorPlace({ stops, placeOf }: StepAxis, { event, at }: Stop, resting: number | null): number {
  const reached = stops[countUpToEvent(stops, event) - 1];
  return reached?.event === resting ? reached.place : placeOf(at, event);
}

function share(value: number, from: number, to: number): number {
  return to <= from ? 0 : Math.max(0, Math.min(1, (value - from) / (to - from)));
}
