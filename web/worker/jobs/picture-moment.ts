/** Computes a still picture of one event of a run, as the workbench shows it there. */
import { labeledStepsAt } from '../../../src/explain/steps/callouts.ts';
import type { ExplanationStep, ViolationMark } from '../../../src/explain/steps/explanation.ts';
import type { LiveViewModel } from '../../../src/view/live/view-model.ts';
import type { StageViewModel } from '../../../src/view/stage/stage.ts';
import { knownExplanation } from '../facts/branch-facts.ts';
import { continueExplanation } from '../facts/explanation.ts';
import { leadingViolationOf } from '../facts/findings.ts';
import { frameAt } from '../frame.ts';
import { openSession } from '../perform-action.ts';
import { activeBranch, type Session } from '../session.ts';

export interface PicturedMoment {
  readonly stage: StageViewModel;
  readonly time: number;
  readonly marks: readonly ViolationMark[];
  /** The steps whose callouts to draw. */
  readonly steps?: readonly ExplanationStep[];
  readonly live?: LiveViewModel;
}

/** A violation's marks take several replays, so `onUnmarked` first gets the picture without them. */
export function pictureMoment(
  text: string,
  event: number,
  onUnmarked: (moment: PicturedMoment) => void,
): PicturedMoment {
  const session = openSession({ text, file: 'scenario', event });
  const branch = activeBranch(session);
  const unmarked = pictureCursor(session);
  const violation = leadingViolationOf(branch);
  if (violation?.event !== event) return unmarked;

  // Until the explanation names the harmed item, an application's picture would show an innocent one.
  if (violation.property !== 'I-APP') onUnmarked(unmarked);
  while (continueExplanation(session, violation));
  const explanation = knownExplanation(branch);
  if (explanation === null) return unmarked;

  // A callout would say what a sealed bug does, which is the student's to explain.
  const isSealed = branch.run.mutations.some((mutation) => mutation.isSealed === true);
  return {
    ...pictureCursor(session),
    marks: explanation.marks,
    steps: isSealed ? [] : labeledStepsAt(explanation.steps, event),
  };
}

function pictureCursor(session: Session): PicturedMoment {
  const { stage, live } = frameAt(session, { logs: null, list: null, timeline: null });
  return { stage, live, time: session.time, marks: [] };
}
