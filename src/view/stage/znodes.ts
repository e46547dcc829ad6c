/** Shared descriptions of znodes. */

import type { AclEntry } from '../../zookeeper/server/protocol.ts';
import { ephemeralTypeOf, ttlOf } from '../../zookeeper/server/tree/ephemeral-type.ts';

/**
 * Returns `container` for a znode that is deleted after its last child. For a TTL znode, returns the milliseconds that
 * it survives its last change. Otherwise returns null.
 */
export function znodeLifetime(owner: string): 'container' | number | null {
  const type = ephemeralTypeOf(owner);
  if (type === 'CONTAINER') return 'container';
  return type === 'TTL' ? ttlOf(owner) : null;
}

/** Removes the password hash from a digest ACL entry. */
export function redactPasswordHash(entry: AclEntry): AclEntry {
  return entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*$/, '') } : entry;
}
