/** Names the bugs of a run's release that made it fail. Someone who picks a preset usually asks about something else. */
import { presetMutations } from '../mutations/presets.ts';
import type { RunResult } from '../simulation/result.ts';
import type { Run, RunOptions } from '../simulation/run-scenario.ts';
import { isModelOnly, modelOnlyMark } from '../text/bugs/model-only.ts';
import { weighBugs } from './blame.ts';
import { findCausingBugs } from './blamed-bugs.ts';
import { earliestViolation } from './run-in-slices.ts';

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

export function bugNoun({ bugs }: ReleaseBugs): string {
  return bugs.some(({ id }) => isModelOnly(id)) ? 'modeled bug' : 'known bug';
}

export function releaseBugsText({ preset }: Run, known: ReleaseBugs | null): string {
  if (known === null) return '';
  const { property, bugs, aside } = known;
  const cause = bugs.length === 1 ? `a ${bugNoun(known)}` : `a combination of ${bugs.length} ${bugNoun(known)}s`;
  return `  The ${property} violation comes from ${cause} of ${preset}:\n${bugs.map(({ id, title }) => `    ${title}${modelOnlyMark(id)}\n`).join('')}${aside === '' ? '' : `  ${aside}\n`}`;
}
