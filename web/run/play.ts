/** Plays the run: advances virtual time with real time, and requests whole frames as often as the machine can draw them. */
import { currentStep } from '../store/current-step.ts';
import { clampToStoppingPoint } from '../store/outline.ts';
import { isRunPlaying, isRunning } from '../store/playback.ts';
import { getState, update } from '../store/store.ts';
import { shareUnchanged } from '../store/structural-sharing.ts';
import type { Pace } from '../../src/view/live/shown-steps.ts';
import type { State } from '../store/state.ts';
import { LESSON_SPEED, REAL_TIME, SPEEDS } from '../store/speeds.ts';
import type { CursorDestination } from '../protocol/protocol.ts';
import { eventCaption } from '../text/captions.ts';
import { writeAddress } from './address-bar.ts';
import { finestResolutionUs, prefersReducedMotion, startPlaybackLoop, shownTime, showTime } from './clock.ts';
import { sendQuery } from './connection.ts';
import { pause, enqueuePaused, halt, move, send } from './controller.ts';
import { beatDestination } from './first-beat.ts';
import { frameSubscribers } from './playback/frame-queries.ts';
import { advancePlayback, shouldHoldPlayback } from './playback/pace.ts';
import {
  isAtStep,
  isSlowReplay,
  leaveCourse,
  makePacer,
  nextClockMove,
  offerCaption,
  passRequests,
  passUserAction,
  readingTimeLeftMs,
} from './playback/pacer.ts';
import { enqueue, isBusy, type Turn } from './queue.ts';

/** Milliseconds between two frames at real time or faster. The clock, the cursor, and the pulses move in between. */
const FRAME_EVERY_MS = 100;
/** Maximum share of the time that's spent on frames. A slow machine gets fewer of them. */
const FRAME_SHARE = 1 / 3;
/** A longer gap between two animation frames counts as this long, so the clock doesn't jump when a hidden tab returns. */
const TICK_MAX_MS = 250;
/** Maximum backlog of real time that playback catches up on. If the computer falls further behind, the clock slows down. */
const OWED_MAX_MS = 1000;

let pacer = makePacer();
let lastTick = 0;
/** Real time that has passed without moving the clock. */
let owedMs = 0;
let lastRequest = 0;
/** How long the last frame took to fetch and draw; null while that isn't known yet. */
let frameCostMs: number | null = 0;

export function play(): void {
  void enqueue(resume);
}

/** Starts playback as part of an operation, unless the user has paused since they asked for that. */
export function resume(turn: Turn): void {
  const state = getState();
  if (turn.isPaused || turn.signal.aborted || state.phase !== 'ready' || isRunPlaying(state)) return;

  pacer = makePacer();
  if (state.lessonProgress === null && !isSlowReplay(state)) passUserAction(pacer, state);
  owedMs = 0;
  frameCostMs = 0;
  lastTick = performance.now();
  showTime(state.cursor.time);

  update((draft) => {
    draft.playback = { kind: 'playing' };
    draft.isAnswered = false;
    draft.listFirst = null;
    draft.caption = pacer.caption;
  });

  startPlaybackLoop(advance);
  writeAddress();
}

/** Plays the story again from where it opens. */
export function replayStory(): void {
  void enqueuePaused(async (turn) => (await move(turn, { event: getState().outlook.begin })) && resume(turn));
}

/**
 * Resumes playback after the user's action, unless they paused. It doesn't stop for a caption about a fault that they
 * injected.
 */
export function playOutAction(turn: Turn): void {
  const { playback, lessonProgress } = getState();
  if (lessonProgress === null && playback.kind === 'stopped') resume(turn);
  leaveCourse(pacer);
  if (lessonProgress === null) passUserAction(pacer, getState());
}

export const hurryRequests = (): void => passRequests(pacer, getState());

export function togglePlay(): void {
  if (isRunning(getState())) pause();
  // An operation that's still queued may start playback, such as the first half of a double click.
  else void enqueue<unknown>((turn) => (isRunPlaying(getState()) ? halt(turn) : resume(turn)));
}

/** Steps through the speeds, starting from the usual one if the speed is Auto. */
export function changeSpeed(by: number): void {
  const { speed, lessonProgress } = getState();
  const index = SPEEDS.indexOf(speed ?? (lessonProgress === null ? REAL_TIME : LESSON_SPEED)) + by;
  update((draft) => void (draft.speed = SPEEDS[index] ?? draft.speed));
}

/** Moves the clock. Returns for how many milliseconds it may then rest, or null if the run no longer plays. */
function advance(now: number): number | null {
  const state = getState();
  if (!isRunPlaying(state)) return null;

  // An animation frame's time is when it began, which may be before the last timer fired.
  const ms = Math.min(TICK_MAX_MS, Math.max(0, now - lastTick));
  lastTick = Math.max(lastTick, now);
  pacer.now += ms;
  if (
    state.lessonProgress !== null &&
    state.lesson !== null &&
    shouldHoldPlayback(state.lesson, currentStep(state)?.figure, now)
  ) {
    return 0;
  }

  owedMs = Math.min(state.lessonProgress === null ? OWED_MAX_MS : TICK_MAX_MS, owedMs + ms);
  // The frame that's on its way ends the rest.
  if (isBusy()) return frameCostMs === null ? FRAME_EVERY_MS : 0;

  frameCostMs ??= now - lastRequest;
  if (state.lessonProgress !== null) return playAtSpeed(state, state.speed ?? LESSON_SPEED, now);
  if (state.speed === null) return playPaced(state, now);

  leaveCourse(pacer);
  const isRecent = state.speed < REAL_TIME && state.cursor.time - (state.narration?.at ?? -Infinity) < 2 * state.speed;
  offerCaption(pacer, state, isRecent ? eventCaption(state) : null);
  publish({ factor: state.speed / REAL_TIME, step: null });
  return playAtSpeed(state, state.speed, now);
}

function publish(wanted: Pace): void {
  const state = getState();
  const pace = shareUnchanged(state.pace, wanted);
  if (pace !== state.pace || pacer.caption !== state.caption) {
    update((draft) => void Object.assign(draft, { pace, caption: pacer.caption }));
  }
}

function playPaced(state: State, now: number): number {
  const next = nextClockMove(pacer, state, prefersReducedMotion());
  publish(next.pace);
  if (next.kind === 'run') {
    return playSteadily(state, next.factor * REAL_TIME, now, isSlowReplay(state) ? 'all' : 'shown');
  }

  owedMs = 0;
  if (next.kind === 'plan') void sendQuery('course', next.target).then((course) => next.take(course ?? null));
  else if (next.kind === 'arrive') void enqueue((turn) => requestFrame(turn, { rest: next.end }, now), 'frame');
  else if (next.kind === 'glide' && needsFrame(next.time, now)) playTo(next.time, now);
  else if (next.kind === 'glide') showTime(next.time);
  return next.kind === 'hold' ? Math.min(FRAME_EVERY_MS, readingTimeLeftMs(pacer)) : 0;
}

/** Whether a time on a course takes a new frame, because it's past the next event. */
export function needsFrame(time: number, now: number): boolean {
  frameCostMs ??= now - lastRequest;
  return time >= (getState().cursor.nextAt ?? Infinity) && cooldownMs(now) <= 0;
}

/** Returns how long it is until this machine can afford another frame. */
function cooldownMs(now: number): number {
  return lastRequest + Math.min(OWED_MAX_MS / 2, (frameCostMs ?? 0) / FRAME_SHARE) - now;
}

/**
 * Advances the clock at a constant speed, but never past the next event until a new frame arrives, because playback may
 * pause there. Returns the milliseconds until the picture changes again.
 */
function playSteadily({ cursor, live }: State, speed: number, now: number, steps?: 'shown' | 'all'): number {
  const usPerMs = speed / 1000;
  const time = shownTime() + usPerMs * owedMs;

  // Frames are due at round times, so that the clock's digits count evenly, and are painted with the rest.
  const frameUs = usPerMs * FRAME_EVERY_MS;
  const frameInMs = Math.max((nextMultiple(cursor.time, frameUs) - time) / usPerMs, cooldownMs(now));
  const isLeavingStep = live.step !== null && isAtStep(cursor, live.step);
  if (isLeavingStep || frameInMs <= 0) {
    owedMs = 0;
    playTo(time, now, steps);
    return FRAME_EVERY_MS;
  }

  const restMs = Math.min(FRAME_EVERY_MS, frameInMs);
  if (time >= (cursor.nextAt ?? 0)) return restMs;

  owedMs = 0;
  showTime(time);
  const movesPerFrame = Math.max(1, Math.round(frameUs / finestResolutionUs()));
  if (movesPerFrame === Infinity) return 0;
  return Math.min(restMs, (nextMultiple(time, frameUs / movesPerFrame) - time) / usPerMs);
}

const nextMultiple = (value: number, step: number): number => (Math.floor(value / step) + 1) * step;

/** Below real time, the stretches without messages are fast-forwarded. */
function playAtSpeed(state: State, speed: number, now: number): number {
  const { cursor, stage, lessonProgress } = state;
  if (cursor.nextAt === null) return 0;
  if (speed >= REAL_TIME) return playSteadily(state, speed, now);

  const view = {
    cursor,
    messages: stage.messages,
    figure: currentStep(state)?.figure ?? 'ensemble',
    actedAt: lessonProgress?.since ?? 0,
  };

  const { time, isFast } = advancePlayback(view, shownTime(), speed, owedMs);
  owedMs = 0;
  if (time >= cursor.nextAt && (lessonProgress !== null || isFast || cooldownMs(now) <= 0)) playTo(time, now);
  else showTime(time);
  return 0;
}

function playTo(wanted: number, now: number, steps?: 'shown' | 'all'): void {
  void enqueue((turn) => requestFrame(turn, destinationOf(getState(), wanted, steps), now), 'frame');
}

export async function requestFrame(turn: Turn, to: CursorDestination, now: number): Promise<void> {
  const subscribers = frameSubscribers();
  lastRequest = now;
  frameCostMs = null;
  const queries = subscribers.map(({ query }) => query());
  const reply = await send(turn, { type: 'frame', to, queries });
  if (reply.type === 'frame') {
    for (const [i, result] of (reply.results ?? []).entries()) subscribers[i]?.onResult(result);
  }
}

function destinationOf(state: State, wanted: number, steps?: 'shown' | 'all'): CursorDestination {
  const { lessonProgress, run, lessonReplay } = state;
  if (lessonProgress === null) {
    return {
      time: clampToStoppingPoint(wanted, state),
      stopsAtEnd: state.outlook.hasEnd,
      ...(steps !== undefined && { steps }),
    };
  }

  const time = Math.min(wanted, lessonReplay?.at ?? Infinity);
  const isWatched =
    lessonReplay === null &&
    (lessonProgress.phase === 'running' ||
      (lessonProgress.phase !== 'over' && run?.beats[lessonProgress.beat]?.isGoal === true));

  return isWatched ? beatDestination(lessonProgress, time) : { time };
}
