/**
 * Works out where a program keeps its log. The protocol doesn't prescribe that, so the entries that servers apply must
 * confirm a layout.
 */

import { isRecord } from '../../scenario/yaml-text.ts';
import { entryCommand, entryEpoch, hasStoreValues, writesIn } from './payloads.ts';
import type { TraceEvent } from './schema.ts';

export interface StoredValue {
  readonly value: unknown;
  /** The event that wrote, recovered, or reported it. */
  readonly event: number;
}

export type Disk = ReadonlyMap<string, StoredValue>;

export interface LogLayout {
  /** The path of a list, such as `state.log`, or what comes before the number in each entry's key, such as `log/`. */
  readonly name: string;
  readonly isList: boolean;
  /** The path of the number that says how many entries a snapshot has replaced; null if there's none. */
  readonly base: string | null;
  /** An entry's index is its position, plus the base, plus this. */
  readonly shift: number;
}

type Place = Pick<LogLayout, 'name' | 'isList'>;

/** A disk's fields just after its server applied `write` at `index`. */
interface Sample {
  readonly fields: Disk;
  readonly index: number;
  readonly write: string;
}

const LOG_NAME = /(?:^|\.)(?:log|entry|entries|history|txns?)[/:_.-]?$/i;
/** The names of clients and servers end in a number too. */
const NUMBERED_KEY = /^(\D*)(?<!\b[cs])(\d{1,9})$/;
export const SNAPSHOT_KEY = /snap|base|offset|first|included|checkpoint/i;
export const EPOCH_KEY = /term|epoch|ballot|view|zxid/i;
const INDEX_FIELD = /(?:index|idx|base|offset|first|included|last|count|upto|through|applied|slot)$/i;
const DEPTH_MAX = 2;
const SAMPLES_MAX = 24;
/** A wrong program may apply a few entries at other indexes than it stores them. */
const HITS_PER_MISS = 8;

export function findLogLayout(events: readonly TraceEvent[]): LogLayout | null {
  const { samples, lastDisks } = sampleDisks(events);
  const disks = [...samples.map(({ fields }) => fields), ...lastDisks];
  const places = new Map(disks.flatMap(placesOn).map((place) => [`${place.isList} ${place.name}`, place]));
  const rated = [...places.values()].flatMap((place) => rateLayouts(place, disks, samples));
  const rank = ({ layout, hits }: (typeof rated)[number]): number =>
    hits + (LOG_NAME.test(layout.name) ? SAMPLES_MAX : 0);
  return rated.sort((a, b) => rank(b) - rank(a))[0]?.layout ?? null;
}

/** The disk's keys, and the fields of the objects in them, by their paths. */
export function diskFields(disk: Disk): Disk {
  const fields = new Map<string, StoredValue>();
  const add = (path: string, raw: unknown, event: number, depth: number): void => {
    const value = decodeValue(raw);
    fields.set(path, { value, event });
    if (depth === DEPTH_MAX || /\d$/.test(path)) return;

    if (isRecord(value)) for (const [key, each] of Object.entries(value)) add(`${path}.${key}`, each, event, depth + 1);
    if (Array.isArray(value) && typeof value[0] === 'number') fields.set(`${path}[0]`, { value: value[0], event });
  };
  for (const [key, { value, event }] of disk) add(key, value, event, 0);
  return fields;
}

/** Some programs serialize their data themselves, and persist the text. */
export function decodeValue(value: unknown): unknown {
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

export const isLogPath = ({ name, isList }: Place, path: string): boolean =>
  (isList ? path : NUMBERED_KEY.exec(path)?.[1]) === name;

/** Returns what's stored at a place, by its position in the list or the number in its key. */
export function itemsAt(place: Place, fields: Disk): [number, StoredValue][] {
  if (!place.isList) {
    return [...fields]
      .filter(([path]) => isLogPath(place, path))
      .map(([path, stored]) => [Number(path.slice(place.name.length)), stored]);
  }
  const { value: list, event = 0 } = fields.get(place.name) ?? {};
  return Array.isArray(list) ? list.map((value: unknown, i) => [i, { value, event }]) : [];
}

export function baseOf({ base }: LogLayout, fields: Disk): number {
  const value = base === null ? 0 : fields.get(base)?.value;
  return typeof value === 'number' && Number.isSafeInteger(value) ? value : 0;
}

export const isSnapshotIndex = (path: string): boolean => SNAPSHOT_KEY.test(path) && INDEX_FIELD.test(path);

function sampleDisks(events: readonly TraceEvent[]): { samples: Sample[]; lastDisks: Disk[] } {
  const applying = events.filter(({ actions }) =>
    actions.some((action) => action.do === 'apply' && isWrite(action.entry)),
  );
  const stride = Math.ceil(applying.length / SAMPLES_MAX);
  const chosen = new Set(applying.reverse().filter((_, i) => i % stride === 0));

  const disks = new Map<string, Map<string, StoredValue>>();
  const samples: Sample[] = [];
  for (const event of events) {
    if (event.type === 'start') {
      disks.set(event.node, new Map(event.disk.map(([key, value]) => [key, { value, event: 0 }])));
    }

    const disk = event.type === 'network' ? undefined : disks.get(event.node);
    if (disk === undefined) continue;

    for (const [key, value] of event.actions.flatMap((action) => (action.do === 'persist' ? action.values : []))) {
      if (value === null) disk.delete(key);
      else disk.set(key, { value, event: 0 });
    }

    if (!chosen.has(event)) continue;

    const applied = event.actions.filter((action) => action.do === 'apply').findLast(({ entry }) => isWrite(entry));
    const write = entryCommand(applied?.entry);
    if (applied !== undefined && write !== null) {
      samples.push({ fields: diskFields(disk), index: applied.index, write });
    }
  }

  return { samples, lastDisks: [...disks.values()].map(diskFields) };
}

const isWrite = (entry: unknown): boolean => (entryCommand(entry) ?? 'get') !== 'get';

function placesOn(fields: Disk): Place[] {
  return [...fields].flatMap(([path, { value }]): Place[] => {
    const prefix = NUMBERED_KEY.exec(path)?.[1];
    if (prefix !== undefined) return isListOfEntries(value) ? [] : [{ name: prefix, isList: false }];
    const isLog =
      Array.isArray(value) && !/\d$/.test(path) && (LOG_NAME.test(path) || isListOfEntries(value.slice(-2)));
    return isLog ? [{ name: path, isList: true }] : [];
  });
}

/** Tells a list of entries from a tuple, such as [term, request]. */
function isListOfEntries(value: unknown): boolean {
  if (!Array.isArray(value) || value.length === 0) return false;
  const items: unknown[] = value;
  const [first] = items;
  if (Array.isArray(first)) return items.every((item) => Array.isArray(item) && typeof item[0] === typeof first[0]);
  return items.every(isRecord) || items.every((item) => typeof item === 'string' && entryCommand(item) !== null);
}

/** Returns the ways to number a place's items that the samples support, the most usual first. */
function rateLayouts(
  place: Place,
  disks: readonly Disk[],
  samples: readonly Sample[],
): { layout: LogLayout; hits: number }[] {
  const sightings = samples.flatMap(({ fields, index, write }) => {
    const found = itemsAt(place, fields).filter(([, { value }]) => writesIn(value).includes(write));
    return found.length === 0 ? [] : [{ fields, offsets: found.map(([position]) => index - position) }];
  });
  if (sightings.length === 0 && !LOG_NAME.test(place.name)) return [];

  // Raft's log often begins with a dummy entry, so that its indexes start at 1.
  const firsts = disks.flatMap((fields) =>
    itemsAt(place, fields).flatMap(([position, { value }]) => (position === 0 ? [value] : [])),
  );
  const hasDummy = firsts.some((entry) => entryCommand(entry) === null && (entry === null || entryEpoch(entry) === 0));
  const usualShift = hasDummy || (!place.isList && firsts.length === 0) ? 0 : 1;
  const mayHaveDummy = firsts.every((entry) => (entryEpoch(entry) ?? 0) === 0);

  const layouts = (
    place.isList
      ? possibleBases(
          place,
          disks,
          sightings.map(({ fields }) => fields),
        )
      : [null]
  ).flatMap((base) => {
    const shifts = mayHaveDummy || base !== null ? [usualShift, 1 - usualShift] : [usualShift];
    return shifts.map((shift): LogLayout => ({ ...place, base, shift }));
  });

  return layouts.flatMap((layout) => {
    const hits = sightings.filter(({ fields, offsets }) =>
      offsets.includes(baseOf(layout, fields) + layout.shift),
    ).length;
    return hits >= HITS_PER_MISS * (sightings.length - hits) ? [{ layout, hits }] : [];
  });
}

/**
 * `sampled` are the disks that can confirm a base. If none of them comes after a compaction, only a number of the
 * snapshot's will do.
 */
function possibleBases({ name }: Place, disks: readonly Disk[], sampled: readonly Disk[]): (string | null)[] {
  const paths = disks.flatMap((fields) =>
    [...fields].flatMap(([path, { value }]) => (typeof value === 'number' ? [path] : [])),
  );
  const numbers = [...new Set(paths)].filter((path) => !EPOCH_KEY.test(path));

  const storesOn = (fields: Disk): string[] =>
    [...fields].flatMap(([path, { value }]) =>
      !`${name}.`.startsWith(`${path}.`) && hasStoreValues(value) ? [path] : [],
    );

  const stores = new Set(disks.flatMap(storesOn));
  const likely = [
    ...numbers.filter(isSnapshotIndex),
    ...numbers.filter((path) => stores.has(path.replace(/\.[^.]*$|\[0\]$/, ''))),
  ];

  const canConfirm = stores.size === 0 || sampled.some((fields) => storesOn(fields).length > 0);
  return [...new Set(canConfirm ? [...likely, null, ...numbers] : likely)];
}
