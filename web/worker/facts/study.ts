/**
 * Works out the shown branch's facts. Each comes from a separate run, so it doesn't depend on where the cursor has
 * been.
 */
import { outlineOfRun } from '../../../src/simulation/outline.ts';
import { activeBranch, reopenRun, type Session } from '../session.ts';
import { findMissingFact } from './branch-facts.ts';
import { outlineTask } from './findings.ts';
import { continueForecast } from './forecast.ts';
import { InputError } from '../../../src/scenario/input-error.ts';

/** Does one slice of the work. Most runs have no violation, so the code that explains one loads only when it's needed. */
export async function continueStudy(session: Session): Promise<void> {
  try {
    await studyMissingFact(session);
  } catch (error) {
    // The shown run reports an error in a user's code once it gets there.
    if (!(error instanceof InputError)) throw error;
  }
}

async function studyMissingFact(session: Session): Promise<void> {
  const branch = activeBranch(session);
  const missing = findMissingFact(session);

  if (missing?.kind === 'outline') {
    const task = outlineTask(branch);
    task.isDone = true;
    task.result = outlineOfRun(reopenRun(session, branch));
  } else if (missing?.kind === 'forecast') {
    continueForecast(session);
  } else if (missing?.kind === 'explanation') {
    const { continueExplanation } = await import('./explanation.ts');
    continueExplanation(session, missing.violation);
  }
}
