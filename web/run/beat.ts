/** Plays the current beat of a lesson. */
import { isPitfall } from '../../src/scenario/pitfall.ts';
import type { BeatDestination } from '../protocol/protocol.ts';
import { currentStep, isChallengeLost } from '../store/current-step.ts';
import { isRunPlaying, PAUSED } from '../store/playback.ts';
import type { LessonProgress } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { writeAddress } from './address-bar.ts';
import { prefersReducedMotion } from './clock.ts';
import { ask } from './connection.ts';
import { send, setPlayback } from './controller.ts';
import { beatDestination, beatStart, isAutomaticBeat } from './first-beat.ts';
import { resume } from './play.ts';
import { enqueue, type Turn } from './queue.ts';
import { endReplay, scheduleStill } from './replay.ts';

/** The `answer` of a challenge that the reader is solving. It's -1 while the lesson shows its own solution. */
export const SOLVED_BY_READER = 0;

/** A pitfall's script isn't paced for a reader. It may wait for a minute, or go through dozens of elections. */
const PITFALL_STEP_MAX_MS = 8000;

export function changeProgress(by: Partial<LessonProgress>): void {
  update((draft) => {
    if (draft.lessonProgress !== null) Object.assign(draft.lessonProgress, by);
  });
  writeAddress();
}

/** Plays the beat's setup, and then shows it. */
export async function setUpBeat(turn: Turn): Promise<void> {
  const earlier = getState().lessonProgress?.begun.slice(0, -1) ?? [];
  const beat = currentStep(getState());
  if (beat === undefined) return;

  if (beat.hasSetup) await send(turn, { type: 'set-up-beat', begun: earlier.map(({ event }) => event) });
  changeProgress({ phase: 'told', since: getState().cursor.time, begun: [...earlier, beatStart(getState())] });
  await describeBeat(turn);
  if (isAutomaticBeat(beat)) await runBeat(turn, -1);
}

/** Fetches the nodes behind the names that the beats so far define, and a challenge's checklist. */
export async function describeBeat(turn: Turn): Promise<void> {
  const { lessonProgress, run } = getState();
  const begun = lessonProgress?.begun.map(({ event }) => event) ?? [];
  const hasNames = run?.beats.slice(0, begun.length).some(({ names }) => names) === true;

  changeProgress({ bound: hasNames ? ((await ask(turn, 'bindings', { begun })) ?? []) : [] });
  if (currentStep(getState())?.isGoal !== true) return;

  changeProgress({
    verdict: (await ask(turn, 'verdict', { begun, isOver: lessonProgress?.phase === 'over' })) ?? null,
  });
}

/** Records the selected answer (-1 for none), and plays the beat's lines and the run until the beat ends. */
export async function beginBeat(turn: Turn, answer: number): Promise<void> {
  if (getState().lessonProgress?.phase !== 'told') return;

  await endReplay(turn);
  const { time } = getState().cursor;
  changeProgress({
    phase: 'running',
    answer,
    isHeld: false,
    since: time,
    todo: currentStep(getState())?.lines.length ?? 0,
  });

  // The lines before the first wait are performed at once.
  await runInBeat(turn, { time });
  await playBeat(turn);
}

/** Runs until the beat ends, without its lines. */
export async function runBeat(turn: Turn, answer: number): Promise<void> {
  changeProgress({ phase: 'running', answer, todo: 0, since: getState().cursor.time });
  await playBeat(turn);
}

/** For users who prefer reduced motion, it jumps from one narrated event to the next. */
export async function playBeat(turn: Turn): Promise<void> {
  const progress = runningBeat();
  if (progress === null || progress.isHeld || progress.isSkipping === true) return;

  if (isPitfall(getState().scenario.id)) {
    window.setTimeout(() => void enqueue((later) => cutShort(later, progress)), PITFALL_STEP_MAX_MS);
  }

  if (!prefersReducedMotion()) resume(turn);
  else if (await runInBeat(turn, { isStepwise: true })) scheduleStill(playBeat);
}

/** Skips to the end of a beat that's still playing, unless the reader has chosen a speed. */
async function cutShort(turn: Turn, { begun }: LessonProgress): Promise<void> {
  const state = getState();
  const isSameBeat = runningBeat()?.begun === begun;
  const isPlaying = isRunPlaying(state) || prefersReducedMotion();
  if (isSameBeat && isPlaying && state.speed === null) await endBeat(turn);
}

/** Runs to the end of the beat without animation. One request runs a limited number of events, so this may take several. */
export async function endBeat(turn: Turn): Promise<void> {
  while (await runInBeat(turn, {}));
}

/** Runs toward the end of the beat, within these limits. Resolves to false if no beat is running. */
export async function runInBeat(
  turn: Turn,
  limits: Partial<Pick<BeatDestination, 'time' | 'isStepwise' | 'isTurn'>>,
): Promise<boolean> {
  const progress = runningBeat();
  if (progress === null) return false;

  setPlayback(PAUSED);
  const reply = await send(turn, {
    type: 'frame',
    to: { ...beatDestination(progress, Number.MAX_SAFE_INTEGER), ...limits },
  });

  return reply.type === 'frame';
}

function runningBeat(): LessonProgress | null {
  const { lessonProgress, internalError } = getState();
  return lessonProgress?.phase === 'running' && internalError === null && !isChallengeLost(getState())
    ? lessonProgress
    : null;
}
