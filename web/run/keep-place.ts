/**
 * Keeps the reader's place when an edited script replaces the open one: after Run, a skipped line, or the save of a
 * followed file.
 */
import type { Cursor } from '../../src/view/frame.ts';
import { getState } from '../store/store.ts';
import type { ScriptPlace } from '../worker/script-place.ts';
import { ask, fetchHashes } from './connection.ts';
import { halt, move } from './controller.ts';
import { loadOtherRun, type OpenRunOptions } from './load-run.ts';
import { resume } from './play.ts';
import type { Turn } from './queue.ts';

export interface Place {
  readonly cursor: Cursor;
  readonly script: ScriptPlace;
  /** Whether it's the end of the story. */
  readonly isEnd: boolean;
}

/** Like `loadOtherRun`, for another version of the open script. It plays only if the old run was playing. */
export async function loadOtherRunAtPlace(turn: Turn, options: OpenRunOptions): Promise<boolean> {
  const wasPlaying = await halt(turn);
  const place = await findPlace(turn);
  if (!(await loadOtherRun(turn, { ...options, plays: false }))) return false;

  await returnToPlace(turn, place);
  if (wasPlaying) resume(turn);
  return true;
}

/** Resolves to null if the worker fails. */
export async function findPlace(turn: Turn): Promise<Place | null> {
  const { cursor, outlook } = getState();
  const script = await ask(turn, 'scriptPlace', null);
  return script === undefined ? null : { cursor, script, isEnd: outlook.end?.event === cursor.event };
}

/**
 * Pauses the run that has just opened at the old run's place, and resolves to whether it had such a place. A new script
 * goes to its first request or fault instead. A lesson finds its own place.
 */
export async function returnToPlace(turn: Turn, place: Place | null): Promise<boolean> {
  if (getState().lessonProgress !== null) return false;

  await halt(turn);
  const found = await ask(turn, 'findScriptPlace', place?.script ?? null);
  if (found === undefined || found.to === null || !(await move(turn, found.to)) || found.isNew || place === null) {
    return false;
  }

  const { cursor, outlook } = getState();
  const [hash] = await fetchHashes([place.cursor.event]);
  if (place.isEnd && found.isLast && outlook.end !== null) await move(turn, { event: outlook.end.event });
  // Several events can share one time.
  else if (hash === place.cursor.hash && cursor.event !== place.cursor.event) await move(turn, { rest: place.cursor });

  return true;
}
