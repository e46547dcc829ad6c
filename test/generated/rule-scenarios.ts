// For each rule, the built-in scenarios that an inconclusive hunt can suggest.

import { listBuiltInScenarios, readBuiltInScenario } from '../../src/cli/io/scenario-input.ts';
import { MUTATIONS } from '../../src/mutations/catalog.ts';
import { editedRules } from '../../src/mutations/custom-mutations.ts';
import { observeDecisionResults } from '../../src/mutations/observe-decisions.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { playScript, scriptHuntProperties } from '../../src/search/from-script/starting-point.ts';
import { isApplication } from '../../src/simulation/application-rules.ts';
import { bugScenarioId } from '../../src/text/bugs/entry.ts';

/**
 * A rule matters most in the scenarios of the bugs that edit it. Any other rule gets the first scenario that consults
 * it.
 */
export function scenariosByRule(): Record<string, string[]> {
  const names = ['failures/', 'bugs/'].flatMap((folder) =>
    listBuiltInScenarios().filter((name) => name.startsWith(folder)),
  );
  const played = names.map((name) => ({ name, rules: consultedRules(name) }));

  const entries = [...new Set(played.flatMap(({ rules }) => rules))].toSorted().map((rule) => {
    const consulting = played.filter(({ rules }) => rules.includes(rule)).map(({ name }) => name);
    const ofBugs = MUTATIONS.filter(({ edits }) => editedRules(edits).includes(rule))
      .toSorted((a, b) => a.edits.length + (a.beside?.length ?? 0) - b.edits.length - (b.beside?.length ?? 0))
      .map(bugScenarioId)
      .filter((name) => consulting.includes(name));
    return [rule, ofBugs.length > 0 ? ofBugs : consulting.slice(0, 1)] as const;
  });
  return Object.fromEntries(entries);
}

/**
 * Plays the script without its bugs, because `--bug` replaces them. Returns nothing if a hunt from it would test
 * something else.
 */
function consultedRules(name: string): string[] {
  const scenario = parseScenario(readBuiltInScenario(name), name);
  if (isApplication(scenario.document) || (scenario.document.preset ?? 'fixed') !== 'fixed') return [];

  const rules = new Set<string>();
  const { simulation } = playScript(scenario, {
    mutations: [],
    check: scriptHuntProperties(scenario),
    wrapDecisions: (table) => observeDecisionResults(table, (decided) => rules.add(decided.name)),
  });

  return simulation.monitor.checker.violations.length > 0 ? [] : [...rules];
}
