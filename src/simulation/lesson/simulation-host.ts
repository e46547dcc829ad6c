/** Plays steps directly in a simulation, with no page around it. */

import type { NameBindings } from '../../actions/server-ref.ts';
import type { LessonBeat } from '../../scenario/lesson/beat-schema.ts';
import { toScriptLineList } from '../../scenario/lesson/beats.ts';
import { parseLiveLine } from '../parse-line.ts';
import type { ScenarioSimulation } from '../scenario-checker.ts';
import { advanceSimulation, applyInput, branchSimulation } from '../simulation.ts';
import type { StepHost, StepLimits, StepPosition } from './play-step.ts';
import { beginStepHistory, observeStepEvent, type StepHistory } from './step-history.ts';

export interface HostedRun {
  simulation: ScenarioSimulation;
  time: number;
  bound: NameBindings;
  /** The event after which the history in the figure begins. */
  drawnFrom: number;
}

/** Limit for one step. It ends a run in which time doesn't advance. */
const STEP_EVENTS_MAX = 1_000_000;

/** Begins a step, or continues the one whose history is given. */
export function hostStep(run: HostedRun, beat: LessonBeat, earlier?: StepHistory): StepHost {
  const { simulation, bound } = run;
  const { ensemble, monitor } = simulation;
  const context = { ensemble, monitor, bound };
  const history =
    earlier === undefined
      ? beginStepHistory(beat, context, run.drawnFrom)
      : { ...earlier, seen: new Set(earlier.seen) };
  simulation.onEvent = () => observeStepEvent(history, context);
  return {
    history,
    context: () => context,
    simulation: () => simulation,
    now: () => run.time,
    advance: (until) => {
      const hasRun = advanceSimulation(simulation, { until, events: 1 }) === 'events';
      run.time = hasRun ? ensemble.world.now : Math.max(run.time, until);
      return hasRun;
    },
    perform: (line) =>
      void applyInput(simulation, parseLiveLine(ensemble, line, 'lesson'), { at: Math.floor(run.time), written: line }),
  };
}

export function currentEvent({ context }: StepHost): number {
  return context().ensemble.world.events;
}

/** Copies the host's run as it is now, or as it was at an earlier moment. */
export function branchRun(host: StepHost, event = currentEvent(host), time = host.now()): HostedRun {
  const simulation = branchSimulation(host.simulation(), event);
  // A condition may depend on notes that only a traced run records.
  simulation.ensemble.world.traced = true;
  return { simulation, time, bound: host.context().bound, drawnFrom: host.history.drawnFrom };
}

export function beforeLines({ history, now }: StepHost): StepPosition {
  return { todo: toScriptLineList(history.beat.do).length, since: now() };
}

export function afterLines({ now }: StepHost): StepPosition {
  return { todo: 0, since: now() };
}

/** Limits that let a step play until it ends or is lost. */
export function untilDecided(host: StepHost, events = STEP_EVENTS_MAX): StepLimits {
  const last = currentEvent(host) + events;
  return { until: Infinity, stops: () => host.history.loss !== null || currentEvent(host) >= last };
}
