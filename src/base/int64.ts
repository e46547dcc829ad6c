/*
 * 64-bit values of the wire protocol, such as session ids and ephemeral owners: 16 lowercase hex digits in two's complement. As plain text they
 * compare and hash directly. Zxids are numbers instead, because they take part in arithmetic.
 */
import { assert } from './assert.ts';
import { compareText } from './text.ts';

/** Exactly 16 lowercase hex digits. */
export type Int64 = string;

export const zeroInt64: Int64 = '0000000000000000';

const twoTo32 = 0x1_0000_0000;

/**
 * Builds the text from two 32-bit halves, signed or unsigned. It is built in one piece, because every transaction
 * stores a digest: a concatenated string takes twice the memory and five times as long.
 */
export function int64(hi: number, lo: number): Int64 {
  return String.fromCharCode(
    digit(hi >>> 28),
    digit(hi >>> 24),
    digit(hi >>> 20),
    digit(hi >>> 16),
    digit(hi >>> 12),
    digit(hi >>> 8),
    digit(hi >>> 4),
    digit(hi),
    digit(lo >>> 28),
    digit(lo >>> 24),
    digit(lo >>> 20),
    digit(lo >>> 16),
    digit(lo >>> 12),
    digit(lo >>> 8),
    digit(lo >>> 4),
    digit(lo),
  );
}

/** The code unit of a hex digit. */
function digit(nibble: number): number {
  const value = nibble & 0xf;
  return value + (value < 10 ? 0x30 : 0x57);
}

/** Upper 32 bits, unsigned. */
export function hiOf(value: Int64): number {
  assert(value.length === 16, () => `'${value}' is not an Int64`);
  return parseInt(value.slice(0, 8), 16);
}

/** Lower 32 bits, unsigned. */
export function loOf(value: Int64): number {
  assert(value.length === 16, () => `'${value}' is not an Int64`);
  return parseInt(value.slice(8), 16);
}

/** Converts a safe integer, such as a zxid. */
export function int64OfNumber(n: number): Int64 {
  assert(Number.isSafeInteger(n), () => `${n} is not a safe integer`);
  return int64(Math.floor(n / twoTo32), n);
}

export function compareInt64Unsigned(a: Int64, b: Int64): number {
  return compareText(a, b);
}

/** Whether the top bit is set. */
function isNegative(value: Int64): boolean {
  return value >= '8';
}

/** Signed decimal, like Java's Long.toString. */
export function int64Decimal(value: Int64): string {
  let hi = hiOf(value);
  let lo = loOf(value);
  const negative = isNegative(value);
  if (negative) {
    hi = ((lo === 0 ? 0 : -1) - hi) >>> 0;
    lo = -lo >>> 0;
  }

  let digits = '';
  // Converts six digits at a time, so that remainder * 2^32 + lo stays a safe integer.
  while (hi > 0 || lo >= 1_000_000) {
    const rest = (hi % 1_000_000) * twoTo32 + lo;
    const group = rest % 1_000_000;
    digits = String(group).padStart(6, '0') + digits;
    hi = Math.floor(hi / 1_000_000);
    lo = (rest - group) / 1_000_000;
  }

  return (negative ? '-' : '') + String(lo) + digits;
}
