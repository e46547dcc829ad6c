/** A client only sees its connection close. Story says what happened to the server. */
import type { EventNote } from '../../actions/note.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { describeHangUp, type HangUp } from '../../text/narration/client.ts';
import type { EventLog } from '../record/event-log.ts';

/** Returns null unless the note is about a closed connection whose server has since gone down or left its role. */
export function explainHangUp({ entries }: EventLog, client: number, note: EventNote, names: NameLookup): string | null {
  if (note.type !== 'client-state' || (note.why !== 'eof' && note.why !== 'reset') || note.server === null) return null;

  const isConnect = (each: EventNote): boolean => each.type === 'client-state' && each.state.startsWith('CONNECTED');
  const connected = entries.findLastIndex(({ node, notes }) => node === client && notes.some(isConnect));
  if (connected === -1) return null;

  const [cause] = entries.slice(connected).flatMap(({ node, notes }) => (node === note.server ? notes.flatMap(findHangUp) : []));
  return cause === undefined ? null : describeHangUp(names.node(note.server), cause);
}

function findHangUp(note: EventNote): HangUp[] {
  if (note.type === 'node-down') return [note.how];
  if (note.type !== 'left-role') return [];
  if (note.why === 'stopped') return ['exit'];
  return [note.role === 'LEADING' ? 'stepped-down' : 'no-leader'];
}
