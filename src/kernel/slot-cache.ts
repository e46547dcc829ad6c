/**
 * Caches of the slots in which threads and links were last found. Nearly every event looks one up by its id, and a Map
 * takes several times as long for that. All worlds share the caches, so a hint may be wrong: its user checks the part
 * in the slot, and no result depends on a hint.
 */

const BITS = 11;

export function makeHints(): Int32Array {
  return new Int32Array(1 << BITS);
}

/** Index of the hint for the low 32 bits of `key`. */
export function hintIndex(key: number): number {
  return Math.imul(key, 0x9e3779b1) >>> (32 - BITS);
}
