/**
 * Explains a scenario's leading violation exactly as the workbench will, with a view model of the ensemble at each
 * step.
 */
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import type { Explanation } from '../../../src/explain/steps/explanation.ts';
import { knownExplanation } from '../facts/branch-facts.ts';
import { continueExplanation } from '../facts/explanation.ts';
import { leadingViolationOf } from '../facts/findings.ts';
import { continueForecast } from '../facts/forecast.ts';
import { openSession } from '../perform-action.ts';
import { moveTo } from '../seek.ts';
import { goTo, activeBranch } from '../session.ts';
import { frameAt } from '../frame.ts';

export interface ExplainedRun {
  readonly explanation: Explanation;
  /** The ensemble as each step's title leaves it. */
  readonly stages: readonly StageViewModel[];
}

/** Returns null if the run violates no invariant. */
export function explainFile(text: string): ExplainedRun | null {
  const session = openSession({ text, file: 'scenario' });
  while (continueForecast(session));
  while (moveTo(session, { violation: true }) !== undefined);
  const violation = leadingViolationOf(activeBranch(session));
  if (violation === null) return null;

  while (continueExplanation(session, violation));
  const explanation = knownExplanation(activeBranch(session));
  if (explanation === null) return null;

  const stages = explanation.steps.map(({ event, until = event, kind, title, text }) => {
    goTo(session, until);
    const { stage } = frameAt(session, { logs: null, list: null, timeline: null });
    return kind !== 'violation' && /epoch/i.test(title + text) ? withEpochs(stage) : stage;
  });

  return { explanation, stages };
}

/** A small card has room for a znode or an epoch. A new leader's is the one that it was elected with. */
function withEpochs(stage: StageViewModel): StageViewModel {
  return { ...stage, subject: null, servers: stage.servers.map((server) => ({ ...server, isLeaderElect: false })) };
}
