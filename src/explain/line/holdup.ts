/** Explains a lack of a leader by what the servers were waiting for. */

import { findHoldup } from '../../view/live/holdup.ts';
import { faultsOn } from '../../view/facts/causes.ts';
import { causeOf, type Cause, type Prospect } from './cause.ts';
import type { Scene } from './record.ts';

/** Returns null unless something holds up the election or the handshake. */
export function explainHoldup(scene: Scene, prospect: Prospect): Cause | null {
  const { ensemble, evidence } = scene;
  const holdup = findHoldup(ensemble, evidence, ensemble.world.now);
  if (holdup === null) return null;

  const { wait, failing, stuck } = holdup;
  const blames =
    stuck === null || failing !== null
      ? []
      : faultsOn(scene, stuck.node, [stuck.stalledThread === null ? 'disk' : 'stalled']);
  return causeOf('held-up', { wait, failing, stuck }, { blames, prospect });
}
