/** Finds the memory of a server or client by its node, for code that has the world but not the ensemble. */

import type { Ref } from '../base/parts.ts';
import { nodeOf } from '../kernel/node-index.ts';
import type { World } from '../kernel/world.ts';
import type { ClientState } from '../zookeeper/client/client-state.ts';
import type { ServerRefs } from '../zookeeper/server/server-state.ts';

export function clientRefAt(world: World, node: number): Ref<ClientState> {
  return (nodeOf(world, node).memory as { readonly client: Ref<ClientState> }).client;
}

/** Whether the node runs a simulated client. False for servers and for the node of the real clients. */
export function isSimulatedClient(world: World, node: number): boolean {
  return 'client' in (nodeOf(world, node).memory as object);
}

export function serverRefsAt(world: World, node: number): ServerRefs {
  return nodeOf(world, node).memory as ServerRefs;
}
