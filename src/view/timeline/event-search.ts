/** Search for events by their sentences: words, names of servers and clients, zxids, or packets' types. */

import type { TraceEvent } from '../../actions/trace-event.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { isNarrated } from '../../text/narration/narrate.ts';
import { withShortZxidForm } from '../../text/zxid.ts';
import { effectText, eventRow, truncateRowText, type EventRow } from './event-row.ts';

/** Row of an event with the sentences of all its notes in place of its text. */
export interface SearchableRow extends Omit<EventRow, 'text'> {
  readonly sentences: readonly string[];
  /** The packet that the event sends. Only a search for its type finds it, because packets would swamp any other. */
  readonly sent: { readonly type: string; readonly sentence: string } | null;
}

/** Returns the event's sentences; null if it has no note worth showing, and sends no packet. */
export function searchableRow(event: TraceEvent, ensemble: Ensemble, names: NameLookup): SearchableRow | null {
  const { text: _, ...row } = eventRow(event, ensemble, names);
  const { effect } = event;
  const isSend = effect?.type === 'send' || effect?.type === 'cast';
  if (!row.isNoteworthy && !isSend) return null;

  const narrated = event.notes.filter(
    (note) => row.isNoteworthy && note.type !== 'ping' && note.type !== 'script' && isNarrated(note, 'detail'),
  );
  return {
    ...row,
    sentences: [...new Set(narrated.map((note) => describeNoteAt(note, names.node(event.node), names)))],
    sent: isSend ? { type: effect.packet.type.toLowerCase(), sentence: effectText(effect, ensemble) } : null,
  };
}

/**
 * Returns the rows that contain every word of the text. The beginning of a word suffices, but a number must match as a
 * whole. A zxid may have either form. A row with several sentences keeps those that contain a word of the text.
 */
export function searchRows(rows: readonly SearchableRow[], text: string): readonly EventRow[] {
  const words = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '')
    .map(withShortZxidForm);

  return rows.flatMap(({ sentences: noted, sent, ...row }) => {
    const isPacketWanted = sent !== null && words.some((forms) => forms.includes(sent.type));
    if (!row.isNoteworthy && !isPacketWanted) return [];

    const sentences = isPacketWanted ? [...noted, sent.sentence] : noted;
    const all = `${row.subject} ${sentences.join('; ')} ${isPacketWanted ? sent.type : ''}`.toLowerCase();
    if (!words.every((forms) => forms.some((word) => hasWord(all, word)))) return [];

    const matching = sentences.filter((sentence) => words.flat().some((word) => hasWord(sentence.toLowerCase(), word)));
    return truncateRowText({ ...row, text: (matching.length === 0 ? sentences : matching).join('; ') });
  });
}

function hasWord(sentence: string, word: string): boolean {
  for (let at = sentence.indexOf(word); at !== -1; at = sentence.indexOf(word, at + 1)) {
    const [before = '', after = ''] = [sentence[at - 1], sentence[at + word.length]];
    const isWhole = !/\d$/.test(word) || !/\d/.test(after);
    if (!/[a-z\d.]/.test(before) && isWhole) return true;
  }
  return false;
}
