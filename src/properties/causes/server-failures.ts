/** Decides whether a server had a reason to give up its role or to exit. */

import { counterOf } from '../../base/zxid.ts';
import type { EnsembleSpec } from '../../ensemble/spec.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { currentConfig } from '../../zookeeper/zab/quorum-config.ts';
import type { NoteOf } from '../fact.ts';
import { serverFaultsEndAt } from '../ghost/fault-windows.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';
import { hadRecentFault, settledAt, serverFaultHistory, type RecentFaults, type Truncation } from './recent-faults.ts';

/** What is known about the run at the time of a failure. */
export interface FailureContext {
  readonly past: RecentFaults;
  readonly ghost: GhostState;
  readonly spec: EnsembleSpec;
  readonly at: number;
}

/** Returns the run's specification with a server's own settings. */
export function specOfNode({ ghost, spec }: FailureContext, node: number): EnsembleSpec {
  return ghost.reader?.specOf(node) ?? spec;
}

/**
 * Whether a server had a legitimate reason to stop leading or following. An election may end on outdated votes, so no
 * reason is needed until there is a working leader. After that, it takes a fault, a reconfiguration, or the loss of a
 * server that the role depends on.
 */
export function isRoleLossJustified(
  moment: FailureContext,
  server: ServerGhost,
  { role, why }: NoteOf<'left-role'>,
): boolean {
  const { past, ghost, spec } = moment;
  const { roleAt, isStopping } = serverFaultHistory(past, server.node);
  if (isStopping || (why === 'config-older' && hasOutdatedConfig(ghost, server))) return true;

  const hadFault = (endAt: number): boolean =>
    hadRecentFault(moment, endAt, roleAt) && moment.at < settledAt(moment, ghost.faults.any);
  const leader = role === 'LEADING' ? null : workingLeaderOf(moment, server);
  // Each learner has its own LearnerHandler, so what happens to the other learners can't cost it its leader.
  if (leader !== null) return hadFault(serverFaultsEndAt(ghost.faults, [server.node, leader.node]));
  if (why === 'no-quorum' && hasUndisturbedQuorum(moment, server)) return false;
  if (hadFault(ghost.faults.ensemble)) return true;

  if (role !== 'LEADING') {
    // Outdated votes may have sent the learner to another candidate, whose epoch isn't that of the working leader.
    const hasLeader = ghost.servers.some(
      (other) =>
        other?.state === 'LEADING' &&
        other.currentEpoch === server.acceptedEpoch &&
        serverFaultHistory(past, other.node).servingAt < roleAt,
    );
    const hasJoined = server.zabState === 'BROADCAST' || (server.zabState === 'SYNCHRONIZATION' && hasLeader);
    return !hasJoined || past.leaderLostAt >= roleAt;
  }

  if (server.zabState !== 'BROADCAST') return true;
  if (why === 'counter-exhausted') return counterOf(server.lastBroadcast) + 1 >= spec.zoo.maxCounter;

  if (why === 'epoch-older') {
    return ghost.servers.some((other) => other !== undefined && other.acceptedEpoch > server.currentEpoch);
  }

  if (why === 'processor-failed' && counterOf(server.lastBroadcast) + 1 >= spec.zoo.maxCounter) return true;
  return ghost.servers.some((other) => other !== undefined && serverFaultHistory(past, other.node).lostAt >= roleAt);
}

function hasOutdatedConfig({ reader, config }: GhostState, { node }: ServerGhost): boolean {
  return reader !== null && currentConfig(reader.contextOf(node)).version < config.version;
}

/** Returns the leader that a learner has joined, if it's still serving in that epoch. */
export function workingLeaderOf(
  { past, ghost }: FailureContext,
  { zabState, ackedEpoch }: ServerGhost,
): ServerGhost | null {
  const leader = zabState === 'BROADCAST' ? ghost.servers[ghost.epochs.get(ackedEpoch)?.leader ?? -1] : undefined;
  if (leader?.state !== 'LEADING' || leader.ledEpoch !== ackedEpoch) return null;
  const { servingAt, isStopping } = serverFaultHistory(past, leader.node);
  return servingAt === Infinity || isStopping ? null : leader;
}

/**
 * Whether the followers that no fault has reached are a quorum with their leader. Leader.lead steps down only without
 * one (LIVE-03).
 */
function hasUndisturbedQuorum(moment: FailureContext, leader: ServerGhost): boolean {
  const { past, ghost, spec, at } = moment;
  // A reconfiguration needs a second quorum, and servers with edited member lists disagree about the first.
  if (past.reconfigAt > -Infinity || ghost.servers.some((server) => (server?.editedVoters ?? null) !== null)) {
    return false;
  }

  const isUndisturbed = (server: ServerGhost | undefined): server is ServerGhost => {
    if (server === undefined || (server !== leader && workingLeaderOf(moment, server) !== leader)) return false;
    const { servingAt, isStopping } = serverFaultHistory(past, server.node);
    const faultsEndAt = serverFaultsEndAt(ghost.faults, [server.node, leader.node]);
    return servingAt < at - 1000 * spec.zoo.tickTimeMs && !isStopping && !hadRecentFault(moment, faultsEndAt);
  };

  const supporters = ghost.servers.filter(isUndisturbed).map(({ sid }) => sid);
  return formsQuorum(ghost.config.verifier, supporters);
}

/** Whether a server was asked to stop, or its disk has failed it. I-BOOT checks refusals to start. */
export function isExitJustified({ past }: FailureContext, { node, refused }: ServerGhost): boolean {
  const { isStopping, hasBadDisk } = serverFaultHistory(past, node);
  return isStopping || hasBadDisk || refused;
}

/**
 * Returns the TRUNC that a synchronizing learner may be unable to carry out, because it goes back before its snapshot
 * (SYNC-34), or null.
 */
export function findTruncationBeforeSnapshot(
  { past }: FailureContext,
  { node, zabState, snapshot }: ServerGhost,
): Truncation | null {
  const { truncation } = serverFaultHistory(past, node);
  return zabState === 'SYNCHRONIZATION' && truncation !== null && snapshot > truncation.cut ? truncation : null;
}
