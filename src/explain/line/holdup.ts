/** Explains a lack of a leader by what the servers were waiting for. */

import { findHoldup } from '../../view/live/holdup.ts';
import { causeOf, type Cause, type Prospect } from './cause.ts';
import type { Scene } from './record.ts';

/** Returns null unless something holds up the election or the handshake. */
export function explainHoldup({ ensemble, evidence }: Scene, prospect: Prospect): Cause | null {
  const holdup = findHoldup(ensemble, evidence, ensemble.world.now);
  return holdup && causeOf('held-up', { wait: holdup.wait, failing: holdup.failing }, { prospect });
}
