/** Replays runs with and without the user's change, for a hunt that found nothing. */
import {
  altersScenario,
  observerWithoutRules,
  startChangedRunSearch,
  type ChangedRunSearch,
} from '../../../src/explain/changed-run/changed-run.ts';
import { logInternalError } from '../internal-error.ts';
import type { Jobs } from './jobs.ts';

export function startChangedRunJob({ settings, change }: Jobs['changedRun']['requested']): ChangedRunSearch {
  return startChangedRunSearch({
    settings,
    change,
    minimizes: true,
    observeUnchanged: observerWithoutRules(settings, change),
    attempt,
  });
}

export function runScenarioTrial({ scenarioText, settings, bug }: Jobs['alters']['requested']): boolean {
  return attempt(() => altersScenario(scenarioText, settings, bug)) === true;
}

/** A shortened scenario may be invalid, or make the user's rule throw. Both are InputErrors, so anything else is logged. */
function attempt<T>(work: () => T): T | null {
  try {
    return work();
  } catch (error) {
    logInternalError(error);
    return null;
  }
}
