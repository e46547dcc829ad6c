import { FAULT_SEARCH_PROPERTIES } from '../../src/properties/catalog.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { RunResult } from '../../src/simulation/result.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';

/** Runs a scenario with all the invariants that a hunt checks. */
export function runWithHuntedInvariants(text: string): RunResult {
  return runToEnd(openRun(parseScenario(text, 'scenario'), { check: FAULT_SEARCH_PROPERTIES }));
}
