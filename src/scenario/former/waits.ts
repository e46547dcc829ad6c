/** Recognizes a stored run whose script must keep the pace that it was recorded with. */

import type { Scenario } from '../parse-scenario.ts';
import { isEarlierCounterexample } from './meanings-version.ts';

/**
 * Whether the script waits for nothing but what its lines say, and accepts any belief. A schedule continues from one
 * exact state, and so does a counterexample from before 0.17.0, when every script ran that way.
 */
export function hasLiteralWaits({ document, schedule }: Pick<Scenario, 'document' | 'schedule'>): boolean {
  return isEarlierCounterexample(document) || schedule.length > 0;
}
