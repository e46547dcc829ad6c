/** Decides which of a run's violations is its headline. */

import type { Violation } from './catalog.ts';

/**
 * Returns the violation of the invariant that a hunt has `reported`, or else the earliest. Among those of one event,
 * lost data comes first.
 */
export function leadingViolation(violations: readonly Violation[], reported?: string): Violation | null {
  const harm = violations.find(({ property }) => property === reported);
  if (harm !== undefined) return harm;
  const rank = (violation: Violation): number => (isDataLoss(violation) ? 0 : 1);
  return violations.toSorted((a, b) => a.event - b.event || rank(a) - rank(b))[0] ?? null;
}

/** A stray transaction violates I-LOSS too, although nothing is lost. */
export function isDataLoss(violation: Violation | null): boolean {
  return violation?.property === 'I-LOSS' && violation.kind !== 'stray';
}
