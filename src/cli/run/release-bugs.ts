/** Finds the bugs of a run's release that made it fail, unless the user interrupts. */

import { blameRelease } from '../../explain/release-bugs.ts';
import type { ReleaseBugs } from '../../simulation/release-bugs-text.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import type { Terminal } from '../io/terminal.ts';
import { mutationTitle } from '../list/list.ts';
import type { ExecutedRun } from './execute.ts';

/** Returns null unless the preset's own bugs account for the violation. */
export async function findReleaseBugs(
  run: Run,
  options: RunOptions,
  { result, isComplete }: ExecutedRun,
  terminal: Terminal,
): Promise<ReleaseBugs | null> {
  if (!isComplete) return null;

  const work = blameRelease(run, options, result, mutationTitle);
  let step = work.next();
  for (; step.done !== true; step = work.next()) if (await terminal.breathe()) return null;
  return step.value;
}
