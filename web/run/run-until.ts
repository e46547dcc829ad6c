/** "Run until": searches forward or backward for an event that meets a stop condition. */
import { announce } from '../browser/announce.ts';
import { getState, update } from '../store/store.ts';
import { isAtEnd } from '../store/story.ts';
import { getWorkerClient } from './connection.ts';
import { enqueuePaused, halt, move, send } from './controller.ts';
import { resume } from './play.ts';
import { enqueue, isUserWaiting, type Turn } from './queue.ts';
import * as words from '../text/timeline.ts';

/** Resolves to whether an event was found. Pausing or any other command cancels a long search. */
export async function runUntilCondition(text: string, direction: 1 | -1): Promise<boolean> {
  return (await enqueuePaused((turn) => search(turn, text, direction))) ?? false;
}

/**
 * Moves past the election to its result, where a run that was playing goes on. A lesson keeps its own pace, so it stops
 * at the new leader.
 */
export async function skipToResult(): Promise<void> {
  await enqueue(async (turn) => {
    const wasPlaying = await halt(turn);
    const isElected = await search(turn, 'all noted established', 1);
    if (!isElected || getState().lessonProgress !== null) return;

    await move(turn, { nextResult: true });
    if (wasPlaying && !isAtEnd(getState()) && getState().invariants.first === null) resume(turn);
  });
}

async function search(turn: Turn, text: string, direction: 1 | -1): Promise<boolean> {
  update((draft) => void Object.assign(draft, { runUntil: { text, direction, problem: '' }, progress: null }));
  const request = send(turn, { type: 'find', watch: words.phraseToCondition(text), direction });
  turn.onInterrupt = () => getWorkerClient().send({ type: 'cancel' });
  if (turn.isPaused || isUserWaiting()) turn.onInterrupt();

  const reply = await request.finally(() => update((draft) => void (draft.runUntil.direction = null)));
  const result = reply.type === 'frame' ? reply.search : undefined;
  update((draft) => {
    if (reply.type === 'refused') draft.runUntil.problem = reply.message;
    if (result === undefined || result.found) return;

    draft.runUntil.problem = result.isQuiet
      ? words.RUN_UNTIL_TEXT.nothingComes
      : words.notFoundText(result.looked, direction);
  });

  if (result?.found === true) announce(words.foundAtText(text, getState().cursor.event));
  return result?.found === true;
}
