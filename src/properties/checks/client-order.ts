/**
 * I-FIFO: a session's requests take effect and are answered in the order in which its client sent them.
 *
 * Replies: on one connection the xids of replies increase, except for pings and setWatches. Returns: a client's
 * answered calls return in order; a call without a reply has an unknown outcome and no position in that order. Effects:
 * the writes of a session that change znodes commit in the order of their xids, also across a reconnect. A request that
 * was overtaken on the old connection must be refused (SESS-25). Refusals are transactions too, without an effect.
 *
 * These three rules apply to simulated clients, whose xids increase throughout their life. Real libraries may restart
 * their xids with each connection, and a multithreaded one may send request 2 before request 1. Servers answer in order
 * of arrival, so real clients are checked against that order.
 *
 * Checked at each reply, return and commit. Exercised by a session's second reply.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { isSessionWrite } from '../../ensemble/txn-view.ts';
import type { ClientPacket, ServerPacket } from '../../zookeeper/server/protocol.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOf, NoteOrigin } from '../fact.ts';
import { isCommitted } from '../ghost/applied-history.ts';
import { latestBroadcastBy } from '../ghost/broadcast-index.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { defineInvariant } from '../property.ts';

/** Requests on the connection of a real client. */
interface PendingRequests {
  session: string;
  /** Xids without a reply, in order of arrival. */
  waiting: number[];
  /** Maps each unanswered xid to the xid of a later request that was answered first. */
  readonly overtaken: Map<number, number>;
}

type Connections = Map<number, PendingRequests>;

type OrderViolation =
  | {
      readonly property: 'I-FIFO';
      readonly kind: 'replies';
      readonly operands: {
        readonly sid: number;
        readonly session: string;
        readonly xid: number;
        readonly last: number;
      };
    }
  | {
      readonly property: 'I-FIFO';
      readonly kind: 'effects';
      readonly operands: { readonly session: string; readonly zxid: Zxid; readonly xid: number; readonly last: number };
    }
  | {
      readonly property: 'I-FIFO';
      readonly kind: 'returns';
      readonly operands: {
        readonly client: string;
        readonly session: string;
        readonly xid: number;
        readonly last: number;
      };
    }
  /** `last` arrived after `xid` but was answered first. */
  | {
      readonly property: 'I-FIFO';
      readonly kind: 'answers';
      readonly operands: { readonly session: string; readonly xid: number; readonly last: number };
    };

export const clientOrderInvariant = defineInvariant({
  id: 'I-FIFO',
  statement: "a client's requests are executed and answered in the order it sent them",
  exercisedBy: 'a session receives its second reply',
  memory: {
    make: (): Connections => new Map(),
    copy: (connections) =>
      new Map(
        [...connections].map(([number, requested]) => [
          number,
          { ...requested, waiting: requested.waiting.slice(), overtaken: new Map(requested.overtaken) },
        ]),
      ),
    key: (connections) =>
      [...connections]
        .sort(([a], [b]) => a - b)
        .map(([number, { waiting, overtaken }]) => [number, waiting, [...overtaken.keys()]]),
  },
  types: ['replied', 'client-returned', 'committed', 'acted', 'outside-heard', 'outside-lost'],
  onNote: checkNote,
  sentence: describeOrderViolation,
});

function checkNote(
  check: CheckState,
  note: EventNote,
  { node }: NoteOrigin,
  connections: Connections,
): OrderViolation | null {
  const { ghost } = check;
  switch (note.type) {
    case 'client-returned':
      return checkReturn(ghost, node, note);
    case 'acted':
      if (note.action.type === 'tcp-packet') learnPacket(connections, note.action.connection, note.action.packet);
      else if (note.action.type === 'tcp-close') connections.delete(note.action.connection);
      return null;
    case 'outside-heard':
      return checkAnswer(check, connections, note.connection, note.packet);
    case 'outside-lost':
      connections.delete(note.connection);
      return null;
    default: {
      const server = ghost.servers[node];
      if (server === undefined) return null;
      if (note.type === 'replied') return checkReply(check, server, note);
      return note.type === 'committed' ? checkEffect(ghost, server, note.zxid) : null;
    }
  }
}

function learnPacket(connections: Connections, connection: number, packet: ClientPacket): void {
  if (packet.type === 'CONNECT') {
    connections.set(connection, { session: packet.session, waiting: [], overtaken: new Map() });
  }
  // Don't track SASL requests, because the server answers them immediately, out of order.
  else if (packet.type === 'OP' && packet.xid > 0 && packet.operation.op !== 'sasl') {
    connections.get(connection)?.waiting.push(packet.xid);
  }
}

function checkAnswer(
  { counts }: CheckState,
  connections: Connections,
  connection: number,
  packet: ServerPacket,
): OrderViolation | null {
  const requested = connections.get(connection);
  if (requested === undefined) return null;

  if (packet.type === 'CONNECTED') requested.session = packet.session;
  if (packet.type !== 'REPLY' || packet.xid <= 0) return null;

  const { xid } = packet;
  const { session, waiting, overtaken } = requested;
  const at = waiting.indexOf(xid);
  if (at !== -1) {
    counts['I-FIFO'] += 1;
    // A request may never get a reply, so skipping it isn't a violation. Only a later reply to it proves that the order
    // is wrong.
    for (const earlier of waiting.slice(0, at)) overtaken.set(earlier, xid);
    requested.waiting = waiting.slice(at + 1);
    return null;
  }

  const last = overtaken.get(xid);
  return last === undefined ? null : { property: 'I-FIFO', kind: 'answers', operands: { session, xid, last } };
}

function checkReply(
  { ghost, counts }: CheckState,
  { sid, node }: ServerGhost,
  { session, xid }: NoteOf<'replied'>,
): OrderViolation | null {
  const known = ghost.sessions.get(session);
  if (xid <= 0 || known === undefined || known.client === -1) return null;

  const last = known.replies[node] ?? 0;
  if (last > 0) counts['I-FIFO'] += 1;
  return xid > last ? null : { property: 'I-FIFO', kind: 'replies', operands: { sid, session, xid, last } };
}

function checkReturn(
  { clients }: GhostState,
  node: number,
  { xid, zxid, session }: NoteOf<'client-returned'>,
): OrderViolation | null {
  const client = clients[node];
  if (client === undefined || zxid === -1 || client.session !== session || xid > client.lastXid) return null;
  return { property: 'I-FIFO', kind: 'returns', operands: { client: client.name, session, xid, last: client.lastXid } };
}

function checkEffect(
  { book: broadcasts, sessions, committed }: GhostState,
  { node }: ServerGhost,
  zxid: number,
): OrderViolation | null {
  const txn = latestBroadcastBy(broadcasts, zxid, node)?.txn;
  // With acks in flight, a deposed leader may still commit a transaction that the new leader's history already
  // contains. The write already took effect as part of that history.
  if (txn === undefined || isCommitted(committed, txn)) return null;

  const { session, cxid: xid } = txn;
  const known = sessions.get(session);
  if (known === undefined || known.client === -1 || xid > known.lastCxid || !isSessionWrite(txn)) return null;
  return { property: 'I-FIFO', kind: 'effects', operands: { session, zxid, xid, last: known.lastCxid } };
}

function describeOrderViolation(f: OrderViolation, w: NameLookup): string {
  const { session, xid, last } = f.operands;
  switch (f.kind) {
    case 'replies':
      return `${w.server(f.operands.sid)} replied to request ${xid} from session ${w.session(session)} after request ${last}`;
    case 'answers':
      return `request ${xid} from session ${w.session(session)} was answered after request ${last}, which arrived later`;
    case 'effects':
      return `request ${xid} from session ${w.session(session)} took effect (as ${w.zxid(f.operands.zxid)}) after request ${last}`;
    case 'returns':
      return `${f.operands.client} received the reply to request ${xid} after the reply to request ${last}`;
    default:
      return unreachable(f);
  }
}
