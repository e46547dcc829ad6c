/** Plays the run: advances virtual time with real time, and requests whole frames as often as the machine can draw them. */
import { currentStep } from '../store/current-step.ts';
import { getState, update } from '../store/store.ts';
import { shareUnchanged } from '../store/structural-sharing.ts';
import type { Pace } from '../../src/view/live/shown-steps.ts';
import type { State } from '../store/state.ts';
import { LESSON_SPEED, REAL_TIME, SPEEDS } from '../store/speeds.ts';
import type { CursorDestination } from '../protocol/protocol.ts';
import { eventCaption } from '../text/captions.ts';
import { writeAddress } from './address-bar.ts';
import { prefersReducedMotion, startPlaybackLoop, shownTime, showTime } from './clock.ts';
import { sendExclusive, cancelSearch, isBusy, pause, sendQuery, sendRequest, stopFollowing } from './controller.ts';
import { beatDestination } from './first-beat.ts';
import { clampToStoppingPoint } from './outline.ts';
import { buildFrameRequest } from './frame-request.ts';
import { frameSubscribers } from './playback/frame-queries.ts';
import { advancePlayback, shouldHoldPlayback } from './playback/pace.ts';
import { isAtStep, isSlowReplay, leaveCourse, makePacer, nextClockMove, offerCaption, passUserAction } from './playback/pacer.ts';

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
  cancelSearch();
  stopFollowing();
  const { phase, cursor, lessonProgress, isPlaying } = getState();
  if (phase !== 'ready') return;
  if (!isPlaying) pacer = makePacer();
  if (!isPlaying && lessonProgress === null && !isSlowReplay(getState())) passUserAction(pacer, getState());
  owedMs = 0;
  frameCostMs = 0;
  lastTick = performance.now();
  showTime(cursor.time);
  update((draft) => {
    draft.isPlaying = true;
    draft.isPaused = false;
    draft.isAnswered = false;
    draft.listFirst = null;
    draft.caption = pacer.caption;
  });
  startPlaybackLoop(onAnimationFrame);
  writeAddress();
}

/** Plays the story again from where it opens. */
export async function replayStory(): Promise<void> {
  const to = { event: getState().outlook.begin };
  const reply = await sendRequest({ type: 'frame', to, frameRequest: buildFrameRequest(getState()) });
  if (reply?.type === 'frame') play();
}

/** Resumes playback after the user's action, unless they paused. It doesn't stop for a caption about a fault that they injected. */
export function playOutAction(): void {
  const { isPlaying, isPaused, lessonProgress } = getState();
  if (lessonProgress === null && !isPlaying && !isPaused) play();
  leaveCourse(pacer);
  if (lessonProgress === null) passUserAction(pacer, getState());
}

/** Whether there's something to pause. */
export const isRunning = ({ isPlaying, catchingUpTo }: State): boolean => isPlaying || catchingUpTo !== null;

export function togglePlay(): void {
  if (isRunning(getState())) pause();
  else play();
}

/** Steps through the speeds, starting from the usual one if the speed is Auto. */
export function changeSpeed(by: number): void {
  const { speed, lessonProgress } = getState();
  const index = SPEEDS.indexOf(speed ?? (lessonProgress === null ? REAL_TIME : LESSON_SPEED)) + by;
  update((draft) => void (draft.speed = SPEEDS[index] ?? draft.speed));
}

/** Returns whether the run still plays. */
function onAnimationFrame(now: number): boolean {
  const state = getState();
  if (!state.isPlaying) return false;
  const ms = Math.min(TICK_MAX_MS, Math.max(0, now - lastTick));
  lastTick = now;
  pacer.now += ms;
  if (state.lessonProgress !== null && state.lesson !== null && shouldHoldPlayback(state.lesson, currentStep(state)?.figure, now))
    return true;
  owedMs = Math.min(state.lessonProgress === null ? OWED_MAX_MS : TICK_MAX_MS, owedMs + ms);
  if (isBusy()) return true;
  frameCostMs ??= now - lastRequest;
  if (state.lessonProgress !== null) playAtSpeed(state, state.speed ?? LESSON_SPEED, now);
  else if (state.speed === null) playPaced(state, now);
  else {
    leaveCourse(pacer);
    const isRecent = state.speed < REAL_TIME && state.cursor.time - (state.narration?.at ?? -Infinity) < 2 * state.speed;
    offerCaption(pacer, state, isRecent ? eventCaption(state) : null);
    publish({ factor: state.speed / REAL_TIME, step: null });
    playAtSpeed(state, state.speed, now);
  }
  return true;
}

function publish(wanted: Pace): void {
  const state = getState();
  const pace = shareUnchanged(state.pace, wanted);
  if (pace !== state.pace || pacer.caption !== state.caption)
    update((draft) => void Object.assign(draft, { pace, caption: pacer.caption }));
}

function playPaced(state: State, now: number): void {
  const move = nextClockMove(pacer, state, prefersReducedMotion());
  publish(move.pace);
  if (move.kind === 'run') return playSteadily(state, move.factor * REAL_TIME, now, isSlowReplay(state) ? 'all' : 'shown');
  owedMs = 0;
  if (move.kind === 'plan') void sendQuery('course', move.target).then((course) => move.take(course ?? null));
  else if (move.kind === 'glide') glideTo(move.time, now);
  else if (move.kind === 'arrive') void requestFrame({ rest: move.end }, now);
}

/** Shows a time on a course, while no request is running. Once it's past the next event, it takes a new frame. */
export function glideTo(time: number, now: number): void {
  frameCostMs ??= now - lastRequest;
  if (time >= (getState().cursor.nextAt ?? Infinity) && isFrameDue(now, 0)) void playTo(time, now);
  else showTime(time);
}

function isFrameDue(now: number, everyMs: number): boolean {
  return now - lastRequest >= Math.max(everyMs, Math.min(OWED_MAX_MS / 2, (frameCostMs ?? 0) / FRAME_SHARE));
}

/** Advances the clock at a constant speed, but never past the next event until a new frame arrives, because playback may pause there. */
function playSteadily({ cursor, live }: State, speed: number, now: number, steps?: 'shown' | 'all'): void {
  const time = shownTime() + (speed * owedMs) / 1000;
  const isLeavingStep = live.step !== null && isAtStep(cursor, live.step);
  if (isLeavingStep || isFrameDue(now, FRAME_EVERY_MS)) void playTo(time, now, steps);
  else if (time < (cursor.nextAt ?? 0)) showTime(time);
  else return;
  owedMs = 0;
}

/** Below real time, the stretches without messages are fast-forwarded. */
function playAtSpeed(state: State, speed: number, now: number): void {
  const { cursor, stage, lessonProgress } = state;
  if (cursor.nextAt === null) return;
  if (speed >= REAL_TIME) return playSteadily(state, speed, now);
  const view = { cursor, messages: stage.messages, figure: currentStep(state)?.figure ?? 'ensemble', actedAt: lessonProgress?.since ?? 0 };
  const { time, isFast } = advancePlayback(view, shownTime(), speed, owedMs);
  owedMs = 0;
  if (time >= cursor.nextAt && (lessonProgress !== null || isFast || isFrameDue(now, 0))) void playTo(time, now);
  else showTime(time);
}

function playTo(wanted: number, now: number, steps?: 'shown' | 'all'): Promise<void> {
  return requestFrame(destinationOf(getState(), wanted, steps), now);
}

async function requestFrame(to: CursorDestination, now: number): Promise<void> {
  const state = getState();
  const subscribers = frameSubscribers();
  lastRequest = now;
  frameCostMs = null;
  const queries = subscribers.map(({ query }) => query());
  const reply = await sendExclusive({ type: 'frame', to, frameRequest: buildFrameRequest(state), queries }, false);
  if (reply?.type === 'frame') for (const [i, result] of (reply.results ?? []).entries()) subscribers[i]?.onResult(result);
}

function destinationOf(state: State, wanted: number, steps?: 'shown' | 'all'): CursorDestination {
  const { lessonProgress, run, lessonReplay } = state;
  if (lessonProgress === null)
    return { time: clampToStoppingPoint(wanted, state), stopsAtEnd: state.outlook.hasEnd, ...(steps !== undefined && { steps }) };
  const time = Math.min(wanted, lessonReplay?.at ?? Infinity);
  const isWatched =
    lessonReplay === null &&
    (lessonProgress.phase === 'running' || (lessonProgress.phase !== 'over' && run?.beats[lessonProgress.beat]?.isGoal === true));
  return isWatched ? beatDestination(lessonProgress, time) : { time };
}
