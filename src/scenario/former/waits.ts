/** Recognizes a stored script that must keep the pace that it was written or recorded with. */

import type { Scenario } from '../parse-scenario.ts';
import { isEarlierCounterexample } from './meanings-version.ts';

/** The lab's ID, as `customMutationName` puts it before a bug's hash. */
const SEALED_BUG_PREFIX = 'find@';

/**
 * Whether the script waits for nothing but what its lines say, and accepts any belief. A schedule continues from one
 * exact state, and so does a counterexample from before 0.17.0, when every script ran that way.
 * A script for one of lab 6's sealed bugs runs that way too, so that an answer keeps its grade and its run shows why.
 */
export function hasLiteralWaits({ document, schedule }: Pick<Scenario, 'document' | 'schedule'>): boolean {
  const hasSealedBug = document.mutations?.some((name) => name.startsWith(SEALED_BUG_PREFIX)) === true;
  return isEarlierCounterexample(document) || schedule.length > 0 || hasSealedBug;
}
