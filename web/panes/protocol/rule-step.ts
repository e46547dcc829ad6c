/** Says which of a violation's steps shows the broken rule. */
import type { Explanation, ExplanationStep } from '../../../src/explain/steps/explanation.ts';

/** Returns the step that's closest to the broken rule; undefined if no rule was broken. */
export function findRuleStep({ steps, brokenRule }: Explanation): ExplanationStep | undefined {
  if (brokenRule === null) return undefined;

  const distanceOf = ({ event }: ExplanationStep): number => Math.abs(event - brokenRule.event);
  return steps.toSorted((a, b) => distanceOf(a) - distanceOf(b))[0];
}
