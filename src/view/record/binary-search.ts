/** Binary searches in lists sorted by event. */

import { firstIndexBeyond } from '../../base/binary-search.ts';

/** Returns the number of entries up to event `id`. The list must be sorted by event. */
export function countUpToEvent(list: readonly { readonly event: number }[], id: number): number {
  return firstIndexBeyond(list.length, (i) => (list[i]?.event ?? Infinity) > id);
}

export function entriesUpTo<T extends { readonly event: number }>(list: readonly T[], id: number): T[] {
  return list.slice(0, countUpToEvent(list, id));
}
