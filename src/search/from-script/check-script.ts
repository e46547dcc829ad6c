/** Checks a scenario before a hunt continues from it, so that a mistake is reported once, and not once for each seed. */

import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { refuseUnread } from '../../scenario/uses.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { playScript } from './starting-point.ts';

/**
 * Throws InputError if the file has a key that a hunt would ignore, or fails its own checks. Random faults change the
 * outcome, so this run without them is the only one that `expect` can judge.
 */
export function checkHuntedScript(scenario: Scenario): void {
  refuseUnread(scenario, 'hunt');

  const results =
    scenario.document.expect === undefined
      ? playScript(scenario, {}).simulation.monitor.outcome.decided
      : runToEnd(openRun(scenario)).expectations;
  const failed = results.find(failsRun);
  if (failed === undefined) return;

  throw new InputError(
    failed.place,
    `"${failed.text}" fails before the hunt adds any fault (${failed.found}). Correct or remove it. \`zablab run\` says why`,
  );
}
