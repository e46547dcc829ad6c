/** Measures this process's heap against its limit. */

import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString, type HeapSpaceInfo } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { oldGenerationLimitBytes } from './heap-limit.ts';

/** Usable fraction of the heap limit. Closer to it, the engine spends its time on garbage collection and finally aborts. */
export const USABLE_HEAP_FRACTION = 0.92;
/** The gap to the usable fraction leaves room for garbage, so that a nearly full heap isn't collected at every look. */
const OVERFLOW_HEAP_FRACTION = 0.96;

export function heapLimitBytes(): number {
  return oldGenerationLimitBytes({
    heapLimit: getHeapStatistics().heap_size_limit,
    flags: [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv].join(' '),
  });
}

const RESERVE_BYTES = 64e6;

/**
 * Leaves room for what's allocated between two looks at the heap. In a small heap, a fraction of the limit isn't
 * enough.
 */
export function withoutReserve(limitBytes: number): number {
  return limitBytes - Math.min(RESERVE_BYTES, limitBytes / 3);
}

/**
 * Returns the size of the old generation in bytes. It includes free gaps between objects: they count toward the limit,
 * and large objects do not fit into them.
 */
export function oldGenerationBytes(): number {
  const spaces = getHeapSpaceStatistics().filter((space) => !isYoung(space));
  return spaces.reduce((bytes, { space_size }) => bytes + space_size, 0);
}

function youngObjectBytes(): number {
  const spaces = getHeapSpaceStatistics().filter(isYoung);
  return spaces.reduce((bytes, { space_used_size }) => bytes + space_used_size, 0);
}

function isYoung({ space_name }: HeapSpaceInfo): boolean {
  return space_name.startsWith('new_');
}

/**
 * Whether the heap is full even after garbage collection. For synchronous work, during which Node can't deliver GC
 * notifications.
 */
export function isHeapFull(limitBytes: number): boolean {
  const isOverLimit = (): boolean => oldGenerationBytes() >= USABLE_HEAP_FRACTION * limitBytes;
  // One collection can promote the whole young generation, which takes a small heap from half full to past its limit.
  const couldOverflow = oldGenerationBytes() + youngObjectBytes() >= OVERFLOW_HEAP_FRACTION * limitBytes;
  if (!couldOverflow && !isOverLimit()) return false;

  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return isOverLimit();
}

export function describeHeapLimit(limitBytes: number): { readonly mb: number; readonly remedy: string } {
  const mb = Math.round(limitBytes / 1024 / 1024);
  return { mb, remedy: `To allow more, start with NODE_OPTIONS=--max-old-space-size=${2 * mb}` };
}
