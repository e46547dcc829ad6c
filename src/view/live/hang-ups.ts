/** A client only sees its connection close. Story says what happened to the server. */
import type { EventNote } from '../../actions/note.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { HangUp } from '../../text/narration/client.ts';
import type { LeaveReason } from '../../zookeeper/zab/note.ts';
import type { EventLog } from '../record/event-log.ts';

export interface ConnectionLoss {
  readonly client: string;
  readonly server: string;
  readonly cause: HangUp;
  /** Why the server left its leader; null unless it was a follower that did. */
  readonly departure: LeaveReason | null;
}

/** Returns null unless the note is about a server that has gone silent, or a closed connection whose server has since gone down or left its role. */
export function findConnectionLoss({ entries }: EventLog, client: number, note: EventNote, names: NameLookup): ConnectionLoss | null {
  if (note.type !== 'client-state' || note.server === null) return null;

  const ends = { client: names.node(client), server: names.node(note.server) };
  if (note.why === 'read-timeout') return { ...ends, cause: 'silent', departure: null };
  if (note.why !== 'eof' && note.why !== 'reset') return null;

  const isConnect = (each: EventNote): boolean => each.type === 'client-state' && each.state.startsWith('CONNECTED');
  const connected = entries.findLastIndex(({ node, notes }) => node === client && notes.some(isConnect));
  if (connected === -1) return null;

  const [hangUp] = entries.slice(connected).flatMap(({ node, notes }) => (node === note.server ? notes.flatMap(findHangUp) : []));
  return hangUp === undefined ? null : { ...ends, ...hangUp };
}

function findHangUp(note: EventNote): Pick<ConnectionLoss, 'cause' | 'departure'>[] {
  if (note.type === 'node-down') return [{ cause: note.how, departure: null }];
  if (note.type !== 'left-role') return [];
  if (note.why === 'stopped') return [{ cause: 'exit', departure: null }];
  return [{ cause: note.role === 'LEADING' ? 'stepped-down' : 'no-leader', departure: note.role === 'FOLLOWING' ? note.why : null }];
}
