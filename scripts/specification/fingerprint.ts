/**
 * Recognizes visited states by 64-bit fingerprints, as TLC does. States that differ only in the servers' names have the
 * same one.
 *
 * A reduced fingerprint also leaves out what no core rule can use again:
 *
 * - Once an epoch has a leader: who it is, and the promises. This assumes one leader per epoch, which only an unreduced
 *   search checks.
 * - Promises to a server that can no longer lead the epoch.
 * - The synchronization of a server that has accepted a later epoch.
 * - The acks of an epoch that has nothing left to commit.
 */

import { at, NONE, type Zab } from '../../src/spec/state.ts';
import { proposalsIn, range, type Bounds } from './model.ts';
import { byteOf } from './packing.ts';

/** The running hash, in two halves. */
let lo = 0;
let hi = 0;

function mix(value: number): void {
  lo = Math.imul(lo ^ value, 0x85ebca6b);
  lo ^= lo >>> 15;
  hi = Math.imul(hi + value + lo, 0xc2b2ae35);
  hi ^= hi >>> 13;
}

/** Returns a function that adds a state to the visited ones, and says whether it's new. */
export function makeVisitedSet(bounds: Bounds): (zab: Zab) => boolean {
  const { servers, epochs, transactions, isReduced = false, rules } = bounds;
  const orders = permutations(range(0, servers));
  /** For each server, the hash of everything about it that names no server, and whom it has promised each epoch. */
  const rows = range(0, servers).map(() => ({ lo: 0, hi: 0, promisedTo: new Int8Array(epochs + 1) }));
  const add = makeFingerprintSet();

  const hashServer = (zab: Zab, server: number, mayPropose: boolean): void => {
    const { acceptedEpoch, currentEpoch, history, applied, isServing } = at(zab.servers, server);
    const row = at(rows, server);
    lo = hi = 1;
    mix(
      (acceptedEpoch << 24) |
        (currentEpoch << 20) |
        (byteOf(history) << 12) |
        (byteOf(applied) << 4) |
        Number(isServing),
    );

    for (let epoch = 1; epoch <= epochs; epoch++) {
      const e = at(zab.epochs, epoch);
      const { promisedTo, promisedEpoch, promisedHistory, syncingTo, acked, isAdmitted } = at(e.members, server);
      const hasMovedOn = isReduced && acceptedEpoch > epoch;
      const isSettled = isReduced && !mayPropose && e.committed !== NONE && e.committed === e.proposed;
      const isSpent =
        isReduced && (e.leader !== NONE || (promisedTo === NONE ? hasMovedOn : !mayLead(zab, promisedTo, epoch)));
      const flags = 2 * Number(isAdmitted) + Number(!isReduced && e.leader === server);
      mix((byteOf(hasMovedOn ? NONE : syncingTo) << 16) | (byteOf(isSettled ? NONE : acked) << 8) | flags);
      mix(isSpent ? -1 : (promisedEpoch << 8) | byteOf(promisedHistory));
      row.promisedTo[epoch] = isSpent ? NONE : promisedTo;
    }

    row.lo = lo;
    row.hi = hi;
  };

  const hashInOrder = (zab: Zab, order: readonly number[]): void => {
    lo = hi = 1;
    for (let epoch = 1; epoch <= epochs; epoch++) {
      const { initial, proposed, committed, isProposed, isReady } = at(zab.epochs, epoch);
      mix(
        (byteOf(initial) << 18) |
          (byteOf(proposed) << 10) |
          (byteOf(committed) << 2) |
          (2 * Number(isProposed) + Number(isReady)),
      );
    }
    for (const server of order) {
      const row = at(rows, server);
      mix(row.lo);
      mix(row.hi);
      for (let epoch = 1; epoch <= epochs; epoch++) mix(order.indexOf(row.promisedTo[epoch] ?? NONE));
      if (rules === 'all') for (const peer of order) mix(at(at(zab.servers, server).reported, peer));
    }
  };

  return (zab) => {
    const mayPropose = proposalsIn(zab) < transactions;
    for (let server = 0; server < servers; server++) hashServer(zab, server, mayPropose);
    let [leastLo, leastHi] = [0x7fffffff, 0x7fffffff];
    for (const order of orders) {
      if (!isSorted(order, rows)) continue;
      hashInOrder(zab, order);
      if (lo > leastLo || (lo === leastLo && hi > leastHi)) continue;

      leastLo = lo;
      leastHi = hi;
    }

    return add(leastLo, leastHi);
  };
}

function isSorted(order: readonly number[], rows: readonly { readonly hi: number }[]): boolean {
  for (let i = 1; i < order.length; i++) if (at(rows, at(order, i - 1)).hi > at(rows, at(order, i)).hi) return false;
  return true;
}

function mayLead(zab: Zab, server: number, epoch: number): boolean {
  const { promisedTo } = at(at(zab.epochs, epoch).members, server);
  return at(zab.servers, server).acceptedEpoch <= epoch && (promisedTo === NONE || promisedTo === server);
}

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first) => permutations(items.filter((item) => item !== first)).map((rest) => [first, ...rest]));
}

/** A hash table with open addressing, because a Set holds only 16 million entries. */
function makeFingerprintSet(): (low: number, high: number) => boolean {
  let slots = new Int32Array(1 << 12);
  let size = 0;
  const insert = (low: number, high: number): boolean => {
    for (let i = (high << 1) & (slots.length - 1); ; i = (i + 2) & (slots.length - 1)) {
      if (slots[i] === low && slots[i + 1] === high) return false;
      if (slots[i] !== 0 || slots[i + 1] !== 0) continue;

      slots[i] = low;
      slots[i + 1] = high;
      return true;
    }
  };
  return (low, high) => {
    if (!insert(low, high)) return false;
    if (3 * ++size < slots.length) return true;

    const old = slots;
    slots = new Int32Array(2 * old.length);
    for (let i = 0; i < old.length; i += 2) insert(old[i] ?? 0, old[i + 1] ?? 0);
    return true;
  };
}
