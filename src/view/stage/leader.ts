/** Finds the leader, for view models that compare servers with it. */

import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverView } from '../../ensemble/views.ts';

/** Returns the serving leader of the highest epoch; null for none. */
export function findCurrentLeader(ensemble: Ensemble): ServerHandle | null {
  let best: { handle: ServerHandle; epoch: number } | null = null;
  for (const handle of ensemble.servers) {
    const { power, state, serving, currentEpoch } = serverView(ensemble, handle.node);
    if (power === 'up' && state === 'LEADING' && serving && currentEpoch > (best?.epoch ?? -1)) {
      best = { handle, epoch: currentEpoch };
    }
  }
  return best?.handle ?? null;
}
