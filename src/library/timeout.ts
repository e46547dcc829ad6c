/**
 * Explains a wait that timed out. Tests recognize a timeout by its message, so the explanation becomes its `cause`, as
 * for a failed call.
 */

import type { Condition } from '../scenario/condition.ts';
import { InputError } from '../scenario/input-error.ts';
import { describeActualState } from '../simulation/conditions/actual-state.ts';
import { conditionHolds } from '../simulation/conditions/evaluate-condition.ts';
import { endsWait, type WaitScope } from '../simulation/conditions/stale-beliefs.ts';
import { describeStillUnmet } from '../simulation/mismatches.ts';
import { addLazyCause, describeLink, describeMoment } from './errors.ts';
import type { FailedRun } from './failed-call.ts';
import type { ProgramRuntime } from './runtime.ts';

export interface AwaitedCondition {
  readonly condition: Condition;
  readonly scope: WaitScope;
  readonly since: number;
}

const explainers = new WeakMap<Error, () => string>();

/**
 * Returns a timeout's state and Why? for another error to show, and removes its `cause`, which would repeat them.
 * Returns '' for any other error.
 */
export function takeTimeoutExplanation(error: unknown): string {
  if (!(error instanceof Error)) return '';

  const explain = explainers.get(error);
  if (explain === undefined) return '';

  delete error.cause;
  return explain();
}

/** Returns the error, with the state, the Why?, the seed, and a link as its `cause`. */
export async function withTimeoutContext(
  timeout: Error,
  runtime: ProgramRuntime,
  run: FailedRun,
  awaited: AwaitedCondition | null,
): Promise<Error> {
  const { ensemble, now: at } = runtime;
  const { events: event } = ensemble.world;
  const isUnmet = awaited !== null && !conditionHolds(ensemble, awaited.condition, awaited.scope);
  const unmet = isUnmet
    ? { ...awaited, found: describeActualState(ensemble, awaited.condition, awaited.scope.bindings) }
    : null;
  const isWaiting = awaited !== null && !endsWait(ensemble, awaited.condition, awaited.scope);
  const state = isWaiting ? describeStillUnmet(ensemble, awaited.condition, awaited.scope, at - awaited.since) : '';

  // If a test runner can't load it, that mustn't replace the error.
  const explanations = await runtime.holdTime(import('./explanations.ts').catch(() => null));

  /** Returns null if the run is beyond a scenario's limits. */
  const findWhy = (): string | null => {
    try {
      const input = run.open();
      return input && (explanations?.explainTimeout(input, { event, at, unmet }) ?? '');
    } catch (error) {
      if (error instanceof InputError) return null;
      throw error;
    }
  };

  const describe = (): string => {
    const why = findWhy();
    const moment = describeMoment({ at: at / 1000, event }, runtime.run.seed);
    return joinParagraphs([moment, state, why, why === null ? null : describeLink(run.link())]);
  };

  addLazyCause(timeout, 'FailedWait', describe);
  explainers.set(timeout, () => joinParagraphs([state, findWhy()]));
  return timeout;
}

function joinParagraphs(paragraphs: readonly (string | null)[]): string {
  return paragraphs.filter((text) => text !== null && text !== '').join('\n\n');
}
