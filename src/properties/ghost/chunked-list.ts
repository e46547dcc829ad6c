/**
 * Long list that forks share, in chunks that are copied on the first write after a fork. A run can commit many
 * transactions, and forking its world must stay cheap.
 */

import { assert } from '../../base/assert.ts';

/** Size of a chunk as a power of two, because finding an item is the hottest operation here. */
const CHUNK_BITS = 8;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;

export interface ChunkedList<T> {
  readonly chunks: T[][];
  /** Marks the chunks that only this list holds. */
  readonly owned: boolean[];
  length: number;
}

export function makeChunkedList<T>(): ChunkedList<T> {
  return { chunks: [], owned: [], length: 0 };
}

/** Copies the list. From then on each list copies a chunk before it writes to it. */
export function copyChunkedList<T>(list: ChunkedList<T>): ChunkedList<T> {
  list.owned.fill(false);
  return { chunks: list.chunks.slice(), owned: list.owned.slice(), length: list.length };
}

/** Item at `index`; undefined outside the list. */
export function itemAt<T>(list: ChunkedList<T>, index: number): T | undefined {
  return list.chunks[index >>> CHUNK_BITS]?.[index & CHUNK_MASK];
}

export function pushItem<T>(list: ChunkedList<T>, item: T): void {
  const at = list.length >>> CHUNK_BITS;
  if (at === list.chunks.length) {
    list.chunks.push([item]);
    list.owned.push(true);
  } else writableChunk(list, at).push(item);
  list.length += 1;
}

function writableChunk<T>(list: ChunkedList<T>, at: number): T[] {
  const chunk = list.chunks[at];
  assert(chunk !== undefined, 'a write behind the end of a list');
  if (list.owned[at] === true) return chunk;

  const copy = chunk.slice();
  list.chunks[at] = copy;
  list.owned[at] = true;
  return copy;
}
