/** Gives a fault that catches many packets one line, with their number. */

import { notesOf } from '../../../actions/note.ts';
import { pluralize } from '../../../base/english.ts';
import type { EventRecord } from '../../../kernel/world.ts';
import { CATCHES_TOLD, describePartialReach } from '../../../text/narration/caught-packets.ts';
import { shortTimeText } from '../../../text/time.ts';
import type { NarratedLine } from '../narrated-line.ts';

/** Each fault's latest catch. A fault on packets in flight has no rule, so it goes by its event, negated. */
export type LatestCatches = Map<number, { readonly nth: number; readonly at: number }>;

export function recordCatches(latest: LatestCatches, record: EventRecord): void {
  for (const note of notesOf(record)) {
    if (note.type === 'packet-caught') latest.set(note.rule ?? -record.id, { nth: note.nth, at: record.at });
  }
}

export function foldCatches(lines: readonly NarratedLine[], latest: LatestCatches): NarratedLine[] {
  return lines.flatMap((line) => {
    const { note, event, text } = line;
    if (note?.type !== 'packet-caught') return line;

    const last = latest.get(note.rule ?? -event);
    if (last === undefined || last.nth <= CATCHES_TOLD) {
      return { ...line, reasons: [describePartialReach(note) ?? []].flat() };
    }

    const others = `it catches ${pluralize(last.nth - 1, 'more packet')}, the last at ${shortTimeText(last.at)}`;
    return note.nth === 1 ? { ...line, text: `${text} (${others})` } : [];
  });
}
