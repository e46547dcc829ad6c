/*
 * The 64-bit permutation under every hash and draw, as two 32-bit lanes. It uses only exact, invertible integer steps (Math.imul, xor, shift, add),
 * so it is a bijection and every engine computes the same result. A hash absorbs a word by xor into the lanes, then mixes. After two rounds each
 * input bit has flipped about half of the output bits.
 */

/**
 * Result of the last `mix`: [lo, hi] as signed 32-bit integers. Read it before the next call. A shared typed array, so
 * that `mix` allocates nothing.
 */
export const mixed = new Int32Array(2);

/** Mixes two 32-bit lanes, signed or unsigned, into `mixed`. */
export function mix(lo: number, hi: number): void {
  let a = Math.imul(lo, 0x85ebca6b);
  a ^= a >>> 16;
  let b = Math.imul(hi ^ a ^ 0x2545f491, 0xc2b2ae35);
  b ^= b >>> 15;
  a = Math.imul((a + b) | 0, 0x9e3779b1);
  a ^= a >>> 15;
  mixed[0] = a;
  mixed[1] = b ^ a;
}

/** Upper lane of a safe integer, in two's complement. The lower lane is `n | 0`. */
export function highLane(n: number): number {
  return Math.floor(n / 0x1_0000_0000);
}
