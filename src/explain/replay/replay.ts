/**
 * Repeats a run without some of its script lines and clicks. Repairs stay in, because one that finds nothing broken
 * does nothing.
 */

import { isNodeRef, refsInLine } from '../../actions/line.ts';
import { assert } from '../../base/assert.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import type { RunInput } from '../../simulation/entry.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { openSimulation } from '../../simulation/simulation.ts';

/** What made a run act: a line of its script, or an input such as a click. */
export type Origin = ScriptLine | RunInput;

/** All that it takes to play a run from its beginning. */
export interface RunSource {
  readonly scenario: Scenario;
  readonly options: RunOptions;
}

export interface ReplayableRun extends RunSource {
  /** The run at any moment before the faults in question, with its later inputs still to come. It's only ever forked. */
  readonly start: ScenarioSimulation;
}

/** What a run's inputs did, which a replay needs in order to keep their moments and targets. */
export interface InputRecord {
  readonly events: number;
  /** The input with each role, such as `leader`, replaced by the server that had it. */
  readonly resolved: readonly RunInput[];
}

export function isScriptLine(origin: Origin): origin is ScriptLine {
  return 'verb' in origin;
}

/** Calls `observe` for each event, after the simulation's other observers. */
export function addObserver(simulation: ScenarioSimulation, observe: (ensemble: Ensemble) => void): void {
  const { onEvent } = simulation;
  simulation.onEvent = (ensemble) => {
    onEvent?.(ensemble);
    observe(ensemble);
  };
}

/** The inputs without the omitted ones. */
export function remainingInputs(
  inputs: readonly RunInput[],
  omitted: readonly Origin[],
  records: ReadonlyMap<Origin, InputRecord>,
): RunInput[] {
  let missingEvents = 0;
  return inputs.flatMap((input) => {
    const { events = 0, resolved = [input] } = records.get(input) ?? {};
    if (!omitted.includes(input)) {
      return resolved.map((each) => ({ ...each, after: Math.max(0, each.after - missingEvents) }));
    }
    missingEvents += events;
    return [];
  });
}

/** What the run is without the omitted lines, and with these inputs. */
export function replaySource(
  { scenario, options, start }: ReplayableRun,
  omitted: readonly Origin[],
  inputs: readonly RunInput[],
): RunSource {
  const lines = scenario.lines.map((line) => (omitted.includes(line) ? withoutEffect(line) : line));
  return {
    scenario: { ...scenario, lines, clicks: [] },
    options: { ...options, entries: () => [...start.log, ...inputs] },
  };
}

/**
 * A script is part of the world, so a replay with a different one has to start from the beginning. Null if that script
 * is invalid.
 */
export function openReplay({ scenario, options }: RunSource): ScenarioSimulation | null {
  try {
    return openSimulation(openRun(scenario, options));
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}

/** The line keeps its time, and the name that it defines for later lines. */
function withoutEffect(line: ScriptLine): ScriptLine {
  assert(line.verb !== 'until' && line.verb !== 'wait', 'only a line that acts is left out');
  const value = refsInLine(line)
    .filter(isNodeRef)
    .map(({ text }) => text);
  return line.as === undefined
    ? { ...line, client: null, verb: 'wait', value: 0 }
    : { ...line, client: null, verb: 'pick', value };
}
