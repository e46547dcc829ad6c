/**
 * NIOServerCnxnFactory and ServerCnxn: the open client connections of a server, their sessions, and their outgoing
 * packets.
 */

import { assert } from '../../base/assert.ts';
import { own, peek } from '../../base/parts.ts';
import { threadId, type Item, type LinkId, type ThreadControl, type ThreadId } from '../../base/step.ts';
import type { Table } from '../../base/table.ts';
import { STANDALONE_INCARNATION } from '../zab/peer-state.ts';
import { responseBytesOf } from './admin/response-size.ts';
import { beginConnectionStats, countResponse, endConnectionStats } from './admin/server-stats.ts';
import type { ServerContext } from './context.ts';
import { NO_SESSION, type ServerPacket } from './protocol.ts';
import { CLIENT_READER, CLIENT_WRITER } from './thread-kinds.ts';
import { STOP, type Connection, type ConnectionId } from './thread-state.ts';
import { removeConnectionWatches } from './watch-operations.ts';

/** Maximum number of connections. A connection id is generation * slotLimit + slot. */
const slotLimit = 0x100000;

/** ServerCnxnFactory.closeConn: closes the connection once the writer has sent all packets before this item. */
export interface CloseConnItem extends Item {
  readonly type: 'close-conn';
}
export const CLOSE_CONN: CloseConnItem = { type: 'close-conn' };

/** Index of a connection in the lists of connections. */
export function slotOf(id: ConnectionId): number {
  return id % slotLimit;
}

export function readerOf(id: ConnectionId): ThreadId {
  return threadId(CLIENT_READER, Math.floor(id / slotLimit), id % slotLimit);
}

export function writerOf(id: ConnectionId): ThreadId {
  return threadId(CLIENT_WRITER, Math.floor(id / slotLimit), id % slotLimit);
}

/** Id of the connection that a reader or writer thread belongs to. */
export function connectionOfThread(thread: ThreadControl): ConnectionId {
  return thread.incarnation * slotLimit + thread.key;
}

/** Returns the setting that one more connection would exceed, or null (SESS-35). */
export function reachedConnectionLimit(ctx: ServerContext, host: string): 'maxCnxns' | 'maxClientCnxns' | null {
  const { maxClientCnxns, maxCnxns } = ctx.config;
  const { slots, freeSlots, perHost } = peek(ctx.parts, ctx.refs.connections);
  if (maxCnxns > 0 && slots.length - freeSlots.length >= maxCnxns) return 'maxCnxns';
  return maxClientCnxns > 0 && (perHost.get(host) ?? 0) >= maxClientCnxns ? 'maxClientCnxns' : null;
}

/** Registers a new connection. Its only identity is its IP address at first (ACL-08). */
export function openConnection(
  ctx: ServerContext,
  link: LinkId,
  address: string,
  host = hostOf(address),
): ConnectionId {
  const state = own(ctx.parts, ctx.refs.connections);
  const slot = state.freeSlots.pop() ?? state.slots.length;
  assert(slot < slotLimit, 'too many connections');
  const generation = (state.generations[slot] ?? -1) + 1;
  state.generations[slot] = generation;
  const id = generation * slotLimit + slot;
  state.perHost.set(host, (state.perHost.get(host) ?? 0) + 1);
  const authInfo = [{ scheme: 'ip', id: hostOf(address) }];
  state.slots[slot] = {
    id,
    link,
    address,
    host,
    // ZooKeeperServerMain has one server object, and hands it to the connection factory before it loads the database.
    role: ctx.config.standalone ? STANDALONE_INCARNATION : state.published,
    stage: 'new',
    session: NO_SESSION,
    timeoutMs: 0,
    knowsReadOnly: true,
    authInfo,
    outstandingCount: 0,
    throttled: false,
  };

  beginConnectionStats(ctx.parts, ctx.refs.stats, slot, Math.floor(ctx.now / 1000));
  return id;
}

/** Host part of a connection's address. An IPv6 host itself contains colons. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':'));
}

/** Returns null if the connection is closed. */
export function connectionAt(ctx: ServerContext, id: ConnectionId): Readonly<Connection> | null {
  if (id < 0) return null;
  const connection = peek(ctx.parts, ctx.refs.connections).slots[slotOf(id)];
  return connection?.id === id ? connection : null;
}

/** Returns the connection for writing. It must still be open. */
export function ownConnection(ctx: ServerContext, id: ConnectionId): Connection {
  const connection = own(ctx.parts, ctx.refs.connections).slots[slotOf(id)];
  assert(connection?.id === id, () => `connection ${id} is closed`);
  return connection;
}

/** Connection that is attached to the session on this server; null if none. */
export function connectionOfSession(ctx: ServerContext, session: string): Readonly<Connection> | null {
  const id = peek(ctx.parts, ctx.refs.connections).bySession.get(session);
  return id === undefined ? null : connectionAt(ctx, id);
}

/** ServerCnxn.setSessionId: attaches the connection to the session. Closing the session then closes the connection. */
export function setSessionId(ctx: ServerContext, id: ConnectionId, session: string): void {
  ownConnection(ctx, id).session = session;
  own(ctx.parts, ctx.refs.connections).bySession.set(session, id);
}

/** Whether the server object that accepted this connection is still the published one (LIVE-21). */
export function isServed(ctx: ServerContext, connection: Readonly<Connection>): boolean {
  return connection.role !== -1 && connection.role === peek(ctx.parts, ctx.refs.connections).published;
}

/** Queues a packet behind the connection's other outgoing packets. */
export function sendTo(ctx: ServerContext, id: ConnectionId, packet: ServerPacket): void {
  if (packet.type === 'REPLY' || packet.type === 'EVENT') {
    countResponse(ctx.parts, ctx.refs.stats, packet.type, responseBytesOf(packet));
  }
  ctx.effects.push({ type: 'enqueue', to: writerOf(id), item: packet });
}

/** ServerCnxn.sendCloseSession: closes the connection after all queued packets have been sent. */
export function closeAfterSending(ctx: ServerContext, id: ConnectionId): void {
  ctx.effects.push({ type: 'enqueue', to: writerOf(id), item: CLOSE_CONN });
}

/**
 * ServerCnxn.close: closes the connection immediately. Queued packets are lost, but the session continues (LIVE-23).
 * The reader may be waiting for a packet or for an item in its mailbox. Closing the link ends the first wait, and the
 * `stop` item the second.
 */
export function closeConnection(ctx: ServerContext, id: ConnectionId, why: string): void {
  const connection = connectionAt(ctx, id);
  if (connection === null) return;

  const { link, session, host } = connection;
  const state = own(ctx.parts, ctx.refs.connections);
  state.slots[slotOf(id)] = null;
  addDescending(state.freeSlots, slotOf(id));
  countClosed(state.perHost, host);
  endConnectionStats(ctx.parts, ctx.refs.stats, slotOf(id));
  if (state.bySession.get(session) === id) state.bySession.delete(session);
  removeConnectionWatches(ctx, id);
  if (ctx.traced) ctx.note({ type: 'connection-closed', session, link, why });
  ctx.effects.push({ type: 'close', link });
  ctx.effects.push({
    type: 'atomic',
    effects: [
      { type: 'enqueue', to: readerOf(id), item: STOP },
      { type: 'enqueue', to: writerOf(id), item: STOP },
    ],
  });
}

/** Inserts a slot by binary search; a linear search would be too slow with thousands of connections. */
function addDescending(slots: number[], slot: number): void {
  let low = 0;
  let high = slots.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((slots[middle] ?? 0) > slot) low = middle + 1;
    else high = middle;
  }
  slots.splice(low, 0, slot);
}

function countClosed(perHost: Table<number>, host: string): void {
  const left = (perHost.get(host) ?? 1) - 1;
  if (left === 0) perHost.delete(host);
  else perHost.set(host, left);
}
