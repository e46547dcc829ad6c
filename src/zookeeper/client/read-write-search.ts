/**
 * SendThread.pingRwServer (CLI-15): a client of a read-only server asks the other servers in turn, at growing
 * intervals, whether they accept writes. In Java the SendThread blocks for up to a second on each probe. Here each
 * probe has a thread of its own.
 */

import { own, peek } from '../../base/parts.ts';
import { threadId } from '../../base/step.ts';
import { type ClientPacket } from '../server/protocol.ts';
import type { ClientState } from './client-state.ts';
import { connectEffect, type ClientContext } from './context.ts';
import type { ClientInput, OwnItem } from './items.ts';
import { READ_WRITE_SEARCH, SEND_THREAD } from './thread-kinds.ts';

const SEARCH_INTERVAL_MAX_MS = 60_000;
const PATIENCE_US = 1_000_000;

const ASK: ClientPacket = { type: 'FOUR-LETTER-WORD', word: 'isro' };

/**
 * Returns the virtual time of the next probe for a read-write server; Infinity unless the client is connected to a
 * read-only one.
 */
export function nextRwPingAt({ readOnly, searchedAt, searchIntervalMs }: Readonly<ClientState>): number {
  return readOnly ? searchedAt + searchIntervalMs * 1000 : Infinity;
}

/** Asks the next server in the list whether it accepts writes. */
export function pingNextRwServer(ctx: ClientContext): void {
  const client = own(ctx.parts, ctx.refs.client);
  const { hosts } = client;
  hosts.current = (hosts.current + 1) % hosts.servers.length;
  client.searchedAt = ctx.now;
  client.searchIntervalMs = Math.min(2 * client.searchIntervalMs, SEARCH_INTERVAL_MAX_MS);
  client.searches += 1;
  const item: OwnItem = { type: 'dial', server: hosts.servers[hosts.current] ?? -1 };
  ctx.effects.push({ type: 'start', thread: threadId(READ_WRITE_SEARCH, client.searches, hosts.current), item });
}

export function stepReadWriteSearch(ctx: ClientContext, input: ClientInput): void {
  const deadline = ctx.now + PATIENCE_US;
  switch (input.type) {
    case 'dial':
      if (!ctx.canResolve(input.server, false)) {
        ctx.thread.ending = true;
        return;
      }
      ctx.effects.push(connectEffect(ctx.config, input.server));
      ctx.thread.blockedOn = { on: 'connect', deadline };
      return;
    case 'connected':
      ctx.effects.push({ type: 'send', link: input.link, packet: ASK });
      ctx.thread.blockedOn = { on: 'read', link: input.link, deadline };
      return;
    case 'packet': {
      ctx.thread.ending = true;
      ctx.effects.push({ type: 'close', link: input.link });
      if (!('text' in input.packet) || input.packet.text !== 'rw') return;

      const server = peek(ctx.parts, ctx.refs.client).hosts.servers[ctx.thread.key] ?? -1;
      const item: OwnItem = { type: 'found-read-write', server };
      ctx.effects.push({ type: 'enqueue', to: threadId(SEND_THREAD, 0), item });
      return;
    }
    default:
      ctx.thread.ending = true;
  }
}
