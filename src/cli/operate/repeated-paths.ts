/** Overlapping patterns and links can name one input twice, which would count its contents twice. */

import { realpathSync } from 'node:fs';

/**
 * Keeps the first of the items whose paths lead to the same place, and calls `onSkipped` with a note about each of the
 * others.
 */
export function withoutRepeats<T>(
  items: readonly T[],
  pathOf: (item: T) => string,
  onSkipped: (note: string) => void,
): T[] {
  const firsts = new Map<string, T>();
  for (const item of items) {
    const path = pathOf(item);
    const first = firsts.get(resolveLinks(path));
    if (first === undefined) firsts.set(resolveLinks(path), item);
    else {
      onSkipped(
        pathOf(first) === path
          ? `${path} is named twice, but read once`
          : `skipped ${path}, because it's the same as ${pathOf(first)}`,
      );
    }
  }
  return [...firsts.values()];
}

/** A path that can't be resolved is reported when it's read. */
function resolveLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
