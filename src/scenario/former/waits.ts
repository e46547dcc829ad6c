/** Recognizes a stored run whose script must keep the pace that it was recorded with. */

import { predates } from '../../base/version.ts';
import type { Scenario } from '../parse-scenario.ts';

/**
 * Whether the script waits for nothing but what its lines say, and accepts any belief. A schedule continues from one
 * exact state, and so does a counterexample from before 0.17.0, when every script ran that way.
 */
export function hasLiteralWaits({ document, schedule }: Pick<Scenario, 'document' | 'schedule'>): boolean {
  const { traceHash, traceVersion } = document;

  // The oldest counterexamples have a hash, but no version.
  const isEarlier = traceVersion === undefined ? traceHash !== undefined : predates(traceVersion, '0.17.0');
  return isEarlier || schedule.length > 0;
}
