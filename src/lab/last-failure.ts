/** Decides which failure a practice grade keeps and retries, on the page and in the terminal. */

import { formatScenarioYaml } from '../scenario/format.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { isSameValue } from '../scenario/yaml-text.ts';
import { readRunKeys } from '../search/shrink/document.ts';
import { isFileRejected, isPassed, type Item } from './first-mistake.ts';
import type { Grade, GradedItem } from './grade.ts';

export interface LastFailure {
  /** Title of the graded item that it failed. */
  readonly title: string;
  readonly scenario: string;
}

type TitledItem = Item & { readonly title: string };

const FILE = 'failing-run.yaml';

/** Returns the first failure of a grade that has a run, or null. */
export function findLastFailure(marks: readonly TitledItem[]): LastFailure | null {
  for (const mark of marks) {
    if (!isPassed(mark) && mark.scenario !== null) return { title: mark.title, scenario: toTest(mark.scenario) };
  }
  return null;
}

/**
 * Whether the failure stays for the next grade. `retried` is null if it couldn't be tried: then either the student's
 * file doesn't load, or the failure's scenario is damaged.
 */
export function keepsLastFailure(retried: Item | null, marks: readonly Item[]): boolean {
  return retried === null ? isFileRejected(marks) : !isPassed(retried);
}

/** Returns the item of a retry's grade, or else the reason why its run couldn't be made. */
export function readRetry({ marks: [mark], isUnrunnable, whyNotRetried }: Grade): GradedItem | string {
  if (mark === undefined) return whyNotRetried ?? 'The lab no longer has that run.';
  return isUnrunnable === true ? "Your program doesn't start." : mark;
}

/** Whether two items failed in the same run of the same code. */
export function isSameRun(one: Item, other: Item): boolean {
  if (one.rerun !== undefined) return isSameValue(one.rerun, other.rerun);
  if (one.scenario === null || other.scenario === null) return false;
  return isSameValue(readRunKeys(parseScenario(one.scenario, FILE)), readRunKeys(parseScenario(other.scenario, FILE)));
}

/** A counterexample expects its violation, so it would fail with correct code. The returned scenario passes instead. */
export function toTest(text: string): string {
  const scenario = parseScenario(text, FILE);
  return scenario.document.traceHash === undefined ? text : formatScenarioYaml(readRunKeys(scenario));
}
