/** Evaluates conditions for those who watch a run from outside: lessons, guided scenarios, and searches through a run. */

import type { NameBindings } from '../../actions/server-ref.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { RunCondition } from '../../scenario/run-condition.ts';
import { scriptStateOf } from '../driver.ts';
import type { ScenarioChecker } from '../scenario-checker.ts';
import { conditionHolds } from './evaluate-condition.ts';

/** State of the run. `bound` maps the names given by a lesson or the script to nodes. */
export interface RunContext {
  readonly ensemble: Ensemble;
  readonly monitor: Pick<ScenarioChecker, 'checker' | 'outcome' | 'measurements'>;
  readonly bound: NameBindings;
}

/** Returns the current state with the names that the script has defined so far. */
export function runContextOf({ ensemble, monitor }: Omit<RunContext, 'bound'>): RunContext {
  return { ensemble, monitor, bound: scriptStateOf(ensemble.world).bindings };
}

/** Whether the conditions are valid and all hold. */
export function allConditionsHold(context: RunContext, conditions: readonly RunCondition[] | null): boolean {
  return conditions?.every((condition) => runConditionHolds(context, condition)) === true;
}

export function runConditionHolds(context: RunContext, condition: RunCondition): boolean {
  if (condition.is === 'violated') return countViolations(context, condition.property) > 0;
  return conditionHolds(context.ensemble, condition, {
    bindings: context.bound,
    oldEpoch: context.monitor.outcome.oldEpoch,
  });
}

/** Null counts those of every invariant. */
export function countViolations({ monitor }: RunContext, wanted: string | null): number {
  return monitor.checker.violations.filter(({ property }) => wanted === null || property === wanted).length;
}
