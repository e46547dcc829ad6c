/** Plays the last part of a lesson again. The lesson itself stays where it is. */
import type { State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { prefersReducedMotion } from './clock.ts';
import { sendRequest } from './controller.ts';
import { stepNarration } from './next-step.ts';
import { play } from './play.ts';
import { buildFrameRequest } from './frame-request.ts';

/** Milliseconds for which each moment is shown with reduced motion. */
export const REDUCED_MOTION_STEP_MS = 1300;

/** The events to replay: the current beat's if it has run, and otherwise the previous beat's. Null if there are none on this branch. */
export function replayableRange({ lessonProgress, cursor, branches }: State): { readonly from: number; readonly to: number } | null {
  if (lessonProgress === null || lessonProgress.phase === 'running') return null;
  const branch = branches.branches[branches.active]?.id;
  const own = lessonProgress.begun.filter((place) => place.branch === branch).map(({ event }) => event);
  const [from, to] = lessonProgress.phase === 'told' ? own.slice(-2) : [own.at(-1), cursor.head];
  return from === undefined || to === undefined || from >= to ? null : { from, to };
}

export async function startReplay(): Promise<void> {
  const part = replayableRange(getState());
  if (part === null) return;
  await sendRequest({ type: 'frame', to: { event: part.to }, frameRequest: buildFrameRequest(getState()) });
  const { event, at } = getState().cursor;
  await sendRequest({ type: 'frame', to: { event: part.from }, frameRequest: buildFrameRequest(getState()) });
  update((draft) => void (draft.lessonReplay = { event, at }));
  if (prefersReducedMotion()) showNext();
  else play();
}

/** Jumps to the end of the replayed range, where the lesson continues. */
export async function endReplay(): Promise<void> {
  const { lessonReplay } = getState();
  if (lessonReplay === null) return;
  update((draft) => void (draft.lessonReplay = null));
  await sendRequest({ type: 'frame', to: { event: lessonReplay.event }, frameRequest: buildFrameRequest(getState()) });
}

/** Shows the moments of the replay one after the other, without any motion between them. */
function showNext(): void {
  setTimeout(() => {
    if (getState().lessonReplay === null) return;
    stepNarration(1);
    showNext();
  }, REDUCED_MOTION_STEP_MS);
}
