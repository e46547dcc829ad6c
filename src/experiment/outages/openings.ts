/**
 * A run's opening is its election and its first writes. That's most of its events, and every cell has the same one for
 * a leader and a seed, so it's played once.
 */

import { runsPrograms } from '../../scenario/programs/client-programs.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ElectionHistory } from '../../view/facts/standstill.ts';

export interface PlayedOpening {
  readonly run: Run;
  readonly history: ElectionHistory;
}

/** By the opening's key. */
export type PlayedOpenings = Map<string, PlayedOpening>;

export interface Opening {
  /** Runs with the same key have the same events until they reach `line`. */
  readonly key: string;
  /** The index of the wait before the faults. */
  readonly line: number;
}

/** The usual faults. Another line may change the ensemble from its start, as one that adds a server does. */
const SHARING_VERBS = new Set(['power-loss', 'stall', 'cut']);

/** Enough for nine leaders with their further seeds. */
const OPENINGS_MAX = 90;

/** Returns null if the run can't share its opening. The state of a user's code isn't part of the world. */
export function findOpening({ scenario, seed, preset, mutations, check, mode, untilUs }: Run): Opening | null {
  const { document, lines } = scenario;
  if (runsPrograms(document) || document.code !== undefined) return null;

  const line = lines.slice(0, -1).findLastIndex(({ verb }) => !SHARING_VERBS.has(verb));
  if (lines[line]?.verb !== 'wait') return null;

  const { name: _, script = [], ...settings } = document;
  const opening = script.slice(0, line + 1 - lines.length);
  const key = JSON.stringify([settings, opening, seed, preset, mutations.map(({ id }) => id), check, mode, untilUs]);
  return { key, line };
}

export function keepOpening(openings: PlayedOpenings, key: string, played: PlayedOpening): void {
  if (openings.size >= OPENINGS_MAX) openings.clear();
  openings.set(key, played);
}
