/*
 * First-in-first-out queue as plain data, for mailboxes and links. In a short queue `head` is always 0, so equal queues are equal data and hash
 * alike. Only in a long queue do removed items stay below `head`, until they fill half of the array; that avoids moving the rest each time.
 */
import { assert } from './assert.ts';

/** The queue's content is `items` from index `head` on. Use the functions below to read and change it. */
export type Deque<T> = { items: T[]; head: number };

const shortMax = 16;

/**
 * Empty array that V8 already treats as an array of objects. A literal `[]` starts as an integer array, which slows
 * every `push` here.
 */
const NO_ITEMS: readonly never[] = [null as never].slice(1);

export function makeDeque<T>(items: readonly T[] = NO_ITEMS): Deque<T> {
  return { items: items.slice(), head: 0 };
}

export function copyDeque<T>(queue: Deque<T>): Deque<T> {
  return { items: queue.items.slice(), head: queue.head };
}

export function lengthOf(queue: Deque<unknown>): number {
  return queue.items.length - queue.head;
}

export function push<T>(queue: Deque<T>, item: T): void {
  queue.items.push(item);
}

/** Replaces the content of the queue. */
export function refill<T>(queue: Deque<T>, items: readonly T[] = NO_ITEMS): void {
  queue.items = (items.length === 0 ? NO_ITEMS : items).slice();
  queue.head = 0;
}

/** Inserts `item` at the front. Takes time proportional to the queue's length. */
export function pushFront<T>(queue: Deque<T>, item: T): void {
  compact(queue);
  queue.items.unshift(item);
}

/** Removes and returns the first item. Throws InternalError on an empty queue. */
export function shift<T>(queue: Deque<T>): T {
  if (queue.items.length > shortMax) return shiftLong(queue);
  const first = queue.items.shift();
  assert(first !== undefined, 'shift of an empty queue');
  return first;
}

function shiftLong<T>(queue: Deque<T>): T {
  const { items } = queue;
  const first = at(queue, 0);
  queue.head++;
  if (items.length - queue.head <= shortMax || 2 * queue.head >= items.length) compact(queue);
  return first;
}

/** Item `i` from the front. Throws InternalError if there is none. */
export function at<T>(queue: Deque<T>, i: number): T {
  const item = queue.items[queue.head + i];
  assert(i >= 0 && item !== undefined, () => `item ${i} of a queue of ${lengthOf(queue)}`);
  return item;
}

/**
 * Moves the items to the start of the array. A loop, because splice and copyWithin take ten times as long for a few
 * items.
 */
function compact(queue: Deque<unknown>): void {
  const { items, head } = queue;
  if (head === 0) return;

  const length = items.length - head;
  for (let i = 0; i < length; i++) items[i] = items[head + i];
  while (items.length > length) items.pop();
  queue.head = 0;
}
