/** Decides what a hunt that missed its chosen bugs suggests: walks, or another size. */

import { isRecord } from '../../scenario/yaml-text.ts';
import { APPLICATION_STRATEGY } from '../strategies/strategy.ts';

interface MissedHunt {
  readonly mutations: readonly string[];
  readonly strategy: string;
  readonly script?: unknown;
}

/** Whether walks could still find the chosen bugs. They can't continue a script or run an application. */
export function couldWalksHelp({ mutations, strategy, script }: MissedHunt): boolean {
  const canWalk = strategy !== 'walks' && strategy !== APPLICATION_STRATEGY && script === undefined;
  return mutations.length > 0 && canWalk;
}

/** `given` is the `ensemble` that every run had; null if they were random. Returns null if there's nothing to suggest. */
export function suggestOtherSizes({ mutations, script }: MissedHunt, given: unknown): string | null {
  if (mutations.length === 0 || script !== undefined || !isRecord(given)) return null;

  const other = Number(given['servers']) === 4 ? 5 : 4;
  return `Every run had the scenario's ensemble, and some bugs need another size. Try "ensemble: { servers: ${other} }" in the scenario.`;
}
