/**
 * What holds up a process or a connection right now. It reads the simulated machines and links, and knows nothing of
 * earlier faults.
 */

import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { isSameQuality, qualityOf, usualQuality } from '../../kernel/link-path.ts';
import { isLinkIntact, openLinks } from '../../kernel/network-faults.ts';
import type { LinkPart } from '../../kernel/network-state.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { remainingSilenceUs } from '../../kernel/tcp/backoff.ts';
import type { World } from '../../kernel/world.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { ELECTION_PORT, QUORUM_PORT } from '../../zookeeper/zab/packet.ts';
import { currentConfig } from '../../zookeeper/zab/quorum-config.ts';
import type { ClientGhost, GhostState, ServerGhost } from '../ghost/ghost.ts';
import { awaitsPendingVoters } from '../ghost/unbacked-configs.ts';
import { maxMessageAndFsyncUs } from './recent-faults.ts';

/** Returns the leader and the learners that it can work with, or null if they aren't a quorum of its configurations. */
export function findWorkingServers(
  ghost: GhostState,
  ensemble: Ensemble,
  leader: ServerGhost,
): readonly ServerGhost[] | null {
  if (!isUnhindered(ensemble, leader.node)) return null;
  const links = openLinks(ensemble.world).filter(
    (link) => link.port === QUORUM_PORT && link.ends[1].node === leader.node && isFlowing(ensemble, link),
  );
  const learners = runningServers(ghost).filter(
    ({ node, zabState, ackedEpoch }) =>
      zabState === 'BROADCAST' &&
      ackedEpoch === leader.ledEpoch &&
      links.some(({ ends }) => ends[0].node === node) &&
      isUnhindered(ensemble, node),
  );

  const working = [leader, ...learners];
  const voters = working.filter(({ state }) => state !== 'OBSERVING');
  return isQuorumFor(ghost, ensemble, leader, voters) ? working : null;
}

/**
 * Whether the oldest proposal needs the ack of a follower that's held up. One that was made during a reconfiguration
 * needs the old voters even after that has committed (RCFG-15). Once the leader has dropped the follower, there's
 * nothing left to wait for.
 */
export function awaitsHinderedOldVoter(
  ensemble: Ensemble,
  leader: ServerGhost,
  working: readonly ServerGhost[],
): boolean {
  const { parts, refs } = serverContextOf(ensemble, leader.node);
  const { outstandingProposals, handlers, forwardingFollowers } = peek(parts, refs.leader);
  const [oldest] = outstandingProposals;
  if (oldest === undefined || oldest.joint === null) return false;

  const { old } = oldest.joint;
  const isEnough = (sids: readonly number[]): boolean =>
    formsQuorum(old, [...new Set([leader.sid, ...oldest.acks, ...sids])]);
  const followers = handlers
    .filter(({ key }) => forwardingFollowers.includes(key))
    .map(({ ref }) => peek(parts, ref).sid);
  const unhindered = followers.filter((sid) => working.some((server) => server.sid === sid));
  return isEnough(followers) && !isEnough(unhindered);
}

/**
 * Returns the running servers if nothing holds up any of them or the network, and they're a quorum of every
 * configuration that one of them knows. Otherwise null. A single server that's hindered can upset an election, for
 * example by winning it.
 */
export function findUnhinderedServers(ghost: GhostState, ensemble: Ensemble): readonly ServerGhost[] | null {
  const running = runningServers(ghost);
  if (running.length === 0 || ghost.faults.network > ensemble.world.now) return null;
  if (areVotesBackedOff(ensemble)) return null;

  const isReady = (server: ServerGhost): boolean =>
    server.editedVoters === null &&
    isUnhindered(ensemble, server.node) &&
    isQuorumFor(ghost, ensemble, server, running);

  return running.every(isReady) ? running : null;
}

/**
 * Returns how long TCP's backoff still holds up votes. Only election connections have no timeout that would end the
 * wait.
 */
export function voteBackoffUs({ world }: Ensemble): number {
  return remainingSilenceUs(world, ELECTION_PORT);
}

export function areVotesBackedOff(ensemble: Ensemble): boolean {
  return !isSoon(ensemble, ensemble.world.now + voteBackoffUs(ensemble));
}

export function hasUsualQuality(world: World, from: number, to: number): boolean {
  return isSameQuality(qualityOf(world, from, to), usualQuality(world, from, to));
}

export function hasWorkingConnection(ensemble: Ensemble, { node }: ClientGhost): boolean {
  const { world } = ensemble;
  const { link: id } = peek(world.parts, clientRefAt(world, node));
  const link = id === null ? null : linkOf(world, id);
  return link !== null && isFlowing(ensemble, link) && isUnhindered(ensemble, node);
}

export function runningServers({ servers }: GhostState): ServerGhost[] {
  return servers.filter((server): server is ServerGhost => server !== undefined && server.up && !server.refused);
}

/** A reconfiguration that has begun needs a quorum of its new voters too. */
export function isQuorumFor(
  ghost: GhostState,
  ensemble: Ensemble,
  { node }: ServerGhost,
  servers: readonly ServerGhost[],
): boolean {
  const { verifier } = currentConfig(serverContextOf(ensemble, node));
  const sids = servers.map(({ sid }) => sid);
  return formsQuorum(verifier, sids) && !awaitsPendingVoters(ghost, node, sids);
}

export function isUnhindered(ensemble: Ensemble, node: number): boolean {
  const { world } = ensemble;
  const { part, disk } = nodeOf(world, node);
  const { power, paused, stalls, clock } = peek(world.parts, part);
  if (power !== 'up' || paused || (clock?.percent ?? 100) !== 100 || stalls.some(({ until }) => until > world.now)) {
    return false;
  }

  const { faults, pending } = peek(world.parts, disk);
  return (
    faults.failing === null && !faults.full && faults.slow === 1 && pending.every(({ at }) => isSoon(ensemble, at))
  );
}

/** Whether the connection is open at both ends, has its usual speed, and has no packet that's held back or late. */
export function isFlowing(ensemble: Ensemble, { id, state, ends: [a, b], flows }: Readonly<LinkPart>): boolean {
  const { world } = ensemble;
  if (
    state !== 'open' ||
    !isLinkIntact(world, id) ||
    !hasUsualQuality(world, a.node, b.node) ||
    !hasUsualQuality(world, b.node, a.node)
  ) {
    return false;
  }
  return flows.every(
    ({ end, queue }) => end === null && queue.items.every(({ at }, i) => i < queue.head || isSoon(ensemble, at)),
  );
}

export function isSoon({ world, spec }: Ensemble, at: number): boolean {
  return at <= world.now + 2 * maxMessageAndFsyncUs(spec);
}
