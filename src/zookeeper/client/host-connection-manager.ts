/** HostConnectionManager: selects the next server to connect to (CLI-05). */

import { assert } from '../../base/assert.ts';
import type { ClientState } from './client-state.ts';
import type { ClientContext } from './context.ts';

/** Pause in milliseconds before the last connected host is tried again. By then the whole list has failed. */
const SPIN_DELAY_MS = 1000;

/** Returns the servers in the order for this handle. Collections.shuffle determines it once per handle. */
export function orderServers(ctx: ClientContext): readonly number[] {
  const { servers, shufflesServers } = ctx.config;
  assert(servers.length > 0, 'a client knows at least one server');
  if (!shufflesServers) return servers;

  const order = servers.slice();
  for (let i = order.length - 1; i > 0; i--) {
    const j = ctx.draw('client-shuffle', i + 1);
    const swapped = order[i] ?? -1;
    order[i] = order[j] ?? -1;
    order[j] = swapped;
  }

  return order;
}

/** Selects the next server and the time to connect to it. Combines next() with the pause in startConnect. */
export function chooseNextServer(ctx: ClientContext, client: ClientState): void {
  const { hosts } = client;
  hosts.current = (hosts.current + 1) % hosts.servers.length;
  let delayMs = hosts.current === hosts.last ? SPIN_DELAY_MS : 0;
  if (hosts.last === -1) hosts.last = 0;
  const { connectDelayMs } = ctx.config;
  if (client.hasConnected && connectDelayMs > 0) delayMs += ctx.draw('client-connect-delay', connectDelayMs);
  client.server = hosts.servers[hosts.current] ?? -1;
  client.dialAt = ctx.now + delayMs * 1000;
}

/** Selects a given server to connect to immediately. If it is in the list, later attempts continue from there. */
export function chooseServer(ctx: ClientContext, client: ClientState, server: number): void {
  const index = client.hosts.servers.indexOf(server);
  if (index !== -1) client.hosts.current = index;
  client.server = server;
  client.dialAt = ctx.now;
}

export function onHostConnected(client: ClientState): void {
  client.hosts.last = client.hosts.current;
}
