/**
 * Whether a server in an election can learn who leads, and how long that may take while other servers still have
 * faults.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import { openLinks } from '../../kernel/network-faults.ts';
import type { LinkPart } from '../../kernel/network-state.ts';
import { ELECTION_PORT } from '../../zookeeper/zab/packet.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { areVotesBackedOff, hasUsualQuality, isFlowing, isQuorumFor, isSoon, isUnhindered } from './hindrances.ts';

/** Whether nothing holds up the server or its votes to and from `working`, which are a leader and its learners. */
export function canAskWorkingServers(
  ghost: GhostState,
  ensemble: Ensemble,
  server: ServerGhost,
  working: readonly ServerGhost[],
): boolean {
  const { world } = ensemble;
  const { rules, unresolved } = peek(world.parts, world.network);
  if (rules.length > 0 || unresolved.length > 0 || !isUnhindered(ensemble, server.node)) return false;
  if ([server, ...working].some(({ editedVoters }) => editedVoters !== null)) return false;

  const isClear = (from: number, to: number): boolean =>
    !isBlocked(world, from, to) && hasUsualQuality(world, from, to);
  if (!working.every(({ node }) => isClear(node, server.node) && isClear(server.node, node))) return false;

  const hasHeldVotes = openLinks(world).some(
    ({ port, ends, isCut, flows }) =>
      port === ELECTION_PORT &&
      ends.some(({ node }) => node === server.node) &&
      working.some((peer) => ends.some(({ node }) => node === peer.node)) &&
      (isCut || flows.some(({ queue }) => queue.items.some(({ at }, i) => i >= queue.head && !isSoon(ensemble, at)))),
  );

  const voters = working.filter(({ state }) => state !== 'OBSERVING');
  return !hasHeldVotes && !areVotesBackedOff(ensemble) && isQuorumFor(ghost, ensemble, server, voters);
}

/**
 * Returns how long these servers may take to connect to each other. A Listener waits syncLimit ticks for each silent
 * connection in turn (CNX-15, CNX-17), and an earlier attempt to connect may have to time out first.
 */
export function maxConnectingUs(ensemble: Ensemble, servers: readonly ServerGhost[]): number {
  const { world } = ensemble;
  const silent = openLinks(world).filter(
    (link) =>
      link.port === ELECTION_PORT &&
      servers.some(({ node }) => node === link.ends[1].node) &&
      mayBeSilent(ensemble, link),
  );
  const limitsMs = servers.map(({ node }) => {
    const { tickTimeMs, syncLimit, cnxTimeoutMs, minNotificationIntervalMs } = specOfServer(world, node).zoo;
    return Math.max(1, silent.length) * syncLimit * tickTimeMs + cnxTimeoutMs + minNotificationIntervalMs;
  });
  return 1000 * Math.max(...limitsMs);
}

/** Whether the accepting side may wait in vain for both data and the end of the connection. */
function mayBeSilent(ensemble: Ensemble, link: Readonly<LinkPart>): boolean {
  const { state, ends, flows } = link;
  if (state !== 'open' || ends[1].state !== 'open' || isSoon(ensemble, flows[0].end?.at ?? Infinity)) return false;
  return !isFlowing(ensemble, link) || !isUnhindered(ensemble, ends[0].node);
}
