/**
 * The world as a flat list of parts: a thread's mailbox, a file, a log chunk, a tree chunk, a link, a client. Each part
 * is plain data in a slot. A step reads a part with `peek` and obtains a writable one with `own`. A fork copies only
 * the list of references: parts stay shared until one side owns them. Scrubbing, exploration, shrinking and what-if all
 * use this mechanism. The parts whose reference changed are also the answer to "what did this event change".
 */

import { assert } from './assert.ts';
import { hashPlain, hashString, mixLanes, type Hash64 } from './hash.ts';

declare const partOf: unique symbol;

/** Slot of a part of type T. */
export type Ref<T> = number & { readonly [partOf]?: T };

/** Operations that the store needs for one kind of part. */
export interface PartKind<T> {
  readonly name: string;
  /** Copies the part without sharing mutable objects. Immutable values (packets, txns, znodes) stay shared. */
  readonly copy: (part: T) => T;
  /** Names of fields that the state hash ignores at every depth: times, sequence numbers, causes. */
  readonly skip: ReadonlySet<string>;
  /**
   * Selects the fields that enter the state hash, for parts where `skip` would omit too much; null hashes the whole
   * part.
   */
  readonly essence: ((part: T) => unknown) | null;
  /**
   * Whether the part's content identifies it. The state hash then ignores its slot number, which depends on allocation
   * order.
   */
  readonly named: boolean;
  /** Hash of the kind's name. */
  readonly tag: number;
}

interface AnyKind {
  readonly name: string;
  readonly copy: (part: never) => unknown;
  readonly skip: ReadonlySet<string>;
  readonly essence: ((part: never) => unknown) | null;
  readonly named: boolean;
  readonly tag: number;
}

export interface PartKindOptions<T> {
  /**
   * Copies the part with one literal that names every field in the maker's order, so that all copies have one hidden
   * class. A spread would create a new hidden class for each generation of copies and slow down every read after a
   * fork.
   */
  readonly copy?: (part: T) => T;
  readonly skip?: readonly string[];
  readonly essence?: (part: T) => unknown;
  readonly named?: boolean;
}

/** Uses plain arrays, because they are copied faster than typed ones up to a few thousand slots. */
export interface Parts {
  values: unknown[];
  /** Shared with forks until a slot is allotted or released. */
  kinds: (AnyKind | null)[];
  kindsShared: boolean;
  /** Bit set of slots that only this world holds and may write to, sixteen slots to a number. */
  owned: number[];
  /** Whether writes need copy-on-write bookkeeping: false until a part is first shared or hashed. Most runs never fork. */
  isTracked: boolean;
  /** Cached hash of each part, null if outdated. The whole array is null until the first request. */
  hashes: (Hash64 | null)[] | null;
  /** Released slots in descending order. The lowest is reused first, so that slots depend little on history. */
  free: number[];
  /** For tests: deeply freezes parts that this world does not own, so that a write without `own` throws. */
  guard: boolean;
}

const NO_SKIP: ReadonlySet<string> = new Set();

/**
 * Defines a kind of part. By default, a part is copied by walking its arrays, plain objects, and tables, which suits
 * small ones.
 */
export function makePartKind<T>(name: string, options: PartKindOptions<T> = {}): PartKind<T> {
  return {
    name,
    copy: options.copy ?? copyPlain,
    skip: options.skip === undefined ? NO_SKIP : new Set(options.skip),
    essence: options.essence ?? null,
    named: options.named ?? false,
    tag: hashString(name),
  };
}

export function makeParts(guard = false): Parts {
  return { values: [], kinds: [], kindsShared: false, owned: [], isTracked: false, hashes: null, free: [], guard };
}

/** Stores a new part in the lowest free slot. */
export function allocate<T>(parts: Parts, kind: PartKind<T>, value: T): Ref<T> {
  const slot = parts.free.pop() ?? parts.values.length;
  if (slot >> 4 >= parts.owned.length) parts.owned.push(0);
  parts.values[slot] = value;
  setKind(parts, slot, kind);
  setOwned(parts, slot);
  return slot;
}

/** Removes a part from the world. Its slot may be reused. */
export function release(parts: Parts, ref: Ref<unknown>): void {
  assert(parts.kinds[ref] !== null && parts.kinds[ref] !== undefined, 'released a part that is not there');
  parts.values[ref] = null;
  setKind(parts, ref, null);
  setOwned(parts, ref);
  addDescending(parts.free, ref);
}

function setKind(parts: Parts, slot: number, kind: AnyKind | null): void {
  if (parts.kindsShared) {
    parts.kinds = parts.kinds.slice();
    parts.kindsShared = false;
  }
  parts.kinds[slot] = kind;
}

function setOwned(parts: Parts, slot: number): void {
  parts.owned[slot >> 4] = (parts.owned[slot >> 4] ?? 0) | (1 << (slot & 15));
  if (parts.hashes !== null) parts.hashes[slot] = null;
}

/** Returns the part for reading. */
export function peek<T>(parts: Parts, ref: Ref<T>): Readonly<T> {
  return parts.values[ref] as T;
}

/** Returns the part for writing. Copies it first if another world shares it. */
export function own<T>(parts: Parts, ref: Ref<T>): T {
  if (parts.isTracked) trackWrite(parts, ref);
  return parts.values[ref] as T;
}

function trackWrite(parts: Parts, ref: Ref<unknown>): void {
  if (((parts.owned[ref >> 4] ?? 0) & (1 << (ref & 15))) === 0) takeOver(parts, ref);
  else if (parts.hashes !== null) parts.hashes[ref] = null;
}

function takeOver<T>(parts: Parts, ref: Ref<T>): void {
  const kind = parts.kinds[ref] as PartKind<T> | null | undefined;
  assert(kind !== null && kind !== undefined, 'owned a part that is not there');
  parts.values[ref] = kind.copy(parts.values[ref] as T);
  setOwned(parts, ref);
}

/** Stores a fresh value in the slot, for example when a process restarts. */
export function replace<T>(parts: Parts, ref: Ref<T>, value: T): void {
  parts.values[ref] = value;
  setOwned(parts, ref);
}

/** Second world with the same parts. From then on each world copies a part before it writes to it. */
export function forkParts(parts: Parts): Parts {
  if (parts.guard) seal(parts);
  else disown(parts);
  parts.kindsShared = true;
  return {
    values: parts.values.slice(),
    kinds: parts.kinds,
    kindsShared: true,
    owned: parts.owned.slice(),
    isTracked: true,
    hashes: parts.hashes === null ? null : parts.hashes.slice(),
    free: parts.free.slice(),
    guard: parts.guard,
  };
}

/**
 * Gives up ownership of every part, so that each is copied before its next write. With `guard` this happens at every
 * event.
 */
export function seal(parts: Parts): void {
  for (const slot of ownedSlots(parts)) freezeDeep(parts.values[slot]);
  disown(parts);
}

/**
 * Lists the owned slots in ascending order. Only they can have changed since the last fork, because every write owns
 * its slot first.
 */
export function ownedSlots({ owned }: Parts): number[] {
  const slots: number[] = [];
  for (let word = 0; word < owned.length; word++) {
    for (let bits = owned[word] ?? 0; bits !== 0; bits &= bits - 1) {
      slots.push((word << 4) + 31 - Math.clz32(bits & -bits));
    }
  }
  return slots;
}

/** Marks every part as shared. */
export function disown(parts: Parts): void {
  parts.owned.fill(0);
  parts.isTracked = true;
}

/** Slots whose parts differ between two forks of one world, in ascending order. */
export function diffParts(before: Parts, after: Parts): number[] {
  const slots: number[] = [];
  const length = Math.max(before.values.length, after.values.length);
  for (let slot = 0; slot < length; slot++) if (before.values[slot] !== after.values[slot]) slots.push(slot);
  return slots;
}

/** Adds the hash of every part to `into`. Each hash stays cached until the part is owned again. */
export function hashParts(parts: Parts, into: Hash64): void {
  const { values, kinds } = parts;
  parts.isTracked = true;
  parts.hashes ??= values.map(() => null);
  for (let slot = 0; slot < values.length; slot++) {
    const kind = kinds[slot];
    if (kind === null || kind === undefined) continue;

    let hash = parts.hashes[slot];
    if (hash === null || hash === undefined) {
      hash = hashOf(values[slot], kind, slot);
      parts.hashes[slot] = hash;
    }

    into.lo = (into.lo + hash.lo) | 0;
    into.hi = (into.hi + hash.hi) | 0;
  }
}

/** Hash of one part, from the cache if possible; null for an empty slot. */
export function hashSlot(parts: Parts, slot: number): Hash64 | null {
  const kind = parts.kinds[slot];
  if (kind === null || kind === undefined) return null;
  return parts.hashes?.[slot] ?? hashOf(parts.values[slot], kind, slot);
}

function hashOf(value: unknown, kind: AnyKind, slot: number): Hash64 {
  const hash: Hash64 = { lo: 0, hi: 0 };
  hashPlain(kind.essence === null ? value : kind.essence(value as never), kind.skip, hash);
  mixLanes(hash, kind.named ? kind.tag : slot);
  return hash;
}

/** Copies arrays, plain objects and tables; everything else is shared. */
export function copyPlain<T>(value: T): T {
  return copyValue(value) as T;
}

function copyValue(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyValue);

  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    for (const [key, entry] of value) copy.set(key, copyValue(entry));
    return copy;
  }

  const copy: Record<string, unknown> = {};
  for (const key of Object.keys(value)) copy[key] = copyValue((value as Record<string, unknown>)[key]);
  return copy;
}

function freezeDeep(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  if (value instanceof Map) {
    // Object.freeze does not stop Map.set(), so the Map's mutators are shadowed.
    for (const entry of value.values()) freezeDeep(entry);
    const refuse = (): never => {
      throw new TypeError('write to a table that is shared');
    };
    Object.assign(value, { set: refuse, delete: refuse, clear: refuse });
    Object.freeze(value);
    return;
  }

  if (ArrayBuffer.isView(value)) return;
  Object.freeze(value);
  for (const key of Object.keys(value)) freezeDeep((value as Record<string, unknown>)[key]);
}

function addDescending(free: number[], slot: number): void {
  let low = 0;
  let high = free.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((free[middle] ?? 0) > slot) low = middle + 1;
    else high = middle;
  }
  if (low === free.length) free.push(slot);
  else free.splice(low, 0, slot);
}
