/** Finds the moment at which to show a run of a student's script. */

import { failsRun } from '../simulation/outcome.ts';
import { runToEnd, type RunResult } from '../simulation/result.ts';
import type { Run } from '../simulation/run-scenario.ts';

/** Plays the whole run. `event` is that of its violation, its first failed line, or else its end. */
export function runAndLocateFailure(run: Run): { readonly result: RunResult; readonly event: number } {
  let failedAt: number | undefined;
  const result = runToEnd(run, ({ world }) => {
    if (run.monitor.outcome.decided.some(failsRun)) failedAt ??= world.events;
  });
  return { result, event: result.violation?.violation?.event ?? failedAt ?? result.events };
}
