/**
 * Decides when an ensemble has settled, which means that no earlier fault can still have an effect. Every link between
 * servers carries a heartbeat or times out within syncLimit ticks. So an ensemble that has kept its roles for longer
 * than that has no failure left to discover.
 */

import type { EventNote } from '../../actions/note.ts';
import { counterOf } from '../../base/zxid.ts';
import type { EnsembleSpec } from '../../ensemble/spec.ts';
import { formsQuorum } from '../../spec/quorum.ts';
import { configIn } from '../../zookeeper/zab/quorum-config.ts';
import type { GhostState, ServerGhost } from '../ghost/ghost.ts';

/** Time for which the roles must stay the same, in microseconds. The two extra ticks cover the leader's periodic check. */
export function settlingUs({ zoo }: EnsembleSpec): number {
  return 1000 * zoo.tickTimeMs * (zoo.syncLimit + 2);
}

export const ROLE_CHANGE_NOTES = [
  'state',
  'zab-state',
  'serving',
  'node-up',
  'node-down',
  'config-activated',
  'broadcast',
] as const;

/**
 * Whether a server's note changes the roles, or starts something that does by design: a reconfiguration, or an epoch's
 * last zxid.
 */
export function changesRoles(note: EventNote, { zoo }: EnsembleSpec): boolean {
  if (note.type === 'broadcast') return configIn(note.txn) !== null || counterOf(note.zxid) + 1 >= zoo.maxCounter;
  return ROLE_CHANGE_NOTES.some((type) => type === note.type);
}

/**
 * Returns the leader, if a quorum is running, every running server has joined it, and its epoch has zxids left.
 * Otherwise null.
 */
export function findServingLeader({ servers, config }: GhostState, { zoo }: EnsembleSpec): ServerGhost | null {
  const running = servers.filter(
    (server): server is ServerGhost => server !== undefined && server.up && !server.refused,
  );
  const [leader, rival] = running.filter(({ state }) => state === 'LEADING');
  if (
    leader === undefined ||
    rival !== undefined ||
    counterOf(Math.max(0, leader.lastBroadcast)) + 1 >= zoo.maxCounter
  ) {
    return null;
  }

  const sids = running.map(({ sid }) => sid);
  const hasJoined = ({ zabState, editedVoters }: ServerGhost): boolean =>
    zabState === 'BROADCAST' && String(editedVoters) === String(leader.editedVoters);
  return running.every(hasJoined) && formsQuorum(config.verifier, sids) ? leader : null;
}
