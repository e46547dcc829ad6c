/** Chooses a built-in scenario from which a hunt reaches a change that random runs didn't. */

import { findMutation } from '../../mutations/catalog.ts';
import { bugScenarioId } from '../../text/bugs/entry.ts';
import { listUntestedRules, type BugEffect } from './effect.ts';
import RULE_SCENARIOS from './rule-scenarios.generated.json' with { type: 'json' };

interface ScenarioSuggestion {
  readonly scenario: string;
  /** A changed rule that its script consults. */
  readonly rule: string;
}

export interface UntestedBug {
  readonly bug: string;
  readonly suggestion: ScenarioSuggestion | null;
}

const SCENARIOS_BY_RULE: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(RULE_SCENARIOS));

/** A scenario that's worth suggesting only if the bug changes its run. */
export interface ScenarioTrial {
  readonly bug: string;
  readonly scenario: string;
}

/** A rule is rare if at most one in this many runs consulted it. */
const RARE_ONE_IN = 10;

/** Returns the bugs that have untested rules. `script` is the hunt's, which isn't suggested again. */
export function listUntestedBugs(
  effects: readonly BugEffect[],
  script: string | undefined,
  isAltered: (trial: ScenarioTrial) => boolean,
): UntestedBug[] {
  return effects
    .filter((effect) => listUntestedRules(effect).length > 0)
    .map((effect) => {
      const { bug } = effect;
      const best = listCandidates(effect, script).find(
        ({ scenario, needsTrial }) => !needsTrial || isAltered({ bug, scenario }),
      );
      return { bug, suggestion: best === undefined ? null : { scenario: best.scenario, rule: best.rule } };
    });
}

/** Returns every trial that listUntestedBugs may ask about. */
export function listScenarioTrials(effects: readonly BugEffect[], script: string | undefined): ScenarioTrial[] {
  return effects.flatMap((effect) =>
    listCandidates(effect, script).flatMap(({ scenario, needsTrial }) =>
      needsTrial ? [{ bug: effect.bug, scenario }] : [],
    ),
  );
}

/** Returns the bugs for the suggested hunt, because some show only beside others. */
export function withEnablingBugs(ids: readonly string[]): string[] {
  return [...new Set([...ids, ...ids.flatMap((id) => findMutation(id)?.beside ?? [])])];
}

/** Returns the bug's own scenario, and then those of its untested rules, the least consulted first. */
function listCandidates(
  effect: BugEffect,
  script: string | undefined,
): (ScenarioSuggestion & { readonly needsTrial: boolean })[] {
  const ownScenario = bugScenarioId({ id: effect.bug });
  // If the script already consults a rule, only the user knows what else it takes.
  const unreached = listUntestedRules(effect).filter(({ consulted }) => script === undefined || consulted === 0);
  return unreached
    .toSorted((a, b) => a.consulted - b.consulted)
    .flatMap(({ rule, consulted }) => {
      // Random runs consult a common rule too, so a scenario has to do more than that.
      const isCommon = consulted * RARE_ONE_IN > effect.runs;
      return (SCENARIOS_BY_RULE.get(rule) ?? []).map((scenario) => ({
        scenario,
        rule,
        needsTrial: isCommon && scenario !== ownScenario,
      }));
    })
    .toSorted((a, b) => Number(b.scenario === ownScenario) - Number(a.scenario === ownScenario));
}
