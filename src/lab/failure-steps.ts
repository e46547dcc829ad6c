/** Adds the steps of a failing run to a grade. They cost a replay, so only the mistake to fix first gets them. */

import { runToCompletion } from '../explain/run-in-slices.ts';
import type { ExplanationStep } from '../explain/steps/explanation.ts';
import { indexOfFirstMistake } from './first-mistake.ts';
import type { GradedItem } from './grade.ts';

export type StepSource = () => Generator<void, readonly ExplanationStep[]>;

export interface UnexplainedItem extends GradedItem {
  readonly explain?: StepSource | undefined;
}

export function withFailureSteps(items: readonly UnexplainedItem[], isExplained: boolean): GradedItem[] {
  const first = isExplained ? indexOfFirstMistake(items) : -1;
  return items.map(({ explain, ...item }, i) =>
    i === first && explain !== undefined ? { ...item, steps: runToCompletion(explain()) } : item,
  );
}
