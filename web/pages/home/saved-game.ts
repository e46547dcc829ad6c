/**
 * Saves the visitor's game for as long as the tab is open, so that it survives a reload or a visit to a lesson or the
 * bug catalog.
 */
import { isHomeAction } from '../../../src/view/home/actions.ts';
import { readTabStorage, writeTabStorage } from '../../browser/tab-storage.ts';
import { formatChallengeLink } from './challenge-link.ts';
import type { HomeGame } from './game.ts';

interface SavedGame {
  /** The URL fragment at the time the game was played. */
  readonly fragment: string;
  readonly play: HomeGame;
}

export function saveGame(play: HomeGame): void {
  const saved: SavedGame = { fragment: location.hash, play };
  writeTabStorage('game', saved);
}

/**
 * Returns the saved game for this URL fragment; null if there's none, or if the fragment holds another visitor's
 * challenge.
 */
export function loadSavedGame(fragment: string): HomeGame | null {
  const saved = readTabStorage<SavedGame | null>('game', null);
  if (saved === null) return null;

  const { note, attempts, steps } = saved.play;
  if (typeof note !== 'string' || !attempts.every(({ choice }) => isHomeAction(choice))) return null;

  const own = formatChallengeLink({ note, acts: attempts.map(({ choice }) => choice) });
  if (fragment.length > 1 && fragment !== saved.fragment && fragment !== own) return null;
  return { ...saved.play, at: Math.max(0, steps.length - 1) };
}
