/** The error of a wait that timed out. Its message takes a replay, so it's written when it's first read: a test may expect the error. */
import type { Condition } from '../scenario/condition.ts';
import { InputError } from '../scenario/input-error.ts';
import { describeActualState } from '../simulation/conditions/actual-state.ts';
import { conditionHolds, type ConditionScope } from '../simulation/conditions/evaluate-condition.ts';
import { describeStillUnmet } from '../simulation/mismatches.ts';
import { defineLazily, describeLink, describeMoment } from './errors.ts';
import type { FailedRun } from './failed-call.ts';
import type { ProgramRuntime } from './runtime.ts';

export interface AwaitedCondition {
  readonly condition: Condition;
  readonly scope: ConditionScope;
  readonly since: number;
}

interface Timeout {
  /** The same error without its explanation, which differs from run to run. */
  readonly brief: Error;
  /** Returns the state and the Why?. */
  readonly explain: () => string;
}

const timeouts = new WeakMap<Error, Timeout>();

export function timeoutOf(error: unknown): Timeout | undefined {
  return error instanceof Error ? timeouts.get(error) : undefined;
}

/** Returns an error like `brief`, whose message goes on with the state, the Why?, the seed, and a link. */
export async function buildTimeout(
  brief: Error,
  runtime: ProgramRuntime,
  run: FailedRun,
  awaited: AwaitedCondition | null,
): Promise<Error> {
  const { ensemble, now: at } = runtime;
  const { events: event } = ensemble.world;
  const isUnmet = awaited !== null && !conditionHolds(ensemble, awaited.condition, awaited.scope);
  const unmet = isUnmet ? { ...awaited, found: describeActualState(ensemble, awaited.condition, awaited.scope.bindings) } : null;
  const state = unmet === null ? '' : describeStillUnmet(ensemble, unmet.condition, unmet.scope, at - unmet.since);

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
    return joinParagraphs([`${brief.message}\n${moment}`, state, why, why === null ? null : describeLink(run.link())]);
  };

  const error = new Error();
  // V8 reads the message when the stack is replaced, so the stack goes first.
  defineLazily(error, 'stack', () => String(brief.stack).replace(brief.message, () => error.message));
  defineLazily(error, 'message', describe);
  timeouts.set(error, { brief, explain: () => joinParagraphs([state, findWhy()]) });
  return error;
}

function joinParagraphs(paragraphs: readonly (string | null)[]): string {
  return paragraphs.filter((text) => text !== null && text !== '').join('\n\n');
}
