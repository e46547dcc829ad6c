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
