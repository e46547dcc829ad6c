/** Decides which of an explanation's callouts are true at a moment. */
import type { ExplanationStep } from './explanation.ts';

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
