/** A window of the event list, which holds either the key events or all events. */

import type { EventNote } from '../../actions/note.ts';
import type { TraceEvent } from '../../actions/trace-event.ts';
import { pluralize } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { beginnerSentence, type ReachableVoters, type CommittedChange } from '../../text/narration/beginner.ts';
import { describeReturn } from '../../text/narration/client.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { needsSubject } from '../../text/narration/narrate.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { groupByKey } from '../logs/collapse.ts';
import { countEntriesUpTo, type EventLog, type EventLogEntry } from '../record/event-log.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { eventRow, isFaultNote, truncateRowText, ROW_TEXT_MAX, type EventRow } from './event-row.ts';

export interface EventListViewModel {
  readonly mode: 'key' | 'all';
  /** Number of rows in the whole list. */
  readonly total: number;
  /** Index in the whole list of the first row in `rows`. */
  readonly first: number;
  readonly rows: readonly EventRow[];
  /** Index in the whole list of the last row at or before the cursor; -1 for none. */
  readonly cursor: number;
}

/** Requested rows: from an index on, or around the cursor. */
export interface ListWindow {
  readonly first: number | 'cursor';
  readonly count: number;
}

/** Lists all narrated events, including those that only repeat a neighbor. */
export function narratedEventList(
  eventLog: EventLog,
  cursor: number,
  window: ListWindow,
  names: NameLookup,
): { readonly rows: readonly EventRow[] } {
  const { entries } = eventLog;
  const first = firstRow(window, countEntriesUpTo(eventLog, cursor) - 1, entries.length);
  return { rows: entries.slice(first, first + window.count).map((entry) => narrationRow(entry, names)) };
}

/** Lists every event of the run. `eventsOf` reconstructs the full events by replay. */
export function fullEventList(
  ensemble: Ensemble,
  total: number,
  cursor: number,
  window: ListWindow,
  names: NameLookup,
  eventsOf: (first: number, last: number) => readonly TraceEvent[],
): EventListViewModel {
  const first = firstRow(window, cursor - 1, total);
  const last = Math.min(total, first + window.count);
  const rows =
    last <= first ? [] : eventsOf(first + 1, last).map((event) => truncateRowText(eventRow(event, ensemble, names)));
  return { mode: 'all', total, first, rows, cursor: cursor - 1 };
}

/** Returns the index of the first requested row. A window around the cursor shows more rows before it than after it. */
export function firstRow({ first, count }: ListWindow, cursor: number, total: number): number {
  const wanted = first === 'cursor' ? cursor - Math.floor(count * 0.6) : first;
  return Math.max(0, Math.min(wanted, total - count));
}

function narrationRow({ event, at, node, notes }: EventLogEntry, names: NameLookup): EventRow {
  const [first] = notes;
  const subject = first === undefined || !needsSubject(first) || node === -1 ? '' : names.node(node);
  return {
    event,
    at,
    node,
    subject,
    text: describeNotes(notes, names.node(node), names),
    isNoteworthy: true,
    isFault: notes.some(isFaultNote),
  };
}

/** A lost connection fails all of a client's requests in one event, so those that end alike are counted. */
function describeNotes(notes: readonly EventNote[], who: string, names: NameLookup): string {
  // The action that clears the faults already says so.
  const told = notes.filter((note, i) => i === 0 || note.type !== 'calm');
  const sentences = groupByKey(told, outcomeOf).map(([note, ...alike]) =>
    alike.length === 0
      ? describeNoteAt(note, who, names)
      : `${pluralize(1 + alike.length, 'request')} → ${outcomeOf(note)}`,
  );
  return sentences.join('; ');
}

function outcomeOf(note: EventNote): string | null {
  return note.type === 'client-returned' ? describeReturn(note) : null;
}

/** The latest narrated event at the cursor, with a sentence for beginners if there is one. */
export interface Narration extends EventRow {
  readonly sentence: string;
}

export function narration(
  eventLog: EventLog,
  cursor: number,
  names: NameLookup,
  majority: ReachableVoters,
): Narration | null {
  const entry = eventLog.entries[countEntriesUpTo(eventLog, cursor) - 1];
  if (entry === undefined) return null;

  const row = narrationRow(entry, names);
  const sentence = beginnerSentence(entry.notes, entry.node, { names, majority, written: writtenIn(entry.txn) });
  return {
    ...truncateRowText(row),
    sentence: truncateText(sentence ?? `${row.subject} ${row.text}`.trim(), ROW_TEXT_MAX),
  };
}

function writtenIn(txn: Txn | null): CommittedChange | null {
  if (txn === null) return null;
  const { type } = bodyOf(txn);
  return type === 'createSession' || type === 'closeSession' || type === 'error'
    ? type
    : (znodeChangesOf(txn)[0] ?? null);
}
