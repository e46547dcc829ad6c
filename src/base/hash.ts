/*
 * 64-bit hashes of plain data, for state keys and `traceHash`. Equal data give equal hashes on every machine and engine, regardless of the insertion
 * order of properties and table entries. Not collision-resistant against an attacker.
 *
 * A value hashes to two 32-bit lanes. Arrays and strings absorb their members in order. Objects and tables add one mixed pair per entry, since
 * addition is commutative. The hot path allocates nothing: results are returned in `mixed`.
 */
import { assert, InternalError } from './assert.ts';
import { mix, mixed, highLane } from './mix.ts';

/** 64-bit hash as two signed 32-bit integers. */
export type Hash64 = { lo: number; hi: number };

/** Each type of value has its own hash seed, so that [], {}, '', 0, and an empty table hash differently. */
const numberHi = 0x51ab_3f07;
const textLo = 0x1b87_3593;
const arrayLo = 0x2f0b_4c47;
const objectLo = 0x3c6e_f372;
const tableLo = 0x5be0_cd19;
const kindHi = 0x6a09_e667;

const noSkip: ReadonlySet<string> = new Set();

export function makeHash(): Hash64 {
  return { lo: 0x243f_6a88, hi: 0x13198a2e };
}

/** The hash as 16 lowercase hex digits. */
export function hashText(hash: Hash64): string {
  return laneText(hash.hi) + laneText(hash.lo);
}

function laneText(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}

/** Mixes a safe integer into the running hash. The order of calls matters. Throws InternalError for any other number. */
export function roll(state: Hash64, n: number): void {
  if ((n | 0) === n) {
    mix(state.lo ^ n, state.hi ^ (n >> 31));
  } else {
    assert(Number.isSafeInteger(n), () => `cannot hash the number ${n}`);
    mix(state.lo ^ n, state.hi ^ highLane(n));
  }
  store(state);
}

export { roll as mixLanes };

/** Mixes another hash into the running hash. The order of calls matters. */
export function rollHash(state: Hash64, other: Hash64): void {
  mix(state.lo ^ other.lo, state.hi ^ other.hi);
  store(state);
}

/** Mixes a string into the running hash. The order of calls matters. */
export function rollText(state: Hash64, text: string): void {
  mixText(text);
  mix(state.lo ^ mixedLo(), state.hi ^ mixedHi());
  store(state);
}

/** Lower 32 bits of the hash of a text's UTF-16 units, unsigned. */
export function hashString(text: string): number {
  mixText(text);
  return mixedLo() >>> 0;
}

/**
 * Writes the hash of `value` to `out`. Accepts plain data only: null, booleans, safe integers, strings, arrays, plain
 * objects, and Maps with string keys. Anything else (fractions, undefined, functions, class instances) throws
 * InternalError. Object properties named in `skip` are ignored at every depth. Map keys are never skipped, because they
 * come from users.
 */
export function hashPlain(value: unknown, skip: ReadonlySet<string>, out: Hash64): void {
  mixValue(value, skip.size === 0 ? noSkip : skip);
  mix(mixedLo() ^ kindHi, mixedHi());
  store(out);
}

function store(out: Hash64): void {
  out.lo = mixedLo();
  out.hi = mixedHi();
}

function mixedLo(): number {
  return mixed[0] ?? 0;
}

function mixedHi(): number {
  return mixed[1] ?? 0;
}

function mixValue(value: unknown, skip: ReadonlySet<string>): void {
  if (typeof value === 'number') mixNumber(value);
  else if (typeof value === 'string') mixCachedText(value);
  else if (typeof value === 'object') mixComposite(value, skip);
  else if (typeof value === 'boolean') mix(value ? 2 : 1, kindHi);
  else throw new InternalError(`cannot hash a value of type ${typeof value}`);
}

function mixNumber(n: number): void {
  if ((n | 0) === n) {
    mix(n, numberHi ^ (n >> 31));
    return;
  }
  assert(Number.isSafeInteger(n), () => `cannot hash the number ${n}`);
  mix(n | 0, numberHi ^ highLane(n));
}

/**
 * Hashes an object according to its type. Throws InternalError for Sets, Dates, and class instances, whose content
 * can't be listed here.
 */
function mixComposite(value: object | null, skip: ReadonlySet<string>): void {
  if (value === null) {
    mix(3, kindHi);
    return;
  }
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) mixObject(value, skip);
  else if (Array.isArray(value)) mixArray(value, skip);
  else if (value instanceof Map) mixTable(value, skip);
  else throw new InternalError(`cannot hash a ${value.constructor.name}`);
}

function mixArray(items: readonly unknown[], skip: ReadonlySet<string>): void {
  let lo = arrayLo ^ items.length;
  let hi = kindHi;
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (typeof item === 'number' && (item | 0) === item) {
      mix(lo ^ item, hi ^ numberHi ^ (item >> 31)); // one round is enough for an integer, the most common type of value
    } else {
      mixValue(item, skip);
      mix(lo ^ mixedLo(), hi ^ mixedHi());
    }
    lo = mixedLo();
    hi = mixedHi();
  }
  mix(lo, hi);
}

function mixObject(value: object, skip: ReadonlySet<string>): void {
  const fields = value as Record<string, unknown>; // works for any plain object: mixValue checks the type of each value
  let lo = 0;
  let hi = 0;
  let count = 0;
  for (const key in fields) {
    if (skip !== noSkip && skip.has(key)) continue;
    mixEntry(key, fields[key], skip);
    lo = (lo + mixedLo()) | 0;
    hi = (hi + mixedHi()) | 0;
    count++;
  }

  mix(lo ^ objectLo ^ count, hi ^ kindHi);
}

function mixTable(table: ReadonlyMap<unknown, unknown>, skip: ReadonlySet<string>): void {
  let lo = 0;
  let hi = 0;
  for (const [key, value] of table) {
    if (typeof key !== 'string') throw new InternalError(`cannot hash a Map with a key of type ${typeof key}`);
    mixEntry(key, value, skip);
    lo = (lo + mixedLo()) | 0;
    hi = (hi + mixedHi()) | 0;
  }
  mix(lo ^ tableLo ^ table.size, hi ^ kindHi);
}

function mixEntry(key: string, value: unknown, skip: ReadonlySet<string>): void {
  if (typeof value === 'number' && (value | 0) === value) {
    mixCachedText(key);
    mix(mixedLo() ^ value, mixedHi() ^ numberHi ^ (value >> 31));
    return;
  }

  mixValue(value, skip);
  const lo = mixedLo();
  const hi = mixedHi();
  mixCachedText(key);

  // The value's hash is rotated, so that {a: 'b'} and {b: 'a'} differ.
  mix(mixedLo() ^ ((lo << 13) | (lo >>> 19)), mixedHi() ^ ((hi << 7) | (hi >>> 25)));
}

/** Writes the 64-bit hash of `text` to `mixed`. */
export function mixText(text: string): void {
  const length = text.length;
  const whole = length & ~3;
  let lo = textLo ^ length;
  let hi = kindHi;
  for (let i = 0; i < whole; i += 4) {
    mix(
      lo ^ text.charCodeAt(i) ^ (text.charCodeAt(i + 1) << 16),
      hi ^ text.charCodeAt(i + 2) ^ (text.charCodeAt(i + 3) << 16),
    );
    lo = mixedLo();
    hi = mixedHi();
  }

  // In a string of odd length, the last UTF-16 unit is hashed alone. The seed includes the length, so padding with zero
  // is safe.
  if (whole < length) lo ^= text.charCodeAt(whole);
  if (whole + 1 < length) lo ^= text.charCodeAt(whole + 1) << 16;
  if (whole + 2 < length) hi ^= text.charCodeAt(whole + 2);
  mix(lo, hi);
}

/*
 * Cache of recent strings' hashes; emptied when full. Field names and states recur in every part, and a lookup is faster than reading their
 * units. Results never depend on the cache.
 */
const textsMax = 1 << 14;
const textLengthMax = 256;
const slotOfText = new Map<string, number>();
const textLanes = new Int32Array(2 * textsMax);

function mixCachedText(text: string): void {
  const slot = slotOfText.get(text);
  if (slot !== undefined) {
    mixed[0] = textLanes[slot] ?? 0;
    mixed[1] = textLanes[slot + 1] ?? 0;
    return;
  }

  mixText(text);
  if (text.length > textLengthMax) return;

  if (slotOfText.size === textsMax) slotOfText.clear();
  const free = 2 * slotOfText.size;
  textLanes[free] = mixedLo();
  textLanes[free + 1] = mixedHi();

  // The key is stored last, because a watchdog can interrupt any call.
  slotOfText.set(text, free);
}
