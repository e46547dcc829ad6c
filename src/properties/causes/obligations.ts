/** Duties that a server or client must fulfill in time. Omitting one corrupts nothing, so no other invariant notices. */

import type { ZooConfig } from '../../ensemble/spec.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { itemAt } from '../ghost/chunked-list.ts';
import type { ClientGhost, ServerGhost } from '../ghost/ghost.ts';
import { shortestTickUs } from './mixed-settings.ts';
import { canSettingsCauseTimeouts, clientFaultHistory, hadRecentFault, serverFaultHistory } from './recent-faults.ts';
import { specOfNode, type FailureContext } from './server-failures.ts';

export type ServerObligation = 'step-down' | 'leave-leader' | 'read-only' | 'end-read-only' | 'catch-up' | 'snapshot';

/** Time for work that needs no timeout, in virtual microseconds. Far longer than any ordinary delay of a thread. */
export const IMMEDIATE_WORK_LIMIT_US = 1_000_000;
/** Time without a leader after which a server starts read-only mode, unless a tick is longer (SESS-37). */
export const READ_ONLY_DELAY_US = 2_000_000;

/** Returns a duty that the server should have fulfilled by now, or null. */
export function findOverdueObligation(moment: FailureContext, server: ServerGhost): ServerObligation | null {
  const { past, ghost, spec, at } = moment;
  const { servingAt, lookingAt, readOnlyAt, snapshotDueAt } = serverFaultHistory(past, server.node);

  // A fault that holds up threads or timers restarts every deadline when it ends.
  const { delays, ensemble } = ghost.faults;
  if (!server.up || at <= delays) return null;

  if (server.state === 'LOOKING') {
    // A new configuration restarts the election, and with it the wait for read-only mode.
    const since = Math.max(lookingAt, delays, past.reconfigAt);
    const dueAt =
      since +
      Math.max(READ_ONLY_DELAY_US, 1000 * specOfNode(moment, server.node).zoo.tickTimeMs) +
      IMMEDIATE_WORK_LIMIT_US;
    return spec.zoo.readOnlyModeEnabled && readOnlyAt === Infinity && at > dueAt ? 'read-only' : null;
  }

  if (servingAt === Infinity) return null;
  if (readOnlyAt < servingAt) return 'end-read-only';
  if (at > Math.max(snapshotDueAt, delays) + IMMEDIATE_WORK_LIMIT_US) return 'snapshot';

  if (server.state === 'LEADING' ? hasLongLostQuorum(moment, server) : hasLongLostLeader(moment, server)) {
    return server.state === 'LEADING' ? 'step-down' : 'leave-leader';
  }

  const next = server.line.tail.length === 0 ? itemAt(ghost.committed, server.line.agree) : undefined;
  const knownAt = Math.max(servingAt, 1000 * (next?.timeMs ?? Infinity));
  return at > knownAt + IMMEDIATE_WORK_LIMIT_US && !hadRecentFault({ ...moment, at: knownAt }, ensemble)
    ? 'catch-up'
    : null;
}

/**
 * Time by which a server must have noticed that a peer is silent. Packets that a partition held back can restart the
 * timeout once.
 */
function silenceDetectionUs(zoo: ZooConfig, ticks: number): number {
  return 1000 * zoo.tickTimeMs * (2 * ticks + 2);
}

/**
 * Whether a leader has been without a quorum of followers for too long (LIVE-03). A follower that left while
 * synchronizing counts toward the quorum for longer (initLimit). A configuration that the leader has proposed needs a
 * quorum too, because no write commits without one.
 */
function hasLongLostQuorum(moment: FailureContext, leader: ServerGhost): boolean {
  const { past, ghost, spec, at } = moment;
  const { zoo } = specOfNode(moment, leader.node);
  const { syncLimit, initLimit } = zoo;
  const { servingAt, activeConfig, proposedConfig } = serverFaultHistory(past, leader.node);
  // A leader that missed a reconfiguration counts other voters.
  if (past.reconfigAt > -Infinity && activeConfig !== ghost.config.version) return false;

  const mayHoldPackets = ghost.faults.network >= servingAt || canSettingsCauseTimeouts(spec);
  const oneTimeoutUs = 1000 * zoo.tickTimeMs * (syncLimit + 2) + IMMEDIATE_WORK_LIMIT_US;
  const noticeUs = Math.min(silenceDetectionUs(zoo, syncLimit), mayHoldPackets ? Infinity : oneTimeoutUs);
  if (at <= Math.max(servingAt, ghost.faults.delays, past.reconfigAt) + noticeUs) return false;

  const supporters = ghost.servers.flatMap((server) => {
    if (server === undefined) return [];
    const { lostAt, gaveUpAt } = serverFaultHistory(past, server.node);
    const hasLaterLeader = server.zabState === 'BROADCAST' && server.currentEpoch > leader.currentEpoch;

    // A leader counts ticks, and it misses those during which it's held up.
    const isRecent = (leftAt: number, limitUs: number): boolean =>
      leftAt > -Infinity && at <= Math.max(leftAt, ghost.faults.delays) + limitUs;
    const mayCount =
      (server.state !== 'LOOKING' && !hasLaterLeader) ||
      isRecent(lostAt, noticeUs) ||
      isRecent(gaveUpAt, silenceDetectionUs(zoo, initLimit));

    return mayCount ? [server.sid] : [];
  });

  const hasQuorums = [ghost.config, proposedConfig].every(
    (config) => config === null || formsQuorum(config.verifier, supporters),
  );
  return !hasQuorums && ghost.servers.every((server) => (server?.editedVoters ?? null) === null);
}

/** Whether a learner still serves long after its leader is gone (LIVE-10). */
function hasLongLostLeader(moment: FailureContext, { node, ackedEpoch }: ServerGhost): boolean {
  const { past, ghost, at } = moment;
  const { zoo } = specOfNode(moment, node);
  const leader = ghost.epochs.get(ackedEpoch)?.leader;
  if (leader === undefined) return false;

  const { lostAt } = serverFaultHistory(past, leader);
  const { servingAt } = serverFaultHistory(past, node);
  return lostAt > servingAt && at > Math.max(lostAt, ghost.faults.delays) + silenceDetectionUs(zoo, zoo.syncLimit);
}

/** Whether a client still considers itself connected long after the server has stopped serving it (CLI-03). */
export function hasMissedDisconnect(
  { past, ghost, at }: FailureContext,
  { server, connectedAt, node }: ClientGhost,
): boolean {
  if (server === -1) return false;
  const { lostAt } = serverFaultHistory(past, server);
  return (
    lostAt > connectedAt && at > Math.max(lostAt, ghost.faults.delays) + 2000 * clientFaultHistory(past, node).timeoutMs
  );
}

/** Pause of a client after a whole round of failed attempts, in virtual microseconds. */
const ROUND_PAUSE_US = 1_000_000;

/**
 * Whether a client retries a server before it has tried all the others and paused (CLI-05). Read-only clients are
 * exempt, since they skip servers.
 */
export function reconnectsTooSoon(
  { past, ghost, spec, at }: FailureContext,
  { name, node }: ClientGhost,
  server: number,
): boolean {
  const { tried, wasMoved } = clientFaultHistory(past, node);
  const options = spec.clients.find((each) => each.name === name);
  if (options === undefined || options.canBeReadOnly || wasMoved) return false;

  const others = (new Set(options.servers).size || spec.servers.length) - 1;
  const last = tried.findLastIndex((each) => each.server === server);
  const triedAt = tried[last]?.at ?? -Infinity;
  const isHasty = ghost.faults.delays < triedAt && at < triedAt + ROUND_PAUSE_US;
  return last !== -1 && (tried.length - 1 - last < others || isHasty);
}

/**
 * How many simulation events an idle ensemble may use: a fixed allowance, plus a number per process and tick.
 * Heartbeats need a small fraction of either.
 */
const IDLE_EVENTS = { burst: 20_000, perTick: 200 };

/**
 * Whether an idle ensemble is busy-looping: it has used far more events since its last activity than heartbeats
 * explain. Only the fine-grained scheduler lets that idle time pass.
 */
export function isBusyLooping(moment: FailureContext, event: number): boolean {
  const { past, ghost, spec, at } = moment;
  if (event - past.lastEvent <= IDLE_EVENTS.burst) return false;

  const ticks = (at - past.lastAt) / shortestTickUs(ghost);
  const most = IDLE_EVENTS.burst + IDLE_EVENTS.perTick * ticks * Math.max(ghost.servers.length, ghost.clients.length);
  return event - past.lastEvent > most && spec.mode === 'fine' && !hadRecentFault(moment, ghost.faults.any);
}
