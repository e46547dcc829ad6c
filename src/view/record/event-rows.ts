/**
 * Groups a run's events into the rows of the short event list. Repeated events share a row, and so does background
 * traffic.
 */

import type { EventNote } from '../../actions/note.ts';
import { counterOf } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { isBackgroundNote, isBackgroundZxid, type BackgroundTraffic } from '../../measurements/background.ts';
import { NO_WORKLOAD } from '../../measurements/requests.ts';
import { narrateBriefly } from '../../text/narration/event-lines.ts';
import { isMeasured, type RequestRecord } from '../live/requests.ts';
import { entriesUpTo } from './binary-search.ts';
import type { KeyEvent } from './event-log.ts';

/** The first event of a row. The row ends before the next one. */
export interface RowStart {
  readonly event: number;
  readonly at: number;
  readonly node: number;
  /** What an event must say to join the row; null for a row of background traffic. */
  readonly sentence: string | null;
}

export const TRAFFIC_KINDS = [
  'confirmed',
  'failed',
  'unknown',
  'reads',
  'failedReads',
  'unknownReads',
  'measured',
  'failedMeasured',
  'drops',
] as const;
export type TrafficKind = (typeof TRAFFIC_KINDS)[number];

/** A background request that ended, or a packet that the network dropped. */
export interface TrafficItem {
  readonly event: number;
  readonly node: number;
  /** Null for a packet. */
  readonly request: RequestRecord | null;
  /** The run's counts up to this item, in the order of `TRAFFIC_KINDS`. Counting a row then takes one subtraction. */
  readonly totals: readonly number[];
}

export interface EventRows {
  readonly starts: RowStart[];
  readonly traffic: TrafficItem[];
}

/** Different servers share a row only if they do the same thing within this time. */
const TOGETHER_US = 1_000_000;

export function eventRowsUpTo({ starts, traffic }: EventRows, id: number): EventRows {
  return { starts: entriesUpTo(starts, id), traffic: entriesUpTo(traffic, id) };
}

/**
 * Whether a note belongs to a workload's request, or to random packet loss that doesn't concern one of the user's own
 * writes.
 */
export function isRoutineNote(background: BackgroundTraffic, note: EventNote): boolean {
  if (note.type !== 'packet-dropped' && note.type !== 'packet-retransmitted') return isBackgroundNote(background, note);
  if (note.packet === 'PING') return true;
  if (note.type === 'packet-dropped' && (note.why === 'rule' || note.why === 'reset')) return false;
  return (
    note.port !== 'quorum' || note.zxid <= 0 || counterOf(note.zxid) === 0 || isBackgroundZxid(background, note.zxid)
  );
}

export function addKeyEventToRows(
  { starts }: EventRows,
  { event, at, node, notes, txn, isStartup }: KeyEvent,
  ensemble: Ensemble,
): void {
  const names = makeNameLookup(ensemble);
  const lines = narrateBriefly(notes, { names, who: names.node(node), txn, isStartup });
  const sentence = lines.map(({ text }) => text).join('; ');
  const last = starts.at(-1);

  // The time of a fault matters, and a row shows only one.
  const { actor } = ensemble.world.record;
  const withinUs = actor === 'input' || actor === 'driver' ? 0 : TOGETHER_US;

  // A request's sentence doesn't start with a verb, so it can't have several subjects.
  const canShare = !notes.some((note) => 'call' in note) && at - (last?.at ?? 0) <= withinUs;
  if (last?.sentence !== sentence || (last.node !== node && !canShare)) starts.push({ event, at, node, sentence });
}

/**
 * Records the background traffic of the latest event, after its key event. It has these `routine` notes, and `ended`
 * these requests.
 */
export function addTrafficToRows(
  rows: EventRows,
  routine: readonly EventNote[],
  ended: readonly RequestRecord[],
  { world }: Ensemble,
): void {
  const { id: event, at, node } = world.record;
  const add = (kind: TrafficKind, request: RequestRecord | null): void => {
    const totals = TRAFFIC_KINDS.map((each, i) => (rows.traffic.at(-1)?.totals[i] ?? 0) + Number(each === kind));
    rows.traffic.push({ event, node, request, totals });
    if (rows.starts.at(-1)?.sentence !== null) rows.starts.push({ event, at, node, sentence: null });
  };
  for (const request of ended) {
    const { workload, isWrite, end } = request;
    if (end === null || workload === NO_WORKLOAD) continue;
    if (isMeasured(request)) add(end.outcome === 'confirmed' ? 'measured' : 'failedMeasured', request);
    else add(isWrite ? end.outcome : end.outcome === 'confirmed' ? 'reads' : `${end.outcome}Reads`, request);
  }
  for (const note of routine) if (note.type === 'packet-dropped' && note.packet !== 'PING') add('drops', null);
}
