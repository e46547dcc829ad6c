/** Lists the writes that ended a certain way, for a click on one of the scoreboard's counts. */

import type { NameLookup } from '../../ensemble/names.ts';
import type { RequestOutcome } from '../../measurements/samples.ts';
import { WRITE_LIST_TEXT } from '../../text/folded-events.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { operationText } from '../../text/narration/operations.ts';
import { isMeasured, type RequestRecord } from '../live/requests.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { truncateRowText, type EventRow } from './event-row.ts';

const OUTCOMES: readonly RequestOutcome[] = ['confirmed', 'failed', 'unknown', 'lost'];

/** Returns the first `rowsMax` writes with the outcome that `text` names, and how many there are. Null if it names none. */
export function writesWithOutcome(
  eventLog: EventLog,
  text: string,
  names: NameLookup,
  rowsMax: number,
): { readonly rows: readonly EventRow[]; readonly total: number } | null {
  const wanted = OUTCOMES.find((outcome) => outcome === text.trim().toLowerCase());
  if (wanted === undefined) return null;

  const writes = eventLog.live.requests.requests.filter(
    ({ isWrite, end, lostBy }) => isWrite && (lostBy === 0 ? end?.outcome : 'lost') === wanted,
  );
  const rows = writes.slice(0, rowsMax).map((write) => truncateRowText(requestRow(eventLog, write, names)));
  return { rows: rows.sort((a, b) => a.event - b.event), total: writes.length };
}

export function requestRow({ entries }: EventLog, request: RequestRecord, names: NameLookup): EventRow {
  const { node, call, lostBy } = request;
  const { event, at } = request.end ?? request;
  const row = { event, at, node, subject: names.node(node), isNoteworthy: true, isFault: false };
  const error = request.end?.error ?? null;
  if (isMeasured(request)) {
    return {
      ...row,
      text:
        error === null
          ? WRITE_LIST_TEXT.abandoned(request.workload)
          : WRITE_LIST_TEXT.measured(request.workload, error),
    };
  }

  const notesAt = (id: number) =>
    (entries[countUpToEvent(entries, id) - 1]?.notes ?? []).filter((note) => 'call' in note && note.call === call);
  const reply = notesAt(event).findLast(
    (note) => note.type === 'client-returned' || note.type === 'client-sequence-done',
  );
  const operation = notesAt(request.event).find((note) => note.type === 'client-invoked')?.operation;
  const result =
    reply === undefined
      ? WRITE_LIST_TEXT.abandoned(operation === undefined ? '' : operationText(operation))
      : reply.type === 'client-returned' && reply.xid === 0
        ? WRITE_LIST_TEXT.unsent(operationText(reply.operation), reply.error)
        : describeNote(reply, names);

  const text = lostBy === 0 ? result : WRITE_LIST_TEXT.lost(result);
  return { ...row, text };
}
