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

/** Returns the bugs that have untested rules. `script` is the hunt's, which isn't suggested again. */
export function listUntestedBugs(effects: readonly BugEffect[], script: string | undefined): UntestedBug[] {
  return effects
    .map((effect) => ({ bug: effect.bug, rules: listUntestedRules(effect) }))
    .filter(({ rules }) => rules.length > 0)
    .map(({ bug, rules }) => {
      // If the script already consults a rule, only the user knows what else it takes.
      const unreached = rules.filter(({ consulted }) => script === undefined || consulted === 0);
      return { bug, suggestion: suggestScenario(bug, unreached) };
    });
}

/** Returns the bugs for the suggested hunt, because some show only beside others. */
export function withEnablingBugs(ids: readonly string[]): string[] {
  return [...new Set([...ids, ...ids.flatMap((id) => findMutation(id)?.beside ?? [])])];
}

/** Returns the bug's own scenario, or else one for its least consulted rule. Null if none is known. */
function suggestScenario(bug: string, rules: BugEffect['rules']): ScenarioSuggestion | null {
  const candidates = rules
    .toSorted((a, b) => a.consulted - b.consulted)
    .flatMap(({ rule }) => (SCENARIOS_BY_RULE.get(rule) ?? []).map((scenario) => ({ scenario, rule })));
  return candidates.find(({ scenario }) => scenario === bugScenarioId({ id: bug })) ?? candidates[0] ?? null;
}
