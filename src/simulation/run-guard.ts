/**
 * Lets the host stop any scenario's run before the memory runs out, including the replays that explain or minimize a
 * violation.
 */

import { InputError } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';

export class HeapFullError extends InputError {
  readonly isHeapFull = true;
}

/** An error from another thread keeps its fields, but not its class. */
export function isHeapFullError(error: unknown): error is Pick<HeapFullError, 'what'> {
  return typeof error === 'object' && error !== null && 'isHeapFull' in error;
}

type RunGuard = (scenario: Scenario) => void;

/** A write takes dozens of events and at most a few megabytes, so a small reserve lasts from one look to the next. */
const EVENTS_PER_LOOK = 256;

let guard: RunGuard | null = null;

/** The guard may only throw, so it can't change a run that finishes. */
export function setRunGuard(next: RunGuard): void {
  guard = next;
}

export function checkRunGuard(scenario: Scenario, events: number): void {
  if (events % EVENTS_PER_LOOK === 0) guard?.(scenario);
}
