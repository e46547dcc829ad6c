/** Binary searches in lists sorted by event. */

/**
 * Returns the first index for which `isBeyond` is true; `length` if there is none. `isBeyond` must stay true from there
 * on.
 */
export function firstIndexBeyond(length: number, isBeyond: (place: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isBeyond(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the number of entries up to event `id`. The list must be sorted by event. */
export function countUpToEvent(list: readonly { readonly event: number }[], id: number): number {
  return firstIndexBeyond(list.length, (i) => (list[i]?.event ?? Infinity) > id);
}

export function entriesUpTo<T extends { readonly event: number }>(list: readonly T[], id: number): T[] {
  return list.slice(0, countUpToEvent(list, id));
}
