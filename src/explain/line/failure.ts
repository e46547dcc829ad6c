/** Picks the failed line to explain, and plays a run up to its failure. */

import { notesOf } from '../../actions/note.ts';
import type { Expectation } from '../../scenario/document.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { failsRun, type ExpectationResult } from '../../simulation/outcome.ts';
import { buildRunResult } from '../../simulation/result.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { isSamePlace } from '../replay/suspects.ts';
import { runInSlices } from '../run-in-slices.ts';

/** The entry of `expect` at this place; undefined for a line of the script. */
export function expectationAt({ document, placeOf }: Scenario, place: SourceLocation): Expectation | undefined {
  return document.expect?.find((_, i) => isSamePlace(placeOf(['expect', i]), place));
}

/** The conditions and limits of the line at this place. */
export function listConditionTexts(scenario: Scenario, place: SourceLocation): readonly string[] {
  const entry = expectationAt(scenario, place);
  const line = scenario.lines.find((each) => isSamePlace(each.place, place));
  if (entry !== undefined) return [expectedCondition(entry) ?? ''];
  return line === undefined ? [] : conditionTexts(line);
}

export function conditionTexts(line: ScriptLine): readonly string[] {
  if (line.verb === 'until') return [line.value];
  return line.verb === 'check' ? line.value : [];
}

/**
 * The script's come first, since `expect` is about where it ends. A violation or a fault that didn't happen has no
 * history, so it's left out.
 */
export function listFailedLines(scenario: Scenario, results: readonly ExpectationResult[]): ExpectationResult[] {
  const failed = results
    .filter((result) => failsRun(result) && result.isUnfired !== true)
    .map((result) => ({ result, entry: expectationAt(scenario, result.place) }));
  const inScript = failed.filter(({ entry }) => entry === undefined);
  return [...inScript, ...failed.filter(({ entry }) => entry !== undefined && !('violates' in entry))].map(
    ({ result }) => result,
  );
}

/**
 * Plays a run until the line at `place` has failed, or has passed in all its turns, and returns its failure or null. It
 * returns undefined if the run doesn't get that far by event `last`, or by its end. `run` may be any run of the same
 * scenario.
 */
export function* playToVerdict(
  run: Run,
  simulation: ScenarioSimulation,
  place: SourceLocation,
  last: number,
): Generator<void, ExpectationResult | null | undefined> {
  const { ensemble, monitor } = simulation;
  const { decided, calls } = monitor.outcome;
  const { lines } = run.scenario;
  const isHere = (index: number): boolean => lines[index] !== undefined && isSamePlace(lines[index].place, place);
  const isFailure = (result: ExpectationResult): boolean => failsRun(result) && isSamePlace(result.place, place);
  // A workload can fail long after the script has moved on.
  const lastTurn = lines.findLastIndex(({ verb }, i) => verb !== 'workload' && isHere(i));
  const isPast = (): boolean =>
    lastTurn !== -1 && scriptStateOf(ensemble.world).line > lastTurn && ![...calls.values()].some(isHere);
  let seen = 0;
  let failure: ExpectationResult | undefined;
  const stops = (): boolean => {
    if (decided.length > seen) failure = decided.slice(seen).find(isFailure);
    seen = decided.length;
    return failure !== undefined || (notesOf(ensemble.world.record).length > 0 && isPast());
  };

  yield* runInSlices(simulation, last, { stops });
  if (failure !== undefined || isPast()) return failure ?? null;
  if (ensemble.world.events >= last) return undefined;

  const atEnd = buildRunResult({ ...run, ensemble, monitor }, simulation).expectations.find(isFailure);
  return atEnd ?? (lastTurn === -1 ? null : undefined);
}
