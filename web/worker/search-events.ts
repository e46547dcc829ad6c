/**
 * Searches the active branch's narrated events, one slice per query, so that other requests never wait long. The
 * narration comes from a replay, and its first rows are cached for the next search.
 */
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { eventsBetween } from '../../src/simulation/timeline.ts';
import { searchRows, searchableRow, type SearchableRow } from '../../src/view/timeline/event-search.ts';
import type { EventRow } from '../../src/view/timeline/event-row.ts';
import { writesWithOutcome } from '../../src/view/timeline/write-list.ts';
import type { EventLog } from '../../src/view/record/event-log.ts';
import { previewBranch, type Preview } from './preview.ts';
import { activeBranch, type Session } from './session.ts';

/** Milliseconds after which a query returns what it has found. */
const SLICE_MS = 40;
/** Number of events replayed between checks of the elapsed time. */
const CHUNK = 500;
/** Number of cached rows searched between checks of the elapsed time. */
const KEPT_CHUNK = 5000;
/** Maximum number of rows that are kept. They take about 100 MB. */
const KEPT_MAX = 300_000;
const ROWS_MAX = 500;

export interface EventSearchRequest {
  /**
   * An event matches if its narration contains every word of this text. An outcome, such as `unknown`, lists those
   * writes instead.
   */
  readonly text: string;
  readonly within: readonly [after: number, upTo: number] | null;
}

export interface EventSearchResult {
  /** The first matching events, in order. */
  readonly rows: readonly EventRow[];
  /** Total number of matches so far. */
  readonly total: number;
  /** Number of events searched so far. The search is complete when it reaches `of`. */
  readonly searched: number;
  readonly of: number;
  /** Set if the rows are the writes with an outcome. */
  readonly isOfWrites?: true;
}

interface SearchCache {
  /** The event just before the searched range. */
  readonly since: number;
  readonly kept: SearchableRow[];
  /** Event up to which `kept` is complete. */
  keptUpTo: number;
  search: Search;
}

/** The latest search, which the next query continues. */
interface Search {
  readonly text: string;
  /** Last event that has been searched. */
  upTo: number;
  /** Index of the next kept row. */
  next: number;
  readonly rows: EventRow[];
  total: number;
}

const caches = new WeakMap<EventLog, SearchCache>();

export function searchEvents(
  session: Session,
  { text, within }: EventSearchRequest,
  sliceMs = SLICE_MS,
): EventSearchResult {
  // The scoreboard counts only what has happened, so this leaves out the preview.
  const { eventLog, simulation } = activeBranch(session);
  const writes = writesWithOutcome(eventLog, text, makeNameLookup(simulation.ensemble), ROWS_MAX);
  if (writes !== null) return { ...writes, searched: 0, of: 0, isOfWrites: true };

  const branch = previewBranch(session);
  const end = Math.min(branch.simulation.ensemble.world.events, within?.[1] ?? Infinity);
  const reading = cacheFor(branch.eventLog, within?.[0] ?? 0);
  if (reading.search.text !== text || reading.search.upTo > end) reading.search = begin(text, reading.since);
  const { search } = reading;
  const began = performance.now();
  while (search.upTo < end) {
    take(search, search.upTo < reading.keptUpTo ? keptRows(reading, end) : replayedRows(reading, branch, end));
    if (performance.now() - began >= sliceMs) break;
  }

  return {
    rows: search.rows.slice(),
    total: search.total,
    searched: search.upTo - reading.since,
    of: end - reading.since,
  };
}

function cacheFor(eventLog: EventLog, since: number): SearchCache {
  const known = caches.get(eventLog);
  if (known?.since === since) return known;

  const reading: SearchCache = { since, kept: [], keptUpTo: since, search: begin('', since) };
  caches.set(eventLog, reading);
  return reading;
}

function begin(text: string, since: number): Search {
  return { text, upTo: since, next: 0, rows: [], total: 0 };
}

function take(search: Search, rows: readonly SearchableRow[]): void {
  const found = searchRows(rows, search.text);
  search.rows.push(...found.slice(0, ROWS_MAX - search.rows.length));
  search.total += found.length;
}

function keptRows({ kept, keptUpTo, search }: SearchCache, end: number): SearchableRow[] {
  const rows = kept.slice(search.next, search.next + KEPT_CHUNK).filter(({ event }) => event <= end);
  search.next += rows.length;
  search.upTo = rows.length === KEPT_CHUNK ? (rows.at(-1)?.event ?? end) : Math.min(end, keptUpTo);
  return rows;
}

function replayedRows(reading: SearchCache, { simulation }: Preview, end: number): SearchableRow[] {
  const { kept, search } = reading;
  const { ensemble } = simulation;
  const last = Math.min(end, search.upTo + CHUNK);
  const names = makeNameLookup(ensemble);
  const rows = eventsBetween(checkpointsOf(simulation), search.upTo + 1, last).flatMap(
    (event) => searchableRow(event, ensemble, names) ?? [],
  );
  if (search.upTo === reading.keptUpTo && kept.length < KEPT_MAX) {
    kept.push(...rows);
    reading.keptUpTo = last;
    search.next = kept.length;
  }

  search.upTo = last;
  return rows;
}
