/** Recognizes sequential znodes. It has no imports, because the page loads it without the simulator. */

/** Returns the number at the end of a sequential znode's name; null for another name. */
export function sequenceOf(path: string): number | null {
  return /\d{10}$/.test(path) ? Number(path.slice(-10)) : null;
}
