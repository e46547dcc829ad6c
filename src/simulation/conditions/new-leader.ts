/** The condition `new leader`: a leader has been established since the script's last fault. */
import { establishedLeader } from '../../actions/server-ref.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';

/** Returns the epoch of the established leader; 0 for none. */
export function leaderEpoch(ensemble: Ensemble): number {
  const leader = establishedLeader(ensemble);
  return leader === null ? 0 : peek(ensemble.world.parts, leader.refs.peer).currentEpoch;
}

/** The script's state holds the epoch to compare with. Without any, every leader but the first is new. */
export function hasNewLeader(ensemble: Ensemble): boolean {
  const { state } = peek(ensemble.world.parts, ensemble.world.driver);
  return leaderEpoch(ensemble) > ('oldEpoch' in state && typeof state.oldEpoch === 'number' ? state.oldEpoch : 1);
}
