/** A window of the short event list. The row at the cursor counts only what has happened so far. */

import { compareText } from '../../base/text.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { FOLDED_TEXT, TRAFFIC_COUNT_TEXT } from '../../text/folded-events.ts';
import { narrateBriefly, type EventLine } from '../../text/narration/event-lines.ts';
import { describeNote, needsSubject } from '../../text/narration/narrate.ts';
import { medianLatency, tallyAt } from '../live/requests.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog, KeyEvent } from '../record/event-log.ts';
import { TRAFFIC_KINDS, type RowStart, type TrafficItem, type TrafficKind } from '../record/event-rows.ts';
import { firstRow, type EventListViewModel, type ListWindow } from './event-list.ts';
import { isFaultNote, truncateRowText, type EventRow } from './event-row.ts';
import { requestRow } from './write-list.ts';

/** The first and last event of a folded row. */
export interface FoldedRange {
  readonly first: number;
  readonly last: number;
  readonly isTraffic: boolean;
}

/**
 * A row's clients and median latency come from at most this many requests, so that a frame's cost doesn't grow with the
 * run.
 */
const SAMPLED_MAX = 200;
const UNFOLDED_MAX = 20;

export function keyEventList(
  eventLog: EventLog,
  cursor: number,
  window: ListWindow,
  names: NameLookup,
): EventListViewModel {
  const { starts } = eventLog.rows;
  const at = countUpToEvent(starts, cursor) - 1;
  const first = firstRow(window, at, starts.length);
  const rows = starts.slice(first, first + window.count).flatMap((start, i) => {
    // Two rows can start at the same event (a key event and the requests that it ends), so a row never ends before its
    // own start.
    const end = first + i === at ? cursor : Math.max(start.event, (starts[first + i + 1]?.event ?? Infinity) - 1);
    return start.sentence === null ? trafficRow(eventLog, start, end, names) : foldedRow(eventLog, start, end, names);
  });

  return { mode: 'key', total: starts.length, first, rows: rows.map(truncateRowText), cursor: at };
}

/** The latest events that a folded row stands for, and how many earlier ones it has. */
export function unfoldRow(
  eventLog: EventLog,
  { first, last, isTraffic }: FoldedRange,
  names: NameLookup,
): { readonly rows: readonly EventRow[]; readonly earlier: number } {
  const latest = <T extends { readonly event: number }>(
    list: readonly T[],
    rowOf: (item: T) => EventRow,
  ): ReturnType<typeof unfoldRow> => {
    const [from, to] = [countUpToEvent(list, first - 1), countUpToEvent(list, last)];
    const earlier = Math.max(0, to - from - UNFOLDED_MAX);
    return { rows: list.slice(from + earlier, to).map((item) => truncateRowText(rowOf(item))), earlier };
  };
  return isTraffic
    ? latest(eventLog.rows.traffic, (item) => trafficItemRow(eventLog, item, names))
    : latest(eventLog.keyEvents, (keyEvent) => keyRow(eventLog, keyEvent, names));
}

/**
 * The subject and text for a partition that separates one group from all others, as the menus say it; null for any
 * other event.
 */
export function describeIsolation(
  { live: { faults } }: EventLog,
  event: number,
): Pick<EventRow, 'subject' | 'text'> | null {
  const action = faults.actions[countUpToEvent(faults.actions, event) - 1];
  return action?.event === event && action.verb === 'isolate' ? FOLDED_TEXT.isolated(action.targets) : null;
}

function foldedRow(eventLog: EventLog, start: RowStart, end: number, names: NameLookup): EventRow[] {
  const { keyEvents, processes } = eventLog;
  const members = keyEvents.slice(countUpToEvent(keyEvents, start.event - 1), countUpToEvent(keyEvents, end));
  const last = members.at(-1);
  if (last === undefined) return [];

  const row = { ...keyRow(eventLog, last, names), at: start.at };
  if (members.length === 1) return [row];

  const nodes = [...new Set(members.map(({ node }) => node))].sort((a, b) => a - b);
  const noun = processes.servers.some(({ node }) => node === last.node) ? 'server' : 'client';
  const { subject, others } = FOLDED_TEXT.who(row.subject === '' ? [] : nodes.map(names.node), noun);
  const times = members.length > nodes.length || subject === '' ? FOLDED_TEXT.times(members.length) : '';
  const detail = [others, times].filter((text) => text !== '').join(' · ');
  return [{ ...row, subject, folded: { firstEvent: start.event, nodes, detail } }];
}

function keyRow(eventLog: EventLog, { event, at, node, notes, txn, isStartup }: KeyEvent, plain: NameLookup): EventRow {
  const { sessionOwners } = eventLog;
  const who = plain.node(node);
  const names = {
    ...plain,
    owner: (session: string) => (sessionOwners.has(session) ? plain.node(sessionOwners.get(session) ?? -1) : null),
  };

  // A disconnect explains why the pending calls fail, so their results come last.
  const isResult = ({ note }: EventLine): number => +(note.type === 'client-returned');
  const lines = narrateBriefly(notes, { names, who, txn, isStartup }).sort((a, b) => isResult(a) - isResult(b));
  const subject = node !== -1 && lines[0] !== undefined && needsSubject(lines[0].note) ? who : '';
  const words = describeIsolation(eventLog, event) ?? { subject, text: lines.map(({ text }) => text).join('; ') };
  return { event, at, node, ...words, isNoteworthy: true, isFault: notes.some(isFaultNote) };
}

function trafficItemRow(eventLog: EventLog, { event, node, request }: TrafficItem, names: NameLookup): EventRow {
  // Branches share these records, and a write may be lost in only one of them.
  if (request !== null) return requestRow(eventLog, { ...request, lostBy: 0 }, names);
  const { at = 0, notes = [] } = eventLog.entries[countUpToEvent(eventLog.entries, event) - 1] ?? {};
  const text = notes.map((note) => describeNote(note, names)).join('; ');
  return { event, at, node, subject: '', text, isNoteworthy: true, isFault: false };
}

function trafficRow(
  { rows: { traffic }, live }: EventLog,
  start: RowStart,
  end: number,
  names: NameLookup,
): EventRow[] {
  const from = countUpToEvent(traffic, start.event - 1);
  const to = countUpToEvent(traffic, end);
  const event = traffic[to - 1]?.event ?? start.event;
  const score: Partial<Record<TrafficKind, number>> = tallyAt(live.requests, event);
  const counts = TRAFFIC_KINDS.flatMap((kind, i) => {
    const n = (traffic[to - 1]?.totals[i] ?? 0) - (traffic[from - 1]?.totals[i] ?? 0);
    return n === 0 ? [] : { kind, n };
  });

  const subject = counts.map(({ kind, n }) => TRAFFIC_COUNT_TEXT[kind](n)).join(', ');
  const hasTotals = counts.some(({ kind, n }) => (score[kind] ?? n) !== n);
  const totals = counts.flatMap(({ kind }) => score[kind] ?? []);
  const text = hasTotals ? FOLDED_TEXT.totals(totals, totals.length < counts.length) : '';
  const answered = traffic
    .slice(Math.max(from, to - SAMPLED_MAX), to)
    .flatMap(({ request }) => (request?.end?.outcome === 'confirmed' ? request : []));
  const nodes = [...new Set(answered.map(({ node }) => node))];
  const median = medianLatency(answered);
  const medianText = (us: number): string =>
    to - from > SAMPLED_MAX
      ? FOLDED_TEXT.recentMedian(answered.length, us)
      : FOLDED_TEXT.median(nodes.map(names.node).sort(compareText), us);

  const folded = { firstEvent: start.event, nodes, detail: median === null ? '' : medianText(median), isTraffic: true };
  return [{ event, at: start.at, node: -1, subject, text, isNoteworthy: true, isFault: false, folded }];
}
