/**
 * A configuration whose voters are missing can stop an ensemble for good. That's a fault's doing only if they went
 * missing after it was proposed, or so shortly before that its leader couldn't know. Otherwise the configuration is
 * unbacked, and excuses nothing.
 */

import { formsQuorum } from '../../spec/quorum.ts';
import { configIn, lastSeenConfig } from '../../zookeeper/zab/quorum-config.ts';
import type { Txn } from '../fact.ts';
import type { GhostState, ServerGhost } from './ghost.ts';

/** Remembers that a leader has closed its connection to a learner. */
export function recordDroppedLearner({ servers }: GhostState, sid: number, at: number): void {
  const learner = servers.findLast((server) => server?.sid === sid);
  if (learner !== undefined) learner.droppedAt = at;
}

/** Remembers a proposed reconfiguration, unless a quorum of its voters may have seemed alive to the leader. */
export function recordIfUnbacked(ghost: GhostState, txn: Txn, at: number): void {
  const { reader, servers, faults } = ghost;
  const config = configIn(txn);
  if (config === null || reader === null) return;

  // A learner that's still synchronizing has both limits, and a fault that holds up the leader postpones them.
  const { tickTimeMs, initLimit, syncLimit } = reader.spec.zoo;
  const tickUs = 1000 * tickTimeMs;
  const timeoutUs = tickUs * (initLimit + syncLimit + 1);
  const isWithin = (since: number, limitUs: number): boolean => at <= Math.max(since, faults.delays) + limitUs;

  // Leader.isQuorumSynced forgets a follower once its connection has closed. A silent loss can leave an older
  // connection open until it times out.
  const isForgotten = ({ downAt, droppedAt, poweredOffAt }: ServerGhost): boolean =>
    droppedAt >= downAt && !isWithin(droppedAt, tickUs) && at > Math.max(poweredOffAt, faults.network) + timeoutUs;
  const maySeemAlive = (server: ServerGhost): boolean =>
    server.up || (server.downAt !== -1 && isWithin(server.downAt, timeoutUs) && !isForgotten(server));

  const sids = servers.flatMap((server) => (server !== undefined && maySeemAlive(server) ? [server.sid] : []));
  if (!formsQuorum(config.verifier, sids)) ghost.unbackedConfigs = [...ghost.unbackedConfigs, config.version];
}

/** Whether a server has a pending configuration that isn't unbacked, and `sids` are too few of its voters. */
export function awaitsPendingVoters(
  { reader, unbackedConfigs }: GhostState,
  node: number,
  sids: readonly number[],
): boolean {
  const next = reader?.election(node).nextVerifier ?? null;
  if (reader === null || next === null || formsQuorum(next, sids)) return false;
  return !unbackedConfigs.includes(lastSeenConfig(reader.contextOf(node)).version);
}
