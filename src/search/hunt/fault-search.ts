/**
 * Hunts from a moment of the workbench's open run. The result is a short list of clicks that leads the run from there
 * to a violation.
 */

import type { PropertyId, Violation } from '../../properties/catalog.ts';
import type { ManualAction } from '../../scenario/click.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { readClicks } from '../../simulation/parse-line.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation, forkSimulation, scheduleInputs } from '../../simulation/simulation.ts';
import { continueAtRandom } from '../from-script/random-continuation.ts';
import { playScript, playToEvent, shareStartingPoint, type StartingPoint } from '../from-script/starting-point.ts';
import { hasWalks, walkApplication, type WalkBatch } from '../from-script/walk/batch.ts';
import { minimizeClicks } from '../shrink/clicks.ts';
import { withKey, type PlainMapping } from '../shrink/document.ts';
import { timeOf } from '../shrink/inline-clicks.ts';
import { isWantedViolation } from '../shrink/oracle.ts';
import { extendedEndUs } from '../shrink/state.ts';
import { mergeFindings, type ProgramFindings } from './program-findings.ts';

export interface FaultSearchResult {
  readonly property: PropertyId;
  /** Number of the event that violates the property. */
  readonly event: number;
  /** Actions that cause the violation. Empty if the run violates the property without them. */
  readonly clicks: readonly ManualAction[];
}

/** Progress of a search. */
export interface FaultSearchProgress {
  tries: number;
  programs?: ProgramFindings | undefined;
  /** Set as soon as a run fails, and again once it's minimized. */
  found: FaultSearchResult | null;
}

export interface RunningFaultSearch {
  readonly search: FaultSearchProgress;
  /**
   * Runs one fork per iteration: first with new seeds until an invariant is violated, then with fewer actions to
   * minimize the result. Ends only after a violation is found.
   */
  readonly steps: Generator<void>;
}

/**
 * Starts a search after event number `event`, or with null, after the script. Each worker begins at seed `first` and
 * advances by `every`.
 */
export function startFaultSearch(
  scenario: Scenario,
  options: RunOptions,
  event: number | null,
  first = 1,
  every = 1,
): RunningFaultSearch {
  const search: FaultSearchProgress = { tries: 0, found: null };
  const play = (): StartingPoint =>
    event === null ? playScript(scenario, options) : playToEvent(scenario, options, event);
  return { search, steps: searchForks(search, scenario, play, first, every) };
}

function* searchForks(
  search: FaultSearchProgress,
  scenario: Scenario,
  play: () => StartingPoint,
  first: number,
  every: number,
): Generator<void> {
  const withStart = shareStartingPoint();
  for (let seed = first; search.found === null; seed += every) {
    let run = withStart(play, (start) => continueAtRandom(start, seed, { strategy: 'episodes', properties: [] }));
    search.programs = mergeFindings([search.programs, run.programs]);
    if (run.violation === null && hasWalks(scenario, seed, run.events)) {
      run = (yield* walkSeed(search, play(), seed, run.events)) ?? run;
    }

    const { clicks, violation } = run;
    search.tries += 1;
    yield;
    if (violation === null) continue;

    const start = play();
    // The workbench can't show a violation that only the end of a run reveals.
    search.found = replayClicks(start, clicks, violation);
    if (search.found === null) continue;

    let fewest: readonly PlainMapping[] = clicks;
    // One pass may only halve a gap.
    for (let end = Infinity; timeOf(fewest.at(-1) ?? {}) < end;) {
      end = timeOf(fewest.at(-1) ?? {});
      fewest = yield* minimizeClicks(fewest, start.simulation.ensemble.world.now, function* (fewer) {
        yield;
        return replayClicks(start, fewer, violation) !== null;
      });
    }

    search.found = replayClicks(start, fewest, violation);
  }
}

/** Returns the walk that failed, if any. A batch takes seconds, so the progress follows each walk. */
function* walkSeed(
  search: FaultSearchProgress,
  start: StartingPoint,
  seed: number,
  runEvents: number,
): Generator<void, WalkBatch['failed']> {
  const earlier = search.programs;
  const walks = walkApplication(start, seed, { properties: [], runEvents });

  for (let step = walks.next(); ; step = walks.next()) {
    search.programs = mergeFindings([earlier, step.done === true ? step.value.programs : step.value]);
    if (step.done === true) return step.value.failed;
    yield;
  }
}

/**
 * Runs a fork with these clicks, as the workbench would. Returns them with their positions in that run; null if it
 * lacks the violation.
 */
function replayClicks(
  start: StartingPoint,
  clicks: readonly PlainMapping[],
  wanted: Violation,
): FaultSearchResult | null {
  const future = forkSimulation(start.simulation);
  const { ensemble, monitor, log } = future;
  const before = log.length;
  const actions = clicks.map((click) => ({
    after: 0,
    at: timeOf(click),
    line: JSON.stringify(withKey(click, 'at', null)),
  }));

  scheduleInputs(future, readClicks(actions)(ensemble));
  advanceSimulation(future, { until: extendedEndUs(wanted.at), stops: () => monitor.checker.violations.length > 0 });
  const [violation] = monitor.checker.violations;
  if (violation === undefined || !isWantedViolation(violation, wanted)) return null;

  const done = log.slice(before).map(({ behind, at, written = '' }) => ({ after: behind, at, line: written }));
  const later = actions.filter(({ at }) => at > violation.at).map((click) => ({ ...click, after: violation.event }));
  return { property: violation.property, event: violation.event, clicks: [...done, ...later] };
}
