/** Explains a scenario's leading violation exactly as the workbench will, with a view model of the ensemble at each step. */
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import type { Explanation } from '../../../src/explain/steps/explanation.ts';
import { openSession } from '../perform-action.ts';
import { continueExplanation } from '../explanation.ts';
import { goTo, eventCount } from '../session.ts';
import { frameAt } from '../frame.ts';
import { moveToViolation } from '../violation.ts';

export interface ExplainedRun {
  readonly explanation: Explanation;
  /** The ensemble at each step. */
  readonly stages: readonly StageViewModel[];
}

/** Returns null if the run violates no invariant. */
export function explainFile(text: string): ExplainedRun | null {
  const session = openSession({ text, file: 'scenario' });
  for (let length = -1; length !== eventCount(session); moveToViolation(session)) length = eventCount(session);
  let result = continueExplanation(session);
  while (!result.isDone) result = continueExplanation(session);
  const { explanation } = result;
  if (explanation === null) return null;
  const stages = explanation.steps.map(({ event }) => {
    goTo(session, event);
    return frameAt(session, { logs: null, list: null, timeline: null }).stage;
  });
  return { explanation, stages };
}
