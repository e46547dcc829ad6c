/**
 * Saves the open run with all of its branches, so that a reload or an undo can bring it back. A link holds only one
 * branch.
 */
import { navigationType, readAfterReload, writeTabStorage } from '../browser/tab-storage.ts';
import { EMBEDDED } from './embed.ts';
import type { SavedRun, State } from './state.ts';
import { getState } from './store.ts';

interface StoredRun extends SavedRun {
  /** The page's address when it was left. */
  readonly fragment: string;
}

const STORAGE_NAME = 'run';

/** Null if no run is open, or if it's a lesson, whose address holds its progress. */
export function saveRun({ scenario, branches, cursor, playback, undone, run, lessonProgress }: State): SavedRun | null {
  if (run === null || lessonProgress !== null) return null;

  const plays = playback.kind === 'playing' || (playback.kind === 'catching-up' && playback.to === 0);
  return { ...scenario, seed: run.seed, event: cursor.event, time: cursor.time, clicks: [], branches, undone, plays };
}

let beforeReload = EMBEDDED === null ? readStoredRun() : null;

function readStoredRun(): StoredRun | null {
  const stored = readAfterReload(STORAGE_NAME, isStoredRun);
  // A reload opens the address that the page had when the reload began, and the page may have written a newer one
  // before it was left.
  return stored !== null && navigationType() === 'reload' ? { ...stored, fragment: location.hash } : stored;
}

function isStoredRun(value: Partial<StoredRun>): value is StoredRun {
  const { text, fragment, event, branches } = value;
  return (
    typeof text === 'string' &&
    typeof fragment === 'string' &&
    Number.isInteger(event) &&
    Array.isArray(branches?.branches)
  );
}

/** Returns the run that was open before a reload, only once. With a `fragment`, the page must have had that address. */
export function takeRunBeforeReload(fragment?: string): SavedRun | null {
  const saved = beforeReload;
  beforeReload = null;
  return fragment === undefined || saved?.fragment === fragment ? saved : null;
}

export function saveRunWhenLeaving(): void {
  if (EMBEDDED !== null) return;
  const store = (): void => {
    const state = getState();
    // A run that's still being restored has nothing to save yet.
    if (state.run === null && state.phase === 'opening') return;
    // While another run opens or catches up, the address is already that run's.
    const saved =
      state.run === null
        ? beforeReload
        : state.phase === 'ready' && state.playback.kind !== 'catching-up'
          ? saveRun(state)
          : null;
    writeTabStorage(STORAGE_NAME, saved === null ? null : { ...saved, fragment: location.hash });
  };
  addEventListener('pagehide', store);
  // A phone may discard a hidden tab without any further event.
  document.addEventListener('visibilitychange', store);
}
