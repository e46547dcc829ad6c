/** Recognizes a condition, or a list of them, under a key that takes something else. */

import { parseCondition } from './condition.ts';
import { parseThreshold } from './workloads/measurement-names.ts';

export function isConditionText(value: unknown): boolean {
  const texts: readonly unknown[] = [value].flat();
  return (
    texts.length > 0 &&
    texts.every((text) => typeof text === 'string' && (parseCondition(text) ?? parseThreshold(text)) !== null)
  );
}
