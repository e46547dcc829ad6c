/** Tracks whether the cursor is before, within, or at the end of the scenario's script. */
import type { Position } from '../../src/view/live/course.ts';
import { isRunPlaying } from './playback.ts';
import type { State } from './state.ts';

export type ScriptPhase = 'before' | 'during' | 'after';

/** Returns null for a scenario without a guide, and during a lesson. */
export function scriptPhase(state: State): ScriptPhase | null {
  const { run, lessonProgress, outline, cursor } = state;
  if (run === null || !run.hasGuide || lessonProgress !== null) return null;
  if (isRunPlaying(state)) return 'during';
  if (cursor.event >= (stoppingPoint(state)?.event ?? Infinity)) return 'after';
  return outline !== null && cursor.event <= outline.begin ? 'before' : 'during';
}

/** The last event known from the run so far, its preview, or its outline. */
export function lastKnownEvent({ cursor, outline, timeline }: State): number {
  return Math.max(cursor.head, timeline?.end ?? 0, outline?.end ?? 0);
}

/**
 * Where playback stops: at the end of the story, or else at the end of a guided script that the user hasn't changed.
 * Null if it plays on.
 */
export function stoppingPoint({ outlook, outline, clicks, lessonProgress, live }: State): Position | null {
  if (outlook.hasEnd) return outlook.end;

  const isAsGuided =
    outline !== null && clicks.length === 0 && lessonProgress === null && live.application?.hasPrograms !== true;
  return isAsGuided ? { event: outline.end, time: outline.endsAt } : null;
}

/** Limits a time to the stopping point, unless the run is already past it. */
export function clampToStoppingPoint(time: number, state: State): number {
  const stop = stoppingPoint(state);
  return stop === null || state.cursor.event >= stop.event ? time : Math.min(time, stop.time);
}
