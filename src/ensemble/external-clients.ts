/**
 * Program of the node `outside`, which stands for all real clients. Each of their connections is a thread that connects
 * to a server and reads its packets. Faults therefore affect real clients as well: a killed process closes their
 * connections, while a power loss or a partition is silent.
 *
 * Input from real clients arrives as the actions of tcp-action.ts. The gateway observes the input of these threads and
 * forwards it to the clients.
 */

import { allocate, own, peek, type Parts, type Ref } from '../base/parts.ts';
import type { Context, HostInput, LinkId, ThreadControl } from '../base/step.ts';
import type { Program } from '../kernel/world.ts';
import { countReceivedEvent } from '../zookeeper/client/received-events.ts';
import { CLIENT_PORT, NO_SESSION, PING_XID, type Operation, type ServerPacket } from '../zookeeper/server/protocol.ts';
import {
  makeExternalClientsState,
  EXTERNAL_CLIENTS_STATE,
  setExternalClientSession,
  type ExternalClientsState,
} from './external-clients-state.ts';
import type { EnsembleFact } from './note.ts';
import { serviceTimesOf } from './service-times.ts';
import type { TcpItem } from './tcp-action.ts';
import { threadNameOf } from './thread-names.ts';

/** Name of the real clients' node in partitions and cuts. */
export const EXTERNAL_CLIENTS_NODE_NAME = 'outside';

interface OutsideContext extends Context {
  readonly refs: { readonly outside: Ref<ExternalClientsState> };
}

export const externalClientsProgram: Program = {
  allot: (parts: Parts) => ({ outside: allocate(parts, EXTERNAL_CLIENTS_STATE, makeExternalClientsState()) }),
  context: (base, refs) => Object.assign(base, { refs }),
  boot: (ctx) => own(ctx.parts, (ctx as OutsideContext).refs.outside).connections.clear(),
  step: (ctx, input) => stepConnection(ctx as OutsideContext, input as TcpItem | HostInput),
  threadName: threadNameOf,
  serviceTimes: serviceTimesOf,
};

/** ID of the connection that the thread handles. */
export function connectionIdOf({ incarnation, key }: Pick<ThreadControl, 'incarnation' | 'key'>): number {
  return incarnation * 0x100000 + key;
}

function stepConnection(ctx: OutsideContext, input: TcpItem | HostInput): void {
  switch (input.type) {
    case 'dial':
      ctx.effects.push({
        type: 'connect',
        to: input.server,
        port: CLIENT_PORT,
        address: input.address,
        origin: input.origin,
      });
      ctx.thread.blockedOn = { on: 'connect', deadline: null };
      return;
    case 'connected':
      return onConnected(ctx, input.link);
    case 'packet':
      recordServerPacket(ctx, input.packet as ServerPacket);
      return receive(ctx, input.link);
    case 'take': {
      const link = peek(ctx.parts, ctx.refs.outside).connections.get(connectionIdOf(ctx.thread))?.link ?? -1;
      return link === -1 ? endConnectionThread(ctx) : receive(ctx, link);
    }
    case 'closed':
      if (input.how !== 'local') {
        ctx.effects.push({ type: 'close', link: input.link });
        noteConnectionLost(ctx, input.how);
      }
      return endConnectionThread(ctx);
    case 'refused':
      noteConnectionLost(ctx, 'refused');
      return endConnectionThread(ctx);
    default:
      endConnectionThread(ctx); // interrupted: the client has left
  }
}

function onConnected(ctx: OutsideContext, link: LinkId): void {
  const { connections } = own(ctx.parts, ctx.refs.outside);
  const connection = connectionIdOf(ctx.thread);
  const { unsent = [], pending = new Map<number, Operation>() } = connections.get(connection) ?? {};
  for (const packet of unsent) ctx.effects.push({ type: 'send', link, packet });
  connections.set(connection, { link, held: false, unsent: [], access: null, pending });
  receive(ctx, link);
}

/**
 * Records the client's session, its answered requests, and its watch events. Adds a note for every packet except
 * replies to pings.
 */
function recordServerPacket(ctx: OutsideContext, packet: ServerPacket): void {
  const connection = connectionIdOf(ctx.thread);
  if (packet.type === 'REPLY' && packet.xid === PING_XID) return;

  const state = own(ctx.parts, ctx.refs.outside);
  const known = state.connections.get(connection);
  if (packet.type === 'CONNECTED') {
    setExternalClientSession(state, connection, packet.session === NO_SESSION ? '' : packet.session);
    if (known !== undefined && packet.session !== NO_SESSION) {
      state.connections.set(connection, { ...known, access: packet.readOnly === true ? 'read-only' : 'read-write' });
    }
  } else if (packet.type === 'REPLY') known?.pending.delete(packet.xid);
  else if (packet.type === 'EVENT') {
    const { app = '', session = '' } = state.callers.get(connection) ?? {};
    const received = state.received.get(app || session) ?? new Map<string, number>();
    state.received.set(app || session, received);
    countReceivedEvent(received, packet.event, packet.path);
  }

  addNote(ctx, { type: 'outside-heard', connection, packet });
}

function noteConnectionLost(ctx: OutsideContext, how: 'refused' | 'eof' | 'reset'): void {
  addNote(ctx, { type: 'outside-lost', connection: connectionIdOf(ctx.thread), how });
}

function addNote(ctx: OutsideContext, note: EnsembleFact): void {
  ctx.note(note);
}

/** Waits for the next packet, unless the client has stopped reading. */
function receive(ctx: OutsideContext, link: LinkId): void {
  const connection = peek(ctx.parts, ctx.refs.outside).connections.get(connectionIdOf(ctx.thread));
  if (connection === undefined) return endConnectionThread(ctx);
  ctx.thread.blockedOn = connection.held ? null : { on: 'read', link, deadline: null };
}

function endConnectionThread(ctx: OutsideContext): void {
  own(ctx.parts, ctx.refs.outside).connections.delete(connectionIdOf(ctx.thread));
  ctx.thread.ending = true;
}
