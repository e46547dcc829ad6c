/**
 * Conditions for those who watch a run from outside, such as lessons. They can be joined with `&&`, and can ask about
 * the invariants.
 */

import { CONDITION_SEPARATOR, parseCondition, type Condition } from './condition.ts';

/** A `property` of null stands for any invariant. */
export type RunCondition = Condition | { readonly is: 'violated'; readonly property: string | null };

/** Parses conditions joined by `&&`; null if one is invalid. `parseOwn` reads the forms that only the caller has. */
export function parseConditions<Own = never>(
  text: string,
  parseOwn: (part: string) => Own | null = () => null,
): readonly (RunCondition | NoInfer<Own>)[] | null {
  const parts = splitConditions(text).map((part) => parseRunCondition(part) ?? parseOwn(part));
  return parts.every((part) => part !== null) ? parts : null;
}

export function splitConditions(text: string): string[] {
  return text.split(CONDITION_SEPARATOR).map((part) => part.trim());
}

export function parseRunCondition(text: string): RunCondition | null {
  const match = /^(?:any invariant|any property|(\S+))\s+violated$/.exec(text.trim());
  return match === null ? parseCondition(text) : { is: 'violated', property: match[1] ?? null };
}

/** Whether the condition holds only during a single event. */
export function isMomentary({ is }: RunCondition): boolean {
  return is === 'noted' || is === 'did' || is === 'new-owner';
}
