/** Decides which of an explanation's callouts and marks are true at a moment. */

import type { Explanation, ExplanationStep } from './explanation.ts';

/** Returns the steps up to `event`, without the callouts about what's still to come. */
export function labeledStepsAt(steps: readonly ExplanationStep[], event: number): ExplanationStep[] {
  return steps
    .filter((step) => step.event <= event)
    .map((step) => ({ ...step, callouts: step.callouts.filter(({ since = step.event }) => since <= event) }));
}

/** Returns the last event up to `event` at which a step or a callout appears, or 0. */
export function lastLabelEvent(steps: readonly ExplanationStep[], event: number): number {
  const events = steps.flatMap((step) => [step.event, ...step.callouts.flatMap(({ since }) => since ?? [])]);
  return Math.max(0, ...events.filter((each) => each <= event));
}

/** Returns the znodes of an application's harmed item, each from the first step that names it until the violation. */
export function harmedPathsAt(explanation: Explanation | null, event: number): string[] {
  if (explanation?.invariant.id !== 'I-APP' || event > explanation.event) return [];

  const named = explanation.steps.flatMap((step) => (step.event <= event ? step.paths : []));
  return explanation.marks.flatMap((mark) => (mark.on === 'znode' && named.includes(mark.path) ? mark.path : []));
}
