/** Story's future: the requests and faults that are still to come, and the end. */

import { countUpToEvent } from '../record/binary-search.ts';
import type { Stop } from '../timeline/step-axis.ts';
import type { Position } from './course.ts';
import { isStop } from './shown-steps.ts';
import type { Step } from './steps.ts';

/** Where a story ends, with its steps up to there. */
export interface Ending extends Position {
  readonly steps: readonly Step[];
}

export interface OutlookViewModel {
  /** The first step of each request and fault after the cursor. What comes of them is left for the reader to predict. */
  readonly upcoming: readonly Step[];
  /** Whether more of them follow. */
  readonly hasMore: boolean;
  /** False if the run goes on forever. */
  readonly hasEnd: boolean;
  /** The event at which the run opens. */
  readonly begin: number;
  /** Null until it's known. */
  readonly end: Position | null;
  /** How many presses of Next lead to the cursor, and to the end; null if the end is unknown or in the past. */
  readonly place: { readonly step: number; readonly of: number } | null;
  /** Where those presses stop, from the point at which the run opens; empty if the end is unknown. */
  readonly stops: readonly Stop[];
}

export const NO_OUTLOOK: OutlookViewModel = {
  upcoming: [],
  hasMore: false,
  hasEnd: false,
  begin: 0,
  end: null,
  place: null,
  stops: [],
};

const UPCOMING_MAX = 40;
/** Limits the work per frame. */
const STEPS_MAX = 2000;

/** `known` are the run's steps as far as it has been previewed, and `begin` is the event at which it opens. */
export function outlookViewModel(
  known: readonly Step[],
  id: number,
  begin: number,
  ending: Ending | 'unknown' | 'never',
): OutlookViewModel {
  const start = countUpToEvent(known, id);
  const ahead = known.slice(start, start + STEPS_MAX);
  const upcoming = ahead.filter(({ facts, sequence }, i) => {
    return facts.kind === 'request' || (facts.kind === 'fault' && sequence.first > id && isStop(ahead, i));
  });
  const rows = {
    upcoming: upcoming.slice(0, UPCOMING_MAX),
    hasMore: upcoming.length > UPCOMING_MAX,
    begin: begin < Infinity ? begin : 0,
  };

  if (typeof ending === 'string') return { ...rows, hasEnd: ending === 'unknown', end: null, place: null, stops: [] };
  return {
    ...rows,
    hasEnd: true,
    end: { event: ending.event, time: ending.time },
    place: findPlace(ending, id, begin <= id ? begin : 0),
    stops: listStops(ending, rows.begin),
  };
}

function findPlace(ending: Ending, id: number, since: number): OutlookViewModel['place'] {
  const stops = listStops(ending, since);
  return id > ending.event || stops.length === 0 ? null : { step: countUpToEvent(stops, id), of: stops.length };
}

function listStops({ steps, event: end, time }: Ending, since: number): Stop[] {
  const [first, last] = [countUpToEvent(steps, since), countUpToEvent(steps, end - 1)];
  if (last - first > STEPS_MAX) return [];

  const stops = steps.slice(first, last).filter((_, i) => isStop(steps, first + i));
  return [...stops.map(({ event, at }) => ({ event, at })), { event: end, at: time }];
}
