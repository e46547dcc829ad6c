/**
 * What a run must remember to say why a client lost its connection. Story's event log and the clients' activity log
 * each keep one.
 */

import { notesOf, type EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { EventRecord } from '../../kernel/world.ts';
import { NO_SESSION, type ErrorCode } from '../../zookeeper/server/protocol.ts';
import { entriesUpTo } from '../record/binary-search.ts';

export interface ConnectionHistory {
  /** Everything below follows from these, so a branch can rebuild it. */
  readonly changes: ConnectionChange[];
  /** By node. */
  readonly clients: Map<number, ClientConnection>;
  /** How a server first left its role, by the event in which it had begun to serve. */
  readonly left: Map<number, Departure>;
  /** The event in which each server's process last started. */
  readonly started: Map<number, number>;
  /** The event in which each server last began to serve clients, if it has since it started. */
  readonly serving: Map<number, number>;
  /** The event in which a leader last decided to expire each session. */
  readonly expired: Map<string, number>;
  /** Why a server or a fault closed each link, with the notes of that event. */
  readonly closed: Map<number, ServerClose>;
  /** The latest note with which a server turned each session away. */
  readonly rejected: Map<string, { readonly event: number; readonly note: EventNote }>;
}

/** A simulated client's latest connection, or attempt to connect. */
export interface ClientConnection {
  readonly server: number;
  /** Event that opened the connection. */
  readonly since: number;
  /** The client's latest session. */
  readonly session: string;
  /** The link, once the client has seen it close; -1 before. */
  readonly link: number;
  /** Error of the last reply. */
  readonly lastError: ErrorCode;
  /** The server of the latest attempt that has timed out since the client was last connected. */
  readonly timedOutOn: number | null;
}

export interface Departure {
  readonly event: number;
  readonly note: Extract<EventNote, { readonly type: 'left-role' }>;
}

export interface ServerClose {
  readonly event: number;
  readonly why: string;
  readonly notes: readonly EventNote[];
  /** The event in which the server had last begun to serve; null if it hadn't since it started. */
  readonly servedAt: number | null;
}

type ConnectionChange = { readonly event: number; readonly node: number } & (
  | { readonly kind: 'client'; readonly connection: ClientConnection }
  | { readonly kind: 'close'; readonly link: number; readonly why: string; readonly notes: readonly EventNote[] }
  | { readonly kind: 'note'; readonly note: EventNote }
);

/** Reasons that only say that a server followed its client. */
const ROUTINE_CLOSES: readonly string[] = ['client-closed', 'io-exception'];
const SERVER_NOTES: readonly EventNote['type'][] = [
  'node-up',
  'left-role',
  'serving',
  'session-invalid',
  'session-moved',
  'session-expired',
];

export function makeConnectionHistory(): ConnectionHistory {
  return {
    changes: [],
    clients: new Map(),
    left: new Map(),
    started: new Map(),
    serving: new Map(),
    expired: new Map(),
    closed: new Map(),
    rejected: new Map(),
  };
}

export function connectionHistoryUpTo({ changes }: ConnectionHistory, id: number): ConnectionHistory {
  const history = makeConnectionHistory();
  for (const change of entriesUpTo(changes, id)) applyChange(history, change);
  return history;
}

/** Records the latest event. The run should be traced, or the servers' reasons for closing connections are missing. */
export function recordConnections(history: ConnectionHistory, { world: { record } }: Ensemble): void {
  const { id: event, node } = record;

  const before = history.clients.get(node);
  const connection = advanceConnection(before, record);
  if (connection !== undefined && connection !== before) {
    applyChange(history, { event, node, kind: 'client', connection });
  }

  for (const note of notesOf(record)) {
    const close = findClose(note, record);
    if (close !== null) applyChange(history, { event, node, kind: 'close', ...close });
    if (SERVER_NOTES.includes(note.type)) {
      applyChange(history, { event, node, kind: 'note', note });
    }
  }
}

/** Returns the link whose end the event reported to a thread; -1 for none. */
export function closedLink({ input }: EventRecord): number {
  return input?.type === 'closed' && 'link' in input && typeof input.link === 'number' ? input.link : -1;
}

/** Returns the same object unless the event changed the connection. Only a simulated client has one. */
function advanceConnection(before: ClientConnection | undefined, record: EventRecord): ClientConnection | undefined {
  let connection = before;

  // A client's reader sees the link close, and its sender reports that in a later event.
  if (connection !== undefined && closedLink(record) !== -1) connection = { ...connection, link: closedLink(record) };

  for (const note of notesOf(record)) {
    if (note.type === 'client-dials') {
      const { session = NO_SESSION, timedOutOn = null } = connection ?? {};
      connection = {
        server: note.server,
        since: record.id,
        session,
        link: -1,
        lastError: 'OK',
        timedOutOn,
      };
    } else if (connection !== undefined) {
      connection = applyClientNote(connection, note);
    }
  }

  return connection;
}

function applyClientNote(connection: ClientConnection, note: EventNote): ClientConnection {
  if (note.type === 'client-session') return { ...connection, session: note.session, timedOutOn: null };

  const isTimeout = note.type === 'client-attempt-failed' && note.why === 'connect-timeout';
  if (isTimeout) return { ...connection, timedOutOn: note.server };

  // CONNECTIONLOSS comes from the client's own library.
  const isNewError =
    note.type === 'client-returned' && note.error !== 'CONNECTIONLOSS' && note.error !== connection.lastError;
  return isNewError ? { ...connection, lastError: note.error } : connection;
}

function findClose(
  note: EventNote,
  record: EventRecord,
): (Pick<ServerClose, 'why' | 'notes'> & { readonly link: number }) | null {
  const { input, effect } = record;
  if (note.type === 'connection-closed' && !ROUTINE_CLOSES.includes(note.why)) {
    return { link: note.link, why: note.why, notes: [...notesOf(record)] };
  }

  if (note.type === 'too-many-connections' && input !== null && 'link' in input) {
    return { link: Number(input.link), why: note.type, notes: [note] };
  }

  if (note.type === 'packet-dropped' && note.why === 'reset' && effect?.type === 'send') {
    return { link: effect.link, why: note.packet === 'OP' ? 'lose-request' : 'lose-reply', notes: [note] };
  }

  return null;
}

function applyChange(history: ConnectionHistory, change: ConnectionChange): void {
  history.changes.push(change);
  if (change.kind === 'client') history.clients.set(change.node, change.connection);
  else if (change.kind === 'close') {
    // A server may also close a connection that a fault has just reset.
    if (history.closed.has(change.link)) return;
    history.closed.set(change.link, { ...change, servedAt: history.serving.get(change.node) ?? null });
  } else applyServerNote(history, change.event, change.node, change.note);
}

function applyServerNote(history: ConnectionHistory, event: number, node: number, note: EventNote): void {
  const { left, started, serving, expired, rejected } = history;
  if (note.type === 'session-invalid' || note.type === 'session-moved') rejected.set(note.session, { event, note });
  if (note.type === 'session-expired') expired.set(note.session, event);

  const servedAt = serving.get(node);
  if (note.type === 'left-role' && servedAt !== undefined && !left.has(servedAt)) left.set(servedAt, { event, note });

  if (note.type === 'serving' && note.serving) serving.set(node, event);
  if (note.type === 'node-up') {
    started.set(node, event);
    serving.delete(node);
  }
}
