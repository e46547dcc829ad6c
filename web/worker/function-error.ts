/** Explains the error with which a user's function ended the shown branch. */
import { explainProgramFailure } from '../../src/explain/program-failure.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { ExplanationStep } from '../../src/explain/steps/explanation.ts';
import type { InternalErrorReport } from '../protocol/protocol.ts';
import { activeBranch, branchRunOptions, scenarioWithoutClicks, type Session } from './session.ts';

const known = new WeakMap<InternalErrorReport, readonly ExplanationStep[]>();

export function listFunctionErrorSteps(session: Session): readonly ExplanationStep[] {
  const { bug } = session;
  if (bug?.functionError === undefined) return [];

  const branch = activeBranch(session);
  const symptom = { event: bug.event, title: bug.functionError.replaceAll('`', '') };
  const steps =
    known.get(bug) ??
    runToCompletion(explainProgramFailure(scenarioWithoutClicks(branch), branchRunOptions(session, branch), symptom));
  known.set(bug, steps);
  return steps;
}
