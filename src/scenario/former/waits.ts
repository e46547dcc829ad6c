/** Recognizes a stored script that must keep the pace that it was written or recorded with. */

import { predates } from '../../base/version.ts';
import type { Condition } from '../condition.ts';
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

/** Whether it's a counterexample from when waits accepted a wrong role, and faults on packets counted pings. */
export function predatesStrictWaits({ traceHash, traceVersion }: Scenario['document']): boolean {
  return traceHash !== undefined && predates(traceVersion, '0.18.0');
}

/** Returns the stale beliefs that a wait refuses. In 0.17.0, only a wait for service refused any. */
export function selectRefusedBeliefs<Belief extends { readonly about: string }>(
  document: Scenario['document'],
  condition: Condition,
  stale: readonly Belief[],
): readonly Belief[] {
  if (!predatesStrictWaits(document)) return stale;
  return asksForService(condition) ? stale.filter(({ about }) => about === 'service') : [];
}

function asksForService(condition: Condition): boolean {
  if (condition.is === 'client' || condition.is === 'at-least') {
    return ['serving', 'connected'].includes(condition.state);
  }
  return condition.is === 'leader-elected' || condition.is === 'serving' || condition.is === 'connected-to';
}
