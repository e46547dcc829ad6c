/** Prepares a scenario's `always` and `eventually` conditions for the invariant that checks them. */
import { assert } from '../base/assert.ts';
import type { ApplicationRule } from '../properties/checks/application.ts';
import { parseCondition } from '../scenario/condition.ts';
import type { ScenarioDocument } from '../scenario/document.ts';
import { conditionHolds } from './conditions/evaluate-condition.ts';
import { scriptStateOf } from './driver.ts';
import { describeActualState } from './conditions/actual-state.ts';
import { runsPrograms } from '../scenario/programs/client-programs.ts';

export function listApplicationRules({ always = [], eventually = [] }: ScenarioDocument): ApplicationRule[] {
  return [...always.map((text) => makeRule('always', text)), ...eventually.map((text) => makeRule('eventually', text))];
}

function makeRule(kind: ApplicationRule['kind'], text: string): ApplicationRule {
  const condition = parseCondition(text);
  assert(condition !== null, 'the conditions were validated');
  return {
    kind,
    text,
    holds: (ensemble) => conditionHolds(ensemble, condition, scriptStateOf(ensemble.world)),
    describeActual: (ensemble) => describeActualState(ensemble, condition, scriptStateOf(ensemble.world).bindings),
  };
}

/** Whether the scenario has programs or rules of its own, which I-APP checks. */
export function isApplication(document: ScenarioDocument): boolean {
  return runsPrograms(document) || listApplicationRules(document).length > 0;
}
