/** Names the bugs of a run's release that made it fail. Someone who picks a preset usually asks about something else. */
import { findCausingBugs } from '../../explain/blamed-bugs.ts';
import { weighBugs } from '../../explain/blame.ts';
import { earliestViolation } from '../../explain/run-in-slices.ts';
import { presetMutations } from '../../mutations/presets.ts';
import type { Run, RunOptions } from '../../simulation/run-scenario.ts';
import { mutationTitle } from '../list/list.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ExecutedRun } from './execute.ts';

export interface ReleaseBugs {
  /** The first invariant that the scenario doesn't expect to be violated. */
  readonly property: string;
  /** Every bug that this run needs for the violation. */
  readonly ids: readonly string[];
  /** Those of them that are to blame. Each title starts with the ID. */
  readonly bugs: readonly { readonly id: string; readonly title: string }[];
  /** A sentence about the others; empty if there are none. */
  readonly aside: string;
}

/** Returns null unless the preset's own bugs account for the violation. */
export async function findReleaseBugs(
  run: Run,
  options: RunOptions,
  { result, isComplete }: ExecutedRun,
  terminal: Terminal,
): Promise<ReleaseBugs | null> {
  const violation = earliestViolation({ properties: result.unexpected });
  const known = (presetMutations(run.preset) ?? []).map(({ id }) => id);
  if (!isComplete || violation === null || known.length === 0) return null;
  const work = findCausingBugs(run.scenario, options, violation);
  let step = work.next();
  for (; step.done !== true; step = work.next()) if (await terminal.breathe()) return null;
  const ids = step.value;
  if (ids.length === 0 || !ids.every((id) => known.includes(id))) return null;
  const { blamed, aside } = weighBugs(ids, violation.property);
  return { property: violation.property, ids, bugs: blamed.map((id) => ({ id, title: mutationTitle(id) })), aside };
}
