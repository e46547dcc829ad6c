/** Tracks whether the cursor is before, within, or at the end of the scenario's script. */
import { castDraft } from 'immer';
import type { Outline } from '../../src/simulation/outline.ts';
import type { State } from '../store/state.ts';
import { getState, update } from '../store/store.ts';

export type ScriptPhase = 'before' | 'during' | 'after';

/** Returns null for a scenario without a guide, and during a lesson. */
export function scriptPhase({ run, guide, outline, cursor, isPlaying, isAtEnd }: State): ScriptPhase | null {
  if (run === null || run.points.length === 0 || guide !== null) return null;
  if (isPlaying) return 'during';
  if (isAtEnd) return 'after';
  return outline !== null && cursor.event <= outline.begin ? 'before' : 'during';
}

/** The last event known from the run so far, its preview, or its outline. */
export function lastKnownEvent({ cursor, outline, timeline }: State): number {
  return Math.max(cursor.head, timeline?.end ?? 0, outline?.end ?? 0);
}

/** The end of the script, where playback stops; null if it plays on, as it does with programs or after any action of the user. */
export function stoppingPoint({ outline, clicks, guide, live }: State): Outline | null {
  return clicks.length === 0 && guide === null && live.application?.hasPrograms !== true ? outline : null;
}

/** Limits a time to the stopping point, unless the run is already past it. */
export function clampToOutline(time: number, state: State): number {
  const outline = stoppingPoint(state);
  return outline === null || state.cursor.event >= outline.end ? time : Math.min(time, outline.endsAt);
}

/** Fetches the outline again, because the user's actions change where the script ends. */
export async function fetchOutline(query: () => Promise<Outline | undefined>, onLearned: () => void): Promise<void> {
  const { run, clicks, branches } = getState();
  update((draft) => void (draft.outline = null));
  // With chaos, the run has no end.
  if (run === null || run.points.length === 0 || branches.branches[branches.active]?.chaos) return;
  const outline = await query();
  if (outline === undefined || getState().clicks.length !== clicks.length) return;
  update((draft) => void (draft.outline = castDraft(outline)));
  onLearned();
}
