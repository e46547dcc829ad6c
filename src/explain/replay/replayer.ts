/**
 * Plays a run once to learn what acted in it, and then repeats it with changes. Every "what if" of an explanation is
 * answered here.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import type { RunInput } from '../../simulation/entry.ts';
import type { RunOptions } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { forkSimulation } from '../../simulation/simulation.ts';
import type { FaultAction } from '../../view/live/fault-actions.ts';
import {
  addObserver,
  isScriptLine,
  openReplay,
  remainingInputs,
  replaySource,
  type Origin,
  type ReplayableRun,
  type RunSource,
} from './replay.ts';
import { injectsFault, listIdleFaults, logSuspects, recordInputs, type Suspect, type SuspectLog } from './suspects.ts';
import { logWaits, withActualWaits } from './waits.ts';

/** Why the replays can't tell which faults were needed. */
export const DOUBTS = {
  budget: 'replaying the run without each of them would take too long',
  'real-clients': 'real clients would have reacted differently without them',
  schedule: 'the run follows a fixed order of events',
  'off-course': 'some of them can’t happen without the others',
} as const;

export type Doubt = keyof typeof DOUBTS;

/** The events that replays may still take. Several inquiries can share it. */
export interface Budget {
  events: number;
}

export interface Inquiry<Outcome extends object> extends ReplayableRun {
  /** Called for each event of the unchanged run. Returns its faults that are in question. */
  readonly faultsOf: (ensemble: Ensemble) => readonly FaultAction[];
  /** Plays a run, at most up to event `last`. `kept` are the faults that should happen in it. */
  readonly play: (
    simulation: ScenarioSimulation,
    last: number,
    kept: readonly Suspect[],
  ) => Generator<void, Outcome | Doubt>;
  readonly reproduces: (replayed: Outcome, actual: Outcome) => boolean;
  /** Changes which of the run's actions count as one fault. */
  readonly regroup?: (suspects: readonly Suspect[]) => Suspect[];
  /** Whether faults that did nothing stay in, so that a replay is exactly the script without some lines. */
  readonly keepsIdleFaults?: boolean;
  readonly budget?: Budget;
}

export interface Change {
  readonly without: readonly Origin[];
  /** Another seed, or other bugs. */
  readonly options?: RunOptions;
}

export interface ChangedRun<Outcome> {
  readonly source: RunSource;
  /** Its inputs from the first omitted one on. */
  readonly inputs: readonly RunInput[];
  readonly outcome: Outcome;
  readonly hasSameHarm: boolean;
  readonly hasFaults: boolean;
  /** Whether some lines got only as much time as they took in the actual run. */
  readonly isRetimed: boolean;
}

export interface Replayer<Outcome> {
  readonly log: SuspectLog;
  readonly actual: Outcome;
  /** The length of the unchanged run. */
  readonly events: number;
  readonly budget: Budget;
  readonly replay: (change: Change) => Generator<void, ChangedRun<Outcome> | Doubt>;
}

const EVENTS_MAX = 1_500_000;

export function makeBudget(events = EVENTS_MAX): Budget {
  return { events };
}

export function* openReplayer<Outcome extends object>(
  inquiry: Inquiry<Outcome>,
): Generator<void, Replayer<Outcome> | Doubt> {
  const { start, scenario, faultsOf, reproduces, budget = makeBudget() } = inquiry;
  function* play(simulation: ScenarioSimulation, kept: readonly Suspect[]): Generator<void, Outcome | Doubt> {
    const { world } = simulation.ensemble;
    const first = world.events;
    const outcome = yield* inquiry.play(simulation, first + budget.events, kept);
    budget.events -= world.events - first;
    return budget.events > 0 ? outcome : 'budget';
  }

  const original = forkSimulation(start);
  const logged = logSuspects(original, scenario.lines, faultsOf);
  const actualWaits = logWaits(original, scenario);
  const played = yield* play(original, []);
  if (typeof played === 'string') return played;

  const actual = played;
  const log = { ...logged, suspects: inquiry.regroup?.(logged.suspects) ?? logged.suspects };
  const records = recordInputs(log, original.ensemble);
  const coming = start.coming.slice(start.next);
  function* replay({ without, options }: Change): Generator<void, ChangedRun<Outcome> | Doubt> {
    const isScripted = without.some(isScriptLine);
    const idle =
      without.length === 0 || inquiry.keepsIdleFaults === true
        ? []
        : listIdleFaults(log).filter((origin) => isScripted || !isScriptLine(origin));

    const origins = [...without, ...idle];
    const isFromStart = isScripted || options !== undefined;
    const unchanged = isFromStart ? 0 : coming.findIndex((input) => without.includes(input));
    const inputs = remainingInputs(coming.slice(unchanged), origins, records);
    const kept = log.suspects.filter((each) => !each.origins.some((origin) => without.includes(origin)));
    const allInputs = [...coming.slice(0, unchanged), ...inputs];

    const sourceOf = (script: Scenario): RunSource =>
      replaySource({ start, scenario: script, options: { ...inquiry.options, ...options } }, origins, allInputs);
    const open = (script: Scenario): ScenarioSimulation | null =>
      isFromStart
        ? openReplay(sourceOf(script))
        : Object.assign(forkSimulation(start), { coming: [...allInputs], next: 0 });

    function* attempt(simulation: ScenarioSimulation, script: Scenario): Generator<void, ChangedRun<Outcome> | Doubt> {
      let hasFaults = false;
      addObserver(simulation, (ensemble) => void (hasFaults ||= injectsFault(ensemble)));
      const outcome = yield* play(simulation, kept);
      if (typeof outcome === 'string') return outcome;

      const isRetimed = script !== scenario;
      return {
        source: sourceOf(script),
        inputs,
        outcome,
        hasSameHarm: reproduces(outcome, actual),
        hasFaults,
        isRetimed,
      };
    }

    // Either timing is enough to show the harm: as the script is written, or as it actually ran.
    const asWritten = open(scenario);
    if (asWritten === null) return 'off-course';

    const waits = logWaits(asWritten, scenario);
    const first = yield* attempt(asWritten, scenario);
    const isSettled = typeof first === 'string' ? first === 'budget' : first.hasSameHarm;
    const timed =
      isSettled || !isScripted || options !== undefined ? null : withActualWaits(scenario, actualWaits, waits);
    const onTime = timed && open(timed);
    if (timed === null || onTime === null) return first;

    const second = yield* attempt(onTime, timed);
    return second === 'budget' || typeof first === 'string' || (typeof second !== 'string' && second.hasSameHarm)
      ? second
      : first;
  }

  return { log, actual, events: original.ensemble.world.events - start.ensemble.world.events, budget, replay };
}
