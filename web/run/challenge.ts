/** The reader's side of a challenge. Its clock is stopped between actions, so reading and thinking cost no time. */
import type { FaultContinuation } from '../protocol/protocol.ts';
import type { RunPosition } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { pause, sendQuery, sendRequest } from './controller.ts';
import { beatDestination } from './first-beat.ts';
import { buildFrameRequest } from './frame-request.ts';
import { changeProgress, fetchBoundNames, playBeat, runBeat, runInBeat, SOLVED_BY_READER } from './lesson.ts';
import { dismiss } from './notify.ts';
import { endReplay } from './replay.ts';

/** Fetches the checklist of a challenge that hasn't played yet. */
export async function fetchVerdict(begun: readonly RunPosition[]): Promise<void> {
  const verdict = await sendQuery('verdict', { begun: begun.map(({ event }) => event) });
  const { lessonProgress } = getState();
  if (verdict !== undefined && lessonProgress?.begun === begun && lessonProgress.verdict === null) changeProgress({ verdict });
}

/** Follows an action: a command gets its reply, and the clock then runs only if that's all it takes to reach the goal. */
export async function finishTurn(): Promise<void> {
  await stopClock();
  const { lessonProgress, cursor } = getState();
  if (lessonProgress?.phase !== 'running') return;
  await sendRequest({
    type: 'frame',
    to: { ...beatDestination(lessonProgress, cursor.time), isTurn: true },
    frameRequest: buildFrameRequest(getState()),
  });
  playBeat();
}

export function holdClock(isHeld: boolean): void {
  changeProgress({ isHeld });
  if (isHeld) pause();
  else void runBeat(SOLVED_BY_READER);
}

/** `span` is in virtual microseconds. */
export async function passTime(span: number): Promise<void> {
  await endReplay();
  await stopClock();
  const end = getState().cursor.time + span;
  while (getState().cursor.time < end && (await runInBeat(false, end)));
}

async function stopClock(): Promise<void> {
  pause();
  if (getState().lessonProgress?.phase === 'over') return;
  changeProgress({ phase: 'running', answer: SOLVED_BY_READER, isHeld: true, todo: 0, since: getState().cursor.time });
  await fetchBoundNames();
}

/** Moves to the end of another continuation of the reader's run, such as the one that breaks their answer. */
export async function showContinuation({ event, clicks, until }: FaultContinuation): Promise<void> {
  await endReplay();
  await sendRequest({ type: 'future', event, clicks, until, frameRequest: buildFrameRequest(getState()) });
}

export async function undoTo(event: number): Promise<void> {
  dismiss('act');
  await showContinuation({ event, clicks: [], until: event });
  await stopClock();
  changeProgress({ verdict: null });
}
