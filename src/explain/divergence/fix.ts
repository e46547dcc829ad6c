/** The run that a violation is compared with: the same one without the bugs that are responsible for it. */

import type { DecisionTable } from '../../mutations/mutation.ts';
import { presetMutations } from '../../mutations/presets.ts';
import type { Violation } from '../../properties/catalog.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { combineBugs } from '../../search/hunt/required-mutations.ts';
import { repeatsViolation } from '../../search/hunt/responsible-bugs.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { findCausingBugs } from '../blamed-bugs.ts';
import { optionsWithoutBugs } from './first-difference.ts';

export interface Fix {
  /** IDs of the fixed bugs. Empty if none is known to be responsible. */
  readonly bugs: readonly string[];
  readonly options: RunOptions;
  readonly decisions: DecisionTable;
  /** Whether the fixed run still has bugs, which may break other rules. */
  readonly hasOtherBugs: boolean;
}

/**
 * Returns the responsible bugs, followed by other sets of bugs that cause the same violation once the earlier ones are
 * fixed. It lists them all, because a fix that left one out would fail too.
 */
export function* findCauses(
  scenario: Scenario,
  options: RunOptions,
  violation: Violation,
): Generator<void, (readonly string[])[]> {
  const causes: (readonly string[])[] = [];
  for (let remaining = options; ;) {
    const bugs = yield* findCausingBugs(scenario, remaining, violation);
    if (bugs.every((id) => causes.flat().includes(id))) break;

    causes.push(bugs);
    const fix = fixBugs(scenario, options, causes.flat());
    remaining = fix.options;
    if (!fix.hasOtherBugs || !(yield* repeatsViolation(scenario, remaining, violation))) break;
  }
  return causes;
}

/** Without `bugs`, it fixes those that were added to the release, or else the whole release. */
export function fixBugs(scenario: Scenario, options: RunOptions, bugs: readonly string[]): Fix {
  const fixed = { ...options, ...(optionsWithout(scenario, options, bugs) ?? optionsWithoutBugs(scenario, options)) };
  const { ensemble, mutations } = openRun(scenario, fixed);
  return { bugs, options: fixed, decisions: ensemble.spec.decisions, hasOtherBugs: mutations.length > 0 };
}

function optionsWithout(scenario: Scenario, options: RunOptions, bugs: readonly string[]): RunOptions | null {
  const { preset, mutations } = openRun(scenario, options);
  const others = mutations.filter(({ id }) => !bugs.includes(id));
  if (bugs.length === 0 || combineBugs(others) === null) return null;

  const released = presetMutations(preset) ?? [];
  if (released.some(({ id }) => bugs.includes(id))) return { preset: 'fixed', mutations: others.map(({ id }) => id) };
  return { mutations: others.filter((bug) => !released.includes(bug)).map(({ id }) => id) };
}
