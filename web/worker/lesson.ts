/** Plays a lesson's steps in the open run. */
import type { NameBindings } from '../../src/actions/server-ref.ts';
import { toScriptLineList } from '../../src/scenario/lesson/beats.ts';
import type { LessonBeat } from '../../src/scenario/lesson/beat-schema.ts';
import { historyStart } from '../../src/simulation/lesson/drawn-history.ts';
import { bindBeatNames } from '../../src/simulation/lesson/evaluate-beat.ts';
import { correctAnswerIndex, playStep, setupStep, type StepHost } from '../../src/simulation/lesson/play-step.ts';
import {
  challengeVerdict,
  needsOnlyTime,
  playCheckedStep,
  type ChallengeVerdict,
} from '../../src/simulation/lesson/verdict.ts';
import { awaitReplies, listReaderActions } from '../../src/simulation/lesson/reader-actions.ts';
import { beginStepHistory, observeStepEvent, type StepHistory } from '../../src/simulation/lesson/step-history.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../src/simulation/timeline.ts';
import { countEntriesUpTo } from '../../src/view/record/event-log.ts';
import type { BeatDestination, BeatStatus } from '../protocol/protocol.ts';
import { beginBranch } from './branches.ts';
import { performClick } from './perform-action.ts';
import { moveTo } from './seek.ts';
import { activeBranch, cursorEvent, eventCount, EVENTS_PER_REQUEST, timeOfNextEvent, type Session } from './session.ts';

/** A step's history up to event `upTo`. */
interface KnownHistory {
  readonly history: StepHistory;
  upTo: number;
}

/** The latest history of each branch. Without it, every frame would replay the step from its start. */
const histories = new WeakMap<ScenarioSimulation, KnownHistory>();

/** A setup plays within one request, so it may take several times the usual number of events. */
const SETUP_EVENTS_MAX = 10 * EVENTS_PER_REQUEST;

/** Returns the names bound so far. Each keeps the nodes that it meant at the event in `begun` where its beat began. */
export function bindingsAt(session: Session, begun: readonly number[]): NameBindings {
  const { run, simulation } = activeBranch(session);
  const beats = run.scenario.document.beats ?? [];
  return begun.reduce<NameBindings>((bound, event, i) => {
    const beat = beats[i];
    if (beat?.as === undefined) return bound;
    return bindBeatNames(seek(checkpointsOf(simulation), Math.min(event, eventCount(session))).ensemble, beat, bound);
  }, []);
}

/** Plays event by event, so that the cursor stops exactly at the event that ends the beat. */
export function moveInBeat(session: Session, to: BeatDestination): BeatStatus {
  const beat = beatAt(session, to.beat);
  if (to.todo > 0 || beat.goal !== undefined) leaveLaterActions(session);
  const host = hostOf(session, beat, [...(to.earlier ?? []), to.from], to.bound);
  const last = cursorEvent(session) + EVENTS_PER_REQUEST;
  const { loss } = host.history;
  const stops = (): boolean =>
    cursorEvent(session) >= last || host.history.loss !== loss || (to.isStepwise === true && isNarrated(session));
  if (to.isTurn === true) awaitReplies(host, listReaderActions(host).at(-1)?.verb ?? '');
  const status = playCheckedStep(host, to, { until: to.time, stops });
  return {
    ...status,
    beat: to.beat,
    startedAt: host.history.startedAt,
    right: correctAnswerIndex(host),
    verdict: beat.goal === undefined ? null : challengeVerdict(host, status.isOver),
    needsOnlyTime: to.isTurn === true && !status.isOver && needsOnlyTime(host),
  };
}

/** Checks the last beat in `begun` at the cursor, without playing it. Null outside a lesson. */
export function verdictAt(session: Session, begun: readonly number[], isOver = false): ChallengeVerdict | null {
  if (begun.length === 0) return null;
  return challengeVerdict(
    hostOf(session, beatAt(session, begun.length - 1), begun, bindingsAt(session, begun)),
    isOver,
  );
}

/** Plays the setup of the beat that follows those in `begun`. */
export function setUpBeat(session: Session, begun: readonly number[]): void {
  const step = setupStep(beatAt(session, begun.length));
  leaveLaterActions(session);
  const from = cursorEvent(session);
  const start = { todo: toScriptLineList(step.do).length, since: session.time };
  const stops = (): boolean => cursorEvent(session) >= from + SETUP_EVENTS_MAX;
  playStep(hostOf(session, step, [...begun, from], bindingsAt(session, begun)), start, { until: Infinity, stops });
}

/** Begins a branch if an earlier attempt left actions after the cursor, because playing on would repeat them. */
function leaveLaterActions(session: Session): void {
  const { time } = session;
  if (activeBranch(session).simulation.log.some(({ behind }) => behind >= cursorEvent(session))) beginBranch(session);
  session.time = time;
}

/** Returns the host of `beat`, which began at the last event in `begun`. */
function hostOf(session: Session, beat: LessonBeat, begun: readonly number[], bound: NameBindings): StepHost {
  const known = historyAtCursor(session, beat, begun, bound);
  const context: StepHost['context'] = () => ({
    ensemble: session.cursor.ensemble,
    monitor: session.cursor.monitor,
    bound,
  });
  return {
    history: known.history,
    context,
    simulation: () => activeBranch(session).simulation,
    now: () => session.time,
    advance: (until) => {
      const here = cursorEvent(session);
      if (timeOfNextEvent(session) <= until) moveTo(session, { step: 1, node: -1 });
      if (cursorEvent(session) === here) {
        session.time = Math.max(session.time, until);
        return false;
      }

      observeStepEvent(known.history, context());
      known.upTo = cursorEvent(session);
      return true;
    },
    perform: (line) => {
      if (performClick(session, line, session.time)) histories.set(activeBranch(session).simulation, known);
      catchUp(session, known, bound);
    },
  };
}

function historyAtCursor(
  session: Session,
  beat: LessonBeat,
  begun: readonly number[],
  bound: NameBindings,
): KnownHistory {
  const { simulation, run } = activeBranch(session);
  const from = Math.min(begun.at(-1) ?? 0, cursorEvent(session));
  let known = histories.get(simulation);
  if (known?.history.beat !== beat || known.history.from !== from || known.upTo > cursorEvent(session)) {
    const context = { ...seek(checkpointsOf(simulation), from), bound };
    const drawnFrom = historyStart(run.scenario.document.beats ?? [], begun);
    known = { history: beginStepHistory(beat, context, drawnFrom), upTo: from };
    histories.set(simulation, known);
  }

  catchUp(session, known, bound);
  return known;
}

/** Replays the events that the history has missed, such as the reader's actions. */
function catchUp(session: Session, known: KnownHistory, bound: NameBindings): void {
  const here = cursorEvent(session);
  if (known.upTo === here) return;

  const past = checkpointsOf(activeBranch(session).simulation);
  const state = seek(past, known.upTo);
  state.ensemble.world.traced = true;
  replayTo(past, state, here, () => observeStepEvent(known.history, { ...state, bound }));
  known.upTo = here;
}

/** Whether the event at the cursor appears in the narration. */
function isNarrated(session: Session): boolean {
  const { eventLog } = activeBranch(session);
  const here = cursorEvent(session);
  return eventLog.entries[countEntriesUpTo(eventLog, here) - 1]?.event === here;
}

function beatAt(session: Session, place: number): LessonBeat {
  const beat = activeBranch(session).run.scenario.document.beats?.[place];
  if (beat === undefined) throw new RangeError(`no beat ${place}`);
  return beat;
}
