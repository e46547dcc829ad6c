/*
 * Keyed random draws. A draw depends only on the seed, its stream, and its number in that stream. No generator state is shared, so removing a fault
 * or a message from a run leaves all other draws unchanged.
 *
 * seedrandom turns the seed's text into four key words once. Everything after that is exact integer arithmetic, identical on every engine.
 */
import alea from 'seedrandom/lib/alea.js';
import { assert } from './assert.ts';
import { mixText } from './hash.ts';
import { mix, mixed, highLane } from './mix.ts';

/** Key of all draws of a run: four signed 32-bit words. */
export type DrawKey = { readonly a: number; readonly b: number; readonly c: number; readonly d: number };

/**
 * Identifies a sequence of draws. Any safe integer: `streamOf` makes one from a name, `subStream` from a parent stream
 * and a number.
 */
export type Stream = number;

export function makeKey(seedText: string): DrawKey {
  const words = alea(seedText);
  return { a: words.int32(), b: words.int32(), c: words.int32(), d: words.int32() };
}

/** Stream for a name, 53 bits. Hot paths store the result instead of calling again. */
export function streamOf(name: string): Stream {
  mixText(name);
  return safeIntegerOfMixed();
}

/** Stream for member `n` of a family, such as one incarnation of a link; 53 bits. `n` is a safe integer. */
export function subStream(stream: Stream, n: number): Stream {
  mix(stream ^ 0x243f6a88, highLane(stream));
  mix((mixed[0] ?? 0) ^ n, (mixed[1] ?? 0) ^ highLane(n));
  return safeIntegerOfMixed();
}

function safeIntegerOfMixed(): number {
  return ((mixed[1] ?? 0) >>> 11) * 0x1_0000_0000 + ((mixed[0] ?? 0) >>> 0);
}

/**
 * Returns the random number at position `counter` of `stream`, as an unsigned 32-bit integer. Both arguments are safe
 * integers.
 */
export function draw(key: DrawKey, stream: Stream, counter: number): number {
  mix(key.a ^ stream, key.b ^ highLane(stream));
  mix((mixed[0] ?? 0) ^ key.c ^ counter, (mixed[1] ?? 0) ^ key.d ^ highLane(counter));
  mix(mixed[0] ?? 0, mixed[1] ?? 0);
  return (mixed[0] ?? 0) >>> 0;
}

/**
 * Integer in 0..n-1, for 1 <= n <= 2^32: the upper word of the 64-bit product draw * n. The bias is at most n / 2^32 of
 * a value's share.
 */
export function drawBelow(key: DrawKey, stream: Stream, counter: number, n: number): number {
  const bits = draw(key, stream, counter);
  // With an n of 21 bits at most, the product is an exact double.
  return n > 0 && (n & 0x1f_ffff) === n ? ((bits * n) / 0x1_0000_0000) | 0 : upperWord(bits, n);
}

/** Upper word of a product that may exceed an exact double. It is computed in two halves. */
function upperWord(bits: number, n: number): number {
  assert(Number.isInteger(n) && n >= 1 && n <= 0x1_0000_0000, 'drawBelow takes an integer n, 1 <= n <= 2^32');
  const carry = Math.floor(((bits & 0xffff) * n) / 0x1_0000);
  return Math.floor(((bits >>> 16) * n + carry) / 0x1_0000);
}
