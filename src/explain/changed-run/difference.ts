/** Finds the difference between two runs of a scenario that matters most to the author of a change. */

import { findDifferingField, type DifferingField } from '../../base/differing-field.ts';
import type { RunObservation } from './observation.ts';

/**
 * client: a client gets another result, watch event, or state.
 * detail: the runs have the same events, but a field of what a client gets differs, such as a stat's.
 * event: the runs have different events.
 */
export const DIFFERENCE_KINDS = ['client', 'detail', 'event'] as const;

export interface RunMoment {
  readonly atUs: number;
  readonly text: string;
}

export interface RunDifference {
  readonly kind: (typeof DIFFERENCE_KINDS)[number];
  /** Null for a difference in events. */
  readonly client: string | null;
  /** What happens in the run with the change. Null if nothing more does. */
  readonly changed: RunMoment | null;
  readonly unchanged: RunMoment | null;
  /** Whether some client saw earlier things at other times, so that this may be just a race that went the other way. */
  readonly isAfterShift: boolean;
}

/**
 * Something that only one run has counts once the other has gone on for this long, or else the end of a run could pass
 * for a difference.
 */
export const ABSENCE_US = 1_000_000;

/** Returns null if the runs are the same. The texts of events are empty, unless `describesEvents` is set. */
export function findRunDifference(
  changed: RunObservation,
  unchanged: RunObservation,
  describesEvents = false,
): RunDifference | null {
  return findClientDifference(changed, unchanged) ?? findEventDifference(changed, unchanged, describesEvents);
}

/** Returns the first event that differs, or null. */
export function findEventDifference(
  changed: RunObservation,
  unchanged: RunObservation,
  describesEvents: boolean,
): RunDifference | null {
  const event = firstDifferingEvent(changed, unchanged);
  if (event === null) return null;

  const [mine = null, theirs = null] = [changed, unchanged].map(({ timesUs, describeEvent }) => {
    const atUs = timesUs[event - 1];
    return atUs === undefined
      ? null
      : { atUs, ...(describesEvents ? describeEvent(event) : { text: '', details: {} }) };
  });

  const readsTheSame = mine?.atUs === theirs?.atUs && mine?.text === theirs?.text;
  const field = readsTheSame ? findDifferingField(mine?.details, theirs?.details) : null;
  const sides = mine !== null && theirs !== null && field !== null ? withField(field, mine, theirs) : null;
  return {
    kind: 'event',
    client: null,
    ...(sides ?? { changed: toMoment(mine), unchanged: toMoment(theirs) }),
    isAfterShift: false,
  };
}

/** Returns the first thing that any client sees differently, or null. */
export function findClientDifference(changed: RunObservation, unchanged: RunObservation): RunDifference | null {
  const clients = new Set([...changed.sightings, ...unchanged.sightings].map(({ client }) => client));
  const differences = [...clients].flatMap((client) => firstDifferingSighting(client, changed, unchanged) ?? []);
  const [first] = differences.toSorted((a, b) => startOf(a) - startOf(b));
  if (first !== undefined) {
    return { ...first, isAfterShift: timesBefore(first, changed) !== timesBefore(first, unchanged) };
  }

  // Once the events differ, so do most timestamps and zxids.
  return firstDifferingEvent(changed, unchanged) === null ? firstDifferingDetail(changed, unchanged) : null;
}

/** Returns 0 for the most telling differences, and more for the others. */
export function rankOf({ kind, isAfterShift }: RunDifference): number {
  return { client: isAfterShift ? 2 : 0, detail: 1, event: 3 }[kind];
}

function startOf({ changed, unchanged }: RunDifference): number {
  return Math.min(changed?.atUs ?? Infinity, unchanged?.atUs ?? Infinity);
}

export function endOf({ changed, unchanged }: RunDifference): number {
  return Math.max(changed?.atUs ?? 0, unchanged?.atUs ?? 0);
}

function timesBefore(difference: RunDifference, { sightings }: RunObservation): string {
  return sightings.flatMap(({ atUs }) => (atUs < startOf(difference) ? [atUs] : [])).join();
}

function firstDifferingEvent({ hashes: mine }: RunObservation, { hashes: theirs }: RunObservation): number | null {
  for (let i = 0; i < Math.max(mine.length, theirs.length); i++) if (mine[i] !== theirs[i]) return i + 1;
  return null;
}

function firstDifferingSighting(
  client: string,
  changed: RunObservation,
  unchanged: RunObservation,
): RunDifference | null {
  const mine = changed.sightings.filter((each) => each.client === client);
  const theirs = unchanged.sightings.filter((each) => each.client === client);
  let i = 0;
  while (i < mine.length && mine[i]?.gist === theirs[i]?.gist) i++;

  const difference = {
    kind: 'client',
    client,
    changed: toMoment(mine[i]),
    unchanged: toMoment(theirs[i]),
    isAfterShift: false,
  } as const;

  const isSettled = (moment: RunMoment | null, { endUs }: RunObservation): boolean =>
    moment !== null || startOf(difference) + ABSENCE_US <= endUs;
  return isSettled(difference.changed, changed) && isSettled(difference.unchanged, unchanged) ? difference : null;
}

function toMoment(happening: RunMoment | null = null): RunMoment | null {
  return happening === null ? null : { atUs: happening.atUs, text: happening.text };
}

function firstDifferingDetail(changed: RunObservation, unchanged: RunObservation): RunDifference | null {
  for (const [i, mine] of changed.sightings.entries()) {
    const theirs = unchanged.sightings[i];
    if (theirs === undefined) return null;
    const field = findDifferingField(mine.note, theirs.note);
    if (field !== null) {
      return { kind: 'detail', client: mine.client, ...withField(field, mine, theirs), isAfterShift: false };
    }
  }
  return null;
}

/** Tells two equal sentences apart by a field that they leave out. */
function withField(
  { path, here, there }: DifferingField,
  mine: RunMoment,
  theirs: RunMoment,
): Pick<RunDifference, 'changed' | 'unchanged'> {
  const withValue = ({ atUs, text }: RunMoment, value: string | null): RunMoment => ({
    atUs,
    text: value === null ? `${text}, without ${path}` : `${text}, with ${path} ${value}`,
  });
  return { changed: withValue(mine, here), unchanged: withValue(theirs, there) };
}
