// Minimizes a failing scenario and explains it. This is a module of its own so that it can be built with the planted
// bugs.

import { notesOf } from '../../src/actions/note.ts';
import { explainViolation } from '../../src/explain/explain-violation.ts';
import { findPreventingChanges, type PreventingMessage } from '../../src/explain/prevention.ts';
import { runToCompletion } from '../../src/explain/run-in-slices.ts';
import type { Explanation } from '../../src/explain/steps/explanation.ts';
import { FAULT_SEARCH_PROPERTIES } from '../../src/properties/catalog.ts';
import { formatScenarioYaml } from '../../src/scenario/format.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readRunKeys } from '../../src/search/shrink/document.ts';
import { currentShrinkResult, prepareShrinkJob } from '../../src/search/shrink/shrink.ts';
import { runToEnd, type RunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { operationText } from '../../src/text/narration/operations.ts';

export interface MinimizedStory {
  readonly explanation: Explanation;
  /** The requests up to the violation, as in a script. */
  readonly requests: readonly string[];
}

const FILE = 'planted.yaml';

/** Returns null if the scenario violates none of the invariants in `check`. */
export function tellMinimized(
  text: string,
  candidates: number,
  check = FAULT_SEARCH_PROPERTIES,
): MinimizedStory | null {
  const findViolation = ({ properties }: RunResult) =>
    properties
      .flatMap(({ id, violation }) => (check.includes(id) && violation !== null ? violation : []))
      .sort((a, b) => a.event - b.event)[0];

  const whole = parseScenario(text, FILE);
  const found = findViolation(runToEnd(openRun(whole, { check })));
  if (found === undefined) return null;

  const job = prepareShrinkJob(
    formatScenarioYaml({ ...readRunKeys(whole), expect: [{ violates: found.property }] }),
    FILE,
  )!;

  for (let tried = 0; tried < candidates && job.passes.next().done !== true; tried++);
  const scenario = parseScenario(currentShrinkResult(job).text, FILE);

  const sent: { event: number; request: string }[] = [];
  const result = runToEnd(openRun(scenario), ({ world: { record } }) => {
    for (const note of notesOf(record)) {
      if (note.type === 'client-invoked') sent.push({ event: record.id, request: operationText(note.operation) });
    }
  });

  const violation = findViolation(result)!;
  return {
    explanation: runToCompletion(explainViolation(scenario, {}, violation)),
    requests: sent.filter(({ event }) => event <= violation.event).map(({ request }) => request),
  };
}

export function findPreventingDelay(text: string): PreventingMessage | null {
  return findPreventingChanges(parseScenario(text, FILE))!.message;
}
