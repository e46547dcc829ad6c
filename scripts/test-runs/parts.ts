// Divides the full run into parts.

import { costOf, splitByCost, sumCosts, type Durations } from '../../test/support/durations.ts';

/** About 30 minutes on the reference machine's two cores. */
export const PART_SECONDS = 3400;

export interface Part {
  /** Such as `2/5`. */
  readonly name: string;
  readonly files: readonly string[];
}

/**
 * Returns all parts, or the one that `choice` names. With `2/8`, it also sets their number. Throws an Error if there's
 * no such part.
 */
export function chooseParts(durations: Durations, files: readonly string[], choice?: string): Part[] {
  const usualCount = Math.ceil(sumCosts(durations, files, true) / PART_SECONDS);
  const [, index = '0', count = String(usualCount)] = /^(\d{1,3})(?:\/(\d{1,3}))?$/.exec(choice ?? '') ?? [];
  if (choice !== undefined && (Number(index) < 1 || Number(index) > Number(count))) {
    throw new Error(
      `There's no part "${choice}". Choose one from 1 to ${Number(count) || usualCount}, as in: npm run test:all -- --part 1`,
    );
  }

  const groups = splitByCost(files, Number(count), (path) => costOf(durations, path, true));
  const parts = groups.map((group, i) => ({ name: `${i + 1}/${count}`, files: group }));
  return choice === undefined ? parts : parts.slice(Number(index) - 1, Number(index));
}
