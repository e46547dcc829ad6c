/** The sessions that watch a znode at one server. */

import { peek } from '../../base/parts.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';

export function watchingSessions(ensemble: Ensemble, { refs }: ServerHandle, path: string): string[] {
  const { parts } = ensemble.world;
  const { data, child } = peek(parts, refs.watches);
  const ids = [...(data.byPath.get(path) ?? []), ...(child.byPath.get(path) ?? [])];
  if (ids.length === 0) return [];
  return peek(parts, refs.connections).slots.flatMap((connection) =>
    connection !== null && ids.includes(connection.id) ? [connection.session] : [],
  );
}
