/**
 * Summarizes all invariants as one status indicator. This module imports no text, so it can load without the invariants
 * panel.
 */

import type { PropertyReport } from '../../properties/checker.ts';
import { leadingViolation } from '../../properties/violation-order.ts';

/** dark: no invariant has been exercised yet. */
export type InvariantStatus = 'held' | 'violated' | 'dark';

/** The overall status, with the numbers of held and violated invariants. `first` is the leading violation. */
export interface InvariantSummary {
  readonly light: InvariantStatus;
  readonly held: number;
  readonly violated: number;
  readonly first: { readonly id: string; readonly event: number } | null;
}

export function summarizeInvariants(reports: readonly PropertyReport[], reported?: string): InvariantSummary {
  let held = 0;
  let violated = 0;
  for (const { status } of reports) {
    if (status === 'held') held += 1;
    if (status === 'violated') violated += 1;
  }

  const leading = leadingViolation(
    reports.flatMap(({ violation }) => violation ?? []),
    reported,
  );

  const first = leading && { id: leading.property, event: leading.event };
  return { light: violated > 0 ? 'violated' : held > 0 ? 'held' : 'dark', held, violated, first };
}
