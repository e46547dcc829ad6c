/** Checks a scenario before a hunt continues from it, so that a mistake is reported once, and not once for each seed. */

import { invariantLabel } from '../../properties/names.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { refuseUnread } from '../../scenario/uses.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { runToEnd } from '../../simulation/result.ts';
import { openRun } from '../../simulation/run-scenario.ts';
import { playScript } from './starting-point.ts';

/**
 * Throws InputError if the file has a key that a hunt would ignore, or fails its own checks. Random faults change the
 * outcome, so this run without them is the only one that `expect` can judge. A violation during the script may
 * be why a check fails, and a hunt that `checksAll` invariants reports it instead.
 */
export function checkHuntedScript(scenario: Scenario, checksAll = true): void {
  refuseUnread(scenario, 'hunt');

  const { outcome, checker } = playScript(scenario, {}).simulation.monitor;
  if (checksAll && checker.violations.length > 0) return;

  const result = scenario.document.expect === undefined ? null : runToEnd(openRun(scenario));
  const failed = (result?.expectations ?? outcome.decided).find(failsRun);
  if (failed === undefined) return;

  const violated = checker.violations[0]?.property ?? result?.violation?.id;
  const advice = violated === undefined ? 'Correct or remove it' : `That run violates ${invariantLabel(violated)}`;
  throw new InputError(
    failed.place,
    `"${failed.text}" fails before the hunt adds any fault (${failed.found}). ${advice}. \`zablab run\` says why`,
  );
}
