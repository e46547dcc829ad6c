import { FAULT_SEARCH_PROPERTIES } from '../../src/properties/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { makeSeedRunner, type Counterexample } from '../../src/search/hunt/campaign.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

/** Runs a scenario with all the invariants that a hunt checks. */
export function runWithHuntedInvariants(text: string): RunResult {
  return runToEnd(openRun(parseScenario(text, 'scenario'), { check: FAULT_SEARCH_PROPERTIES }));
}

/** Returns what one seed of the default hunt finds in `fixed`. */
export function huntSeed(seed: number): Counterexample | null {
  return makeSeedRunner({
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'thorough',
    properties: [],
    ensemble: null,
  })(seed).find;
}
