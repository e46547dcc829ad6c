/** Makes the schedule for a run in lockstep, from a simulated run under the same conditions. */

import { runToEnd } from '../simulation/result.ts';
import type { LockstepSchedule } from './lockstep.ts';
import { openLikeRealRun, type SimulatedRun } from './simulated-run.ts';
import { StepRecorder } from './steps.ts';
import { firstViolationOf, isMissedDeadline, isSameViolation, failedWaits, violationsInOrder } from './verdict.ts';

/**
 * How long lockstep continues after the model's violation, in microseconds, because a real server may reveal it one
 * step later.
 */
const AFTER_VIOLATION_US = 100;

/** A schedule with more steps than this would exceed the run's time limit. */
const STEPS_MAX = 5000;

/**
 * Returns the steps that the server `real` takes in the model with these bugs. Returns null if there are too many, or
 * if one of the script's waits times out, because such a wait lasts longer with a real server.
 */
export function buildLockstepSchedule(
  { run: { scenario, seed }, result: model }: SimulatedRun,
  real: string,
  bugs: readonly string[],
): LockstepSchedule | null {
  const run = openLikeRealRun({ scenario, seed }, real, bugs);
  const recorder = new StepRecorder(run.ensemble.servers.findIndex(({ name }) => name === real));
  const result = runToEnd(run, (ensemble) => recorder.observe(ensemble));
  const violation =
    violationsInOrder(result).find((each) => isSameViolation(each, firstViolationOf(model))) ??
    firstViolationOf(result);
  if (violation === null && failedWaits(result).length > 0) return null;

  // Holding a server back could make it miss a deadline, so it then runs freely after the script.
  const isOverdue = violation !== null && isMissedDeadline(violation);
  const endsAt =
    violation === null
      ? result.virtualUs
      : isOverdue
        ? Math.min(violation.at, recorder.scriptAt)
        : violation.at + AFTER_VIOLATION_US;

  const steps = recorder.steps.filter(({ at }) => at <= endsAt);
  if (steps.length > STEPS_MAX) return null;

  const roles = steps.flatMap((step) =>
    step.type === 'pass' && (step.gate === 'state' || step.gate === 'established') ? [step.value] : [],
  );
  const needsInitLimit = roles.some((role, i) => role === 'LEADING' && roles[i + 1] === 'LOOKING');
  const { snapCount = null } = scenario.document.ensemble ?? {};
  return { steps, endsAt, snapCount, isLiveness: isOverdue && violation.property !== 'I-WLOST', needsInitLimit };
}
