/** Says which of two compared runs passes its script, as `zablab run` would. */
import { failsRun } from '../../src/simulation/outcome.ts';
import { expectsViolation, FORECAST_SLICE_EVENTS, forecastTask } from './facts/findings.ts';
import { continueForecast } from './facts/forecast.ts';
import { EVENTS_PER_REQUEST, type Branch, type Session } from './session.ts';

export interface ScriptVerdict {
  readonly isOk: boolean;
  /** The first line that fails; null if none does. */
  readonly failed: string | null;
}

/** A number says how far the runs have been played, while their ends aren't known yet. Null if there's nothing to pass. */
export type ScriptVerdicts = Readonly<Record<'mine' | 'theirs', ScriptVerdict>> | number | null;

export function judgeScripts(session: Session, mine: Branch, theirs: Branch): ScriptVerdicts {
  const both = [mine, theirs];
  const hasChecks =
    (mine.run.scenario.document.expect ?? []).length > 0 ||
    both.some(({ eventLog }) => eventLog.live.failedLines.length > 0);
  // A bug's script passes by failing, and a demonstration's wasn't written for the user's faults.
  if (!hasChecks || expectsViolation(mine) || mine.eventLog.live.isDemonstration) return null;

  for (const branch of both) {
    const alone = { ...session, branches: [branch], active: 0 };
    for (let events = 0; events < EVENTS_PER_REQUEST; events += FORECAST_SLICE_EVENTS) continueForecast(alone);
  }

  const tasks = both.map(forecastTask);
  if (tasks.some(({ isDone }) => !isDone)) return tasks.reduce((sum, { slices }) => sum + slices, 0);

  const [one, other] = tasks.map(
    ({ result }) => result && { isOk: result.result.isOk, failed: result.result.missed.find(failsRun)?.text ?? null },
  );
  return one && other ? { mine: one, theirs: other } : null;
}
