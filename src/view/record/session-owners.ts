/** Finds the client that owns a session, so that texts can name the client instead of the session's number. */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { realClients } from '../../ensemble/real-clients.ts';
import { sessionHex } from '../../zookeeper/server/session-id.ts';

/** The client that owns a session. For a real client, `name` is its address and `node` is its index in view models. */
export interface OwningClient {
  readonly name: string;
  readonly node: number;
}

export function findOwningClient(ensemble: Ensemble, session: string): OwningClient | null {
  const { clients, world } = ensemble;
  const simulated = clients.find(({ client }) => peek(world.parts, client).session === session);
  if (simulated !== undefined) return simulated;

  const real = realClients(ensemble).find((each) => each.session === session);
  return real === undefined ? null : { name: real.address, node: real.place };
}

/** Returns names for servers' sentences, which refer to a session by its client. */
export function namesWithSessionOwners(ensemble: Ensemble): NameLookup {
  return { ...makeNameLookup(ensemble), owner: (id) => findOwningClient(ensemble, id)?.name ?? null };
}

/** Returns the name of the client that has the session now, else the session's number. */
export function sessionOwnerName(ensemble: Ensemble, session: string): string {
  return findOwningClient(ensemble, session)?.name ?? sessionHex(session);
}

/**
 * Returns the name of the client that opened the session, even if it has another by now. `owners` has each session's
 * node.
 */
export function recordedOwnerName(ensemble: Ensemble, owners: ReadonlyMap<string, number>, session: string): string {
  const owner = owners.get(session);
  return ensemble.clients.find(({ node }) => node === owner)?.name ?? sessionOwnerName(ensemble, session);
}
