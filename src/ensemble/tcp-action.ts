/** Actions of real clients: connections, packets and closes. A gateway's input log consists of them. */

import type { ActionResult } from '../base/action-result.ts';
import { unreachable } from '../base/assert.ts';
import { own, peek } from '../base/parts.ts';
import { threadId, type Item, type LinkId, type ThreadId } from '../base/step.ts';
import { breakLink, closeLink } from '../kernel/link-close.ts';
import { linkOf } from '../kernel/link-index.ts';
import { send } from '../kernel/link.ts';
import { setLinkCut } from '../kernel/network-faults.ts';
import { nodeOf, threadRef } from '../kernel/node-index.ts';
import { interruptThread, postItem, startThread } from '../kernel/thread.ts';
import type { World } from '../kernel/world.ts';
import { NO_SESSION, type ClientPacket } from '../zookeeper/server/protocol.ts';
import {
  addExternalClient,
  isExternalClientCutOff,
  findExternalConnection,
  externalClientsRefAt,
  resumeExternalClientSession,
  type ExternalConnection,
} from './external-clients-state.ts';

/**
 * Thread kind for the node that represents real clients. Each thread handles one connection, whose ID is encoded in the
 * thread's incarnation and key.
 */
export const EXTERNAL_CONNECTION_THREAD = 96;
export const EXTERNAL_THREAD_NAMES: readonly string[] = ['TcpConnection'];

/** `node` is the node of the real clients. `connection` is a number that is never reused. */
export type TcpAction =
  | {
      readonly type: 'tcp-open';
      readonly node: number;
      readonly connection: number;
      readonly server: number;
      readonly address: string;
      readonly app?: string;
    }
  | { readonly type: 'tcp-packet'; readonly node: number; readonly connection: number; readonly packet: ClientPacket }
  /** The client has stopped reading. Packets stay on the connection until `tcp-take`. */
  | { readonly type: 'tcp-hold'; readonly node: number; readonly connection: number }
  | { readonly type: 'tcp-take'; readonly node: number; readonly connection: number }
  | { readonly type: 'tcp-close'; readonly node: number; readonly connection: number; readonly how: 'eof' | 'reset' };

/** Item that an action puts into the mailbox of the connection's thread. */
export type TcpItem =
  | { readonly type: 'dial'; readonly server: number; readonly address: string; readonly origin: number }
  | { readonly type: 'take' };

const KEYS_PER_INCARNATION = 0x100000;

export function connectionThread(connection: number): ThreadId {
  return threadId(
    EXTERNAL_CONNECTION_THREAD,
    Math.floor(connection / KEYS_PER_INCARNATION),
    connection % KEYS_PER_INCARNATION,
  );
}

export function applyTcpAction(world: World, action: TcpAction): ActionResult {
  const { node, connection } = action;
  if (peek(world.parts, nodeOf(world, node).part).power !== 'up') return 'not-running';
  if (action.type === 'tcp-open') return open(world, action);

  const known = findExternalConnection(world, node, connection);
  if (known === null) return 'no-connection';

  switch (action.type) {
    case 'tcp-packet':
      recordResumedSession(world, node, connection, action.packet);
      recordRequest(world, node, connection, action.packet);
      if (isTurnedAway(world, node, known.link, action.packet)) return 'done';
      if (known.link !== -1) return sendPacket(world, node, known.link, action.packet);
      changeConnection(world, node, connection, { unsent: [...known.unsent, action.packet] });
      return 'done';
    case 'tcp-hold':
      changeConnection(world, node, connection, { held: true });
      return 'done';
    case 'tcp-take':
      changeConnection(world, node, connection, { held: false });
      postItem(world, node, connectionThread(connection), { type: 'take' });
      return 'done';
    case 'tcp-close':
      return close(world, action, known.link);
    default:
      return unreachable(action);
  }
}

function changeConnection(world: World, node: number, connection: number, change: Partial<ExternalConnection>): void {
  const { connections } = own(world.parts, externalClientsRefAt(world, node));
  const known = connections.get(connection);
  if (known !== undefined) connections.set(connection, { ...known, ...change });
}

function recordRequest(world: World, node: number, connection: number, packet: ClientPacket): void {
  if (packet.type !== 'OP' || packet.operation.op === 'ping') return;
  own(world.parts, externalClientsRefAt(world, node))
    .connections.get(connection)
    ?.pending.set(packet.xid, packet.operation);
}

/** Resets the connection if it resumes a session that has to move to another server. */
function isTurnedAway(world: World, node: number, link: LinkId, packet: ClientPacket): boolean {
  if (packet.type !== 'CONNECT') return false;
  const { moves } = own(world.parts, externalClientsRefAt(world, node));
  const move = moves.get(packet.session);
  moves.delete(packet.session);
  if (move === undefined || move.refusals === 0 || (linkOf(world, link)?.ends[1].node ?? move.server) === move.server) {
    return false;
  }

  moves.set(packet.session, { ...move, refusals: move.refusals - 1 });
  breakLink(world, link, { keep: [0, 0], noticeUs: [0, 0] });
  return true;
}

function open(
  world: World,
  { node, connection, server, address, app = '' }: Extract<TcpAction, { type: 'tcp-open' }>,
): ActionResult {
  const state = own(world.parts, externalClientsRefAt(world, node));
  state.connections.set(connection, { link: -1, held: false, unsent: [], access: null, pending: new Map() });
  addExternalClient(state, connection, address, app);
  const item: TcpItem & Item = { type: 'dial', server, address, origin: state.apps.get(app)?.endpoint ?? node };
  startThread(world, node, connectionThread(connection), item);
  return 'done';
}

/**
 * Records the session that a client resumes. If that session or the client's application is cut off, the new connection
 * is cut off too.
 */
function recordResumedSession(world: World, node: number, connection: number, packet: ClientPacket): void {
  if (packet.type !== 'CONNECT' && packet.type !== 'FOUR-LETTER-WORD') return;
  const outside = own(world.parts, externalClientsRefAt(world, node));
  if (packet.type === 'CONNECT' && packet.session !== NO_SESSION) {
    resumeExternalClientSession(outside, connection, packet.session);
  }

  const caller = outside.callers.get(connection);
  if (caller !== undefined && isExternalClientCutOff(outside, caller)) {
    setLinkCut(world, linkOfConnection(world, node, connection), true);
  }
}

/** Link of a connection, even while it is being established; -1 for none. */
export function linkOfConnection(world: World, node: number, connection: number): LinkId {
  const known = findExternalConnection(world, node, connection);
  if (known === null || known.link !== -1) return known?.link ?? -1;
  const ref = threadRef(world, node, connectionThread(connection));
  return ref === null ? -1 : peek(world.parts, ref).connecting;
}

/** Sends the packet within the action's own event. The caller must make sure that the connection has room. */
function sendPacket(world: World, node: number, link: LinkId, packet: ClientPacket): ActionResult {
  const how = send(world, node, link, packet);
  if (how === 'sent') world.record.effect = { type: 'send', link, packet };
  return how === 'sent' ? 'done' : 'no-connection';
}

/** Closes the connection. A reset discards packets that the client has not read; packets that it sent still arrive. */
function close(
  world: World,
  { node, connection, how }: Extract<TcpAction, { type: 'tcp-close' }>,
  link: LinkId,
): ActionResult {
  own(world.parts, externalClientsRefAt(world, node)).connections.delete(connection);
  interruptThread(world, node, connectionThread(connection));
  if (link === -1) return 'done';

  const side = linkOf(world, link);
  if (how === 'reset' && side !== null) breakLink(world, link, { keep: [Infinity, 0], noticeUs: [0, 0] });
  closeLink(world, node, link);
  world.record.effect = { type: 'close', link };
  return 'done';
}
