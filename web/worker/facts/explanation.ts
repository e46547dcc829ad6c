/** Explains a violation of the shown branch. */
import { explainWithReplays } from '../../../src/explain/explain-violation.ts';
import type { Violation } from '../../../src/properties/catalog.ts';
import { nameFault } from '../../text/replays.ts';
import { activeBranch, branchRunOptions, scenarioWithoutClicks, type Session } from '../session.ts';
import { continueTask, explainedInputs, explanationTask } from './findings.ts';

/** Does one slice of the work, and returns whether more is left. */
export function continueExplanation(session: Session, violation: Violation): boolean {
  const branch = activeBranch(session);
  return continueTask(explanationTask(branch, violation), () => {
    const inputs = explainedInputs(branch, violation);
    const options = { ...branchRunOptions(session, branch), entries: () => inputs };
    return explainWithReplays(scenarioWithoutClicks(branch), options, violation, nameFault);
  });
}
