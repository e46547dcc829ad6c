/**
 * Keeps a replay on the actual run's schedule. A line may wait for the effect of a fault that the replay leaves out.
 * Everything after it then comes too late, and the fault would be blamed for that alone.
 */

import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { followLines } from '../../simulation/line-observer.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { addObserver } from './replay.ts';

/**
 * How long each line that the run entered has waited, in microseconds. It's Infinity unless the line got what it waited
 * for.
 */
export type Waits = ReadonlyMap<ScriptLine, number>;

/** Cutting a wait short for less than this would change what the script does, and not only when. */
const SLACK_US = 1_000_000;

/** Fills the map as the simulation advances. */
export function logWaits(simulation: ScenarioSimulation, { lines }: Scenario): Waits {
  const waits = new Map<ScriptLine, number>();
  let enteredAt = 0;
  const follow = followLines(lines, (line, note, { at }) => {
    if (note.type === 'script' && note.what === 'entered') {
      enteredAt = at;
      waits.set(line, Infinity);
    } else if (note.type === 'script' && note.what === 'reached' && waits.has(line)) waits.set(line, at - enteredAt);
  });

  addObserver(simulation, ({ world }) => follow(world.record));
  return waits;
}

/** Limits the lines that held up a replay to the time that they actually took. Null if none did. */
export function withActualWaits(scenario: Scenario, actual: Waits, replayed: Waits): Scenario | null {
  let isHeldUp = false;
  const lines = scenario.lines.map((line) => {
    const within = actual.get(line) ?? Infinity;
    const took = replayed.get(line);
    const isLate =
      line.verb === 'until'
        ? (took ?? 0) > within + SLACK_US
        : line.verb === 'operation' && took === Infinity && within < Infinity;

    isHeldUp ||= isLate;
    const mayBeLate = isHeldUp && took === undefined && line.verb === 'until' && within < Infinity;
    return isLate || mayBeLate ? { ...line, within } : line;
  });
  return isHeldUp ? { ...scenario, lines } : null;
}
