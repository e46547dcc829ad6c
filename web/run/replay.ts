/** Plays the last part of a lesson again. The lesson itself stays where it is. */
import { PAUSED } from '../store/playback.ts';
import type { State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';
import { prefersReducedMotion } from './clock.ts';
import { enqueuePaused, move } from './controller.ts';
import { resume } from './play.ts';
import { enqueue, type Operation, type Turn } from './queue.ts';

/** Milliseconds for which each moment is shown with reduced motion. */
const STILL_MS = 1300;

let stillTimer = 0;

/**
 * The events to replay: the current beat's if it has run, and otherwise the previous beat's. Null if there are none on
 * this branch.
 */
export function replayableRange({
  lessonProgress,
  cursor,
  branches,
}: State): { readonly from: number; readonly to: number } | null {
  if (lessonProgress === null || lessonProgress.phase === 'running') return null;
  const branch = branches.branches[branches.active]?.id;
  const own = lessonProgress.begun.filter((place) => place.branch === branch).map(({ event }) => event);
  const [from, to] = lessonProgress.phase === 'told' ? own.slice(-2) : [own.at(-1), cursor.head];
  return from === undefined || to === undefined || from >= to ? null : { from, to };
}

export function startReplay(): void {
  void enqueuePaused(async (turn) => {
    const part = replayableRange(getState());
    if (part === null) return;

    await move(turn, { event: part.to });
    const { event, at } = getState().cursor;
    await move(turn, { event: part.from });
    update((draft) => void (draft.lessonReplay = { event, at }));
    if (prefersReducedMotion()) scheduleStill(showNextStill);
    else resume(turn);
  });
}

/** Returns to where the lesson continues: from a replay, or from before the current step. */
export async function endReplay(turn: Turn): Promise<void> {
  const { lessonReplay, lessonProgress, cursor } = getState();
  const start = lessonProgress?.begun.at(-1)?.event ?? 0;
  if (lessonReplay === null && cursor.event >= start) return;

  update((draft) => void Object.assign(draft, { lessonReplay: null, playback: PAUSED }));
  const end = lessonProgress?.phase === 'told' ? start : cursor.head;
  await move(turn, { event: lessonReplay?.event ?? end });
}

/** With reduced motion, a lesson shows one moment after the other instead of playing. */
export function scheduleStill(showStill: Operation): void {
  clearTimeout(stillTimer);
  stillTimer = window.setTimeout(() => void enqueue(showStill), STILL_MS);
}

async function showNextStill(turn: Turn): Promise<void> {
  if (getState().lessonReplay === null) return;

  await move(turn, { keyEvent: 1 });
  scheduleStill(showNextStill);
}
