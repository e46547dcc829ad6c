/** Evaluates the names and conditions of lessons and guided scenarios against the current state of the run. */
import type { Checker } from '../../properties/checker.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { BeatCondition } from '../../scenario/lesson/beats.ts';
import type { LessonBeat } from '../../scenario/document.ts';
import { resolveNodes, type NameBindings } from '../../actions/server-ref.ts';
import { conditionHolds } from '../conditions/evaluate-condition.ts';

/** State of the run. `bound` maps the names given by beats or the script to nodes. */
export interface LessonStepContext {
  readonly ensemble: Ensemble;
  readonly monitor: { readonly checker: Checker };
  readonly bound: NameBindings;
}

/** Returns the names known so far, extended by those that the beat defines. They refer to the nodes in the beat's initial state. */
export function bindBeatNames(ensemble: Ensemble, { as = {} }: LessonBeat, bound: NameBindings): NameBindings {
  return Object.entries(as).reduce<NameBindings>(
    (before, [name, refs]) => [...before.filter(([other]) => other !== name), [name, resolveNodes(ensemble, refs, before)]],
    bound,
  );
}

/** Whether the conditions are valid and all hold. */
export function allConditionsHold(context: LessonStepContext, conditions: readonly BeatCondition[] | null): boolean {
  return conditions?.every((condition) => beatConditionHolds(context, condition)) === true;
}

export function beatConditionHolds({ ensemble, monitor, bound }: LessonStepContext, condition: BeatCondition): boolean {
  return condition.is === 'violated'
    ? monitor.checker.violations.some(({ property }) => property === condition.property)
    : conditionHolds(ensemble, condition, bound);
}
