/** Explains the shown branch's leading violation a slice at a time, so that the worker stays responsive while a long run is explained. */
import { explainWithReplays } from '../../src/explain/explain-violation.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { activeBranch, branchRunOptions, scenarioWithoutClicks, type Session } from './session.ts';
import { leadingViolationOf } from './violation.ts';

interface Progress {
  readonly property: string;
  readonly work: Generator<void, Explanation>;
  result: Explanation | null;
}

const inProgress = new WeakMap<ScenarioSimulation, Progress>();

/** While `isDone` is false, calling this again continues the work. A run without a violation has no explanation. */
export function continueExplanation(session: Session): { readonly explanation: Explanation | null; readonly isDone: boolean } {
  const branch = activeBranch(session);
  const { simulation } = branch;
  const violation = leadingViolationOf(branch);
  if (violation === null) return { explanation: null, isDone: true };
  const begun = inProgress.get(simulation);
  const state: Progress =
    begun?.property === violation.property
      ? begun
      : {
          property: violation.property,
          work: explainWithReplays(scenarioWithoutClicks(branch), branchRunOptions(session, branch), violation),
          result: null,
        };
  inProgress.set(simulation, state);
  if (state.result === null) {
    const step = state.work.next();
    if (step.done === true) state.result = step.value;
  }
  return { explanation: state.result, isDone: state.result !== null };
}
