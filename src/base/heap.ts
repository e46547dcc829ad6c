/*
 * Priority queue of numbered slots by due time, as a tournament tree. The leaves are the slots; each inner node holds the winner of its two children.
 * A changed time replays only the matches on the path to the root. Unlike a binary heap, it needs no index of positions. A fork copies two short
 * arrays: plain ones, which copy ten times faster than typed ones below a few thousand slots.
 */
import { assert } from './assert.ts';

/**
 * Use the functions below. `capacity` is a power of two; `winners[1]` is the root, and the children of node i are 2i
 * and 2i + 1.
 */
export type SlotHeap = {
  capacity: number;
  times: number[];
  ties: number[];
  /** Whether `ties` is shared with a fork. It is copied on the next write; ties rarely change. */
  tiesShared: boolean;
  winners: number[];
};

/** Creates a queue in which no slot is due. `slots` is the expected number of slots; the queue grows when needed. */
export function makeSlotHeap(slots = 16): SlotHeap {
  let capacity = 2;
  while (capacity < slots) capacity *= 2;
  const times: number[] = [];
  const ties: number[] = [];
  const winners: number[] = [];
  for (let slot = 0; slot < capacity; slot++) {
    times.push(Infinity);
    ties.push(0);
    winners.push(0);
  }

  const heap = { capacity, times, ties, tiesShared: false, winners };
  playAll(heap);
  return heap;
}

export function copySlotHeap(heap: SlotHeap): SlotHeap {
  heap.tiesShared = true;
  return {
    capacity: heap.capacity,
    times: heap.times.slice(),
    ties: heap.ties,
    tiesShared: true,
    winners: heap.winners.slice(),
  };
}

/** Sets the due time of `slot`: a safe integer, or Infinity to remove the slot from the queue. */
export function setTime(heap: SlotHeap, slot: number, time: number): void {
  if (heap.times[slot] !== time) changeTime(heap, slot, time);
}

function changeTime(heap: SlotHeap, slot: number, time: number): void {
  assert(Number.isSafeInteger(time) || time === Infinity, () => `${time} is not a time`);
  assert(slot >= 0 && (slot | 0) === slot, () => `${slot} is not a slot`);
  if (slot >= heap.capacity) grow(heap, slot);
  heap.times[slot] = time;
  replay(heap, slot);
}

/**
 * Sets the tie-breaker of `slot`, 0 by default. Among slots due at the same time, the lower tie-breaker goes first,
 * then the lower slot.
 */
export function setTie(heap: SlotHeap, slot: number, tie: number): void {
  assert(!Number.isNaN(tie), 'a tie is a number');
  assert(slot >= 0 && (slot | 0) === slot, () => `${slot} is not a slot`);
  if (slot >= heap.capacity) grow(heap, slot);
  if (heap.ties[slot] === tie) return;

  ownTies(heap);
  heap.ties[slot] = tie;
  replay(heap, slot);
}

/** Slot that is due first, or -1 if none is due. */
export function firstSlot(heap: SlotHeap): number {
  const slot = heap.winners[1] ?? 0;
  return heap.times[slot] === Infinity ? -1 : slot;
}

/** Due time of the first slot, or Infinity. */
export function firstTime(heap: SlotHeap): number {
  return heap.times[heap.winners[1] ?? 0] ?? Infinity;
}

function winnerOf(heap: SlotHeap, a: number, b: number): number {
  const timeA = heap.times[a] ?? Infinity;
  const timeB = heap.times[b] ?? Infinity;
  if (timeA !== timeB) return timeA < timeB ? a : b;

  const tieA = heap.ties[a] ?? 0;
  const tieB = heap.ties[b] ?? 0;
  if (tieA !== tieB) return tieA < tieB ? a : b;
  return a < b ? a : b;
}

/**
 * Recomputes the tournament tree's winners from `slot` up to the root. Stops early where another slot remains the
 * winner.
 */
function replay(heap: SlotHeap, slot: number): void {
  const { capacity, times, winners } = heap;
  let winner = slot;
  let time = times[slot] ?? Infinity;
  let rival = slot ^ 1;
  for (let node = (capacity + slot) >> 1; ; node >>= 1) {
    const rivalTime = times[rival] ?? Infinity;
    if (rivalTime < time || (rivalTime === time && winnerOf(heap, winner, rival) === rival)) {
      winner = rival;
      time = rivalTime;
    }

    if (winners[node] === winner && winner !== slot) return;
    winners[node] = winner;
    if (node === 1) return;

    rival = winners[node ^ 1] ?? 0;
  }
}

function playAll(heap: SlotHeap): void {
  const { capacity, winners } = heap;
  for (let slot = 0; slot < capacity; slot += 2) winners[(capacity + slot) >> 1] = winnerOf(heap, slot, slot + 1);
  for (let node = (capacity >> 1) - 1; node >= 1; node--) {
    winners[node] = winnerOf(heap, winners[2 * node] ?? 0, winners[2 * node + 1] ?? 0);
  }
}

function ownTies(heap: SlotHeap): void {
  if (!heap.tiesShared) return;
  heap.ties = heap.ties.slice();
  heap.tiesShared = false;
}

function grow(heap: SlotHeap, slot: number): void {
  ownTies(heap);
  while (heap.capacity <= slot) heap.capacity *= 2;
  while (heap.times.length < heap.capacity) {
    heap.times.push(Infinity);
    heap.ties.push(0);
    heap.winners.push(0);
  }
  playAll(heap);
}
