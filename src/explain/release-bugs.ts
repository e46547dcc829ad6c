/** Names the bugs of a run's release that made it fail. Someone who picks a preset usually asks about something else. */

import { presetMutations } from '../mutations/presets.ts';
import type { ReleaseBugs } from '../simulation/release-bugs-text.ts';
import type { RunResult } from '../simulation/result.ts';
import type { Run, RunOptions } from '../simulation/run-scenario.ts';
import { weighBugs } from './blame.ts';
import { findCausingBugs } from './blamed-bugs.ts';
import { earliestViolation } from './run-in-slices.ts';

/** Returns null unless the preset's own bugs account for the violation. */
export function* blameRelease(
  run: Run,
  options: RunOptions,
  result: RunResult,
  titleOf: (id: string) => string,
): Generator<void, ReleaseBugs | null> {
  const violation = earliestViolation({ properties: result.unexpected });
  const known = (presetMutations(run.preset) ?? []).map(({ id }) => id);
  if (violation === null || known.length === 0) return null;

  const ids = yield* findCausingBugs(run.scenario, options, violation);
  if (ids.length === 0 || !ids.every((id) => known.includes(id))) return null;

  const { blamed, aside } = weighBugs(ids, violation.property);
  return { property: violation.property, ids, bugs: blamed.map((id) => ({ id, title: titleOf(id) })), aside };
}
