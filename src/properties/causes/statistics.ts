/** Compares what an idle server reports to operators in `srvr` and `cons` with what happened in the run. */

import { peek } from '../../base/parts.ts';
import { epochOf } from '../../base/zxid.ts';
import { serverRefsAt } from '../../ensemble/memory.ts';
import type { World } from '../../kernel/world.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { GhostState } from '../ghost/ghost.ts';

/** Names the first figure that's wrong, or returns null. */
export function findWrongStatistic(
  { servers, sessions, committed }: GhostState,
  world: World,
  node: number,
): string | null {
  const refs = serverRefsAt(world, node);
  const stats = peek(world.parts, refs.stats);
  const last = itemAt(committed, committed.length - 1);
  const ledEpoch = servers[node]?.state === 'LEADING' ? servers[node].ledEpoch : -1;
  const hasProposed = last !== undefined && ledEpoch > 0 && epochOf(last.zxid) === ledEpoch;
  if (hasProposed && stats.proposal.last !== last.bytes) return 'size of the last proposal';

  for (const [slot, connection] of peek(world.parts, refs.connections).slots.entries()) {
    const counted = stats.connections[slot] ?? null;
    if ((connection === null) !== (counted === null)) return 'connections';

    const lastXid = connection?.stage === 'established' ? (sessions.get(connection.session)?.replies[node] ?? 0) : 0;
    if (counted === null || lastXid === 0) continue;
    if (counted.lastCxid < lastXid) return 'last request of a connection';

    if (Math.min(counted.packetsReceived, counted.packetsSent, stats.packetsReceived, stats.packetsSent) < 2) {
      return 'number of packets';
    }

    if (stats.clientResponse.last <= 0) return 'size of the last response';
  }

  return null;
}
