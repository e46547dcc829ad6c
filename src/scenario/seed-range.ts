/** Any text can be a seed, but `1..20`, `1-20`, and `1,2,3` are meant as several. */

const RANGE = /^(\d+)(?: *(?:\.{2,3}|-) *|(?:, *\d+)*, *)([1-9]\d*)$/;

/** Returns the range that a seed looks like, as in `1..20`; null for an ordinary seed. */
export function findMeantRange(seed: string): string | null {
  const [, first, last] = RANGE.exec(seed.trim()) ?? [];
  return Number(first) < Number(last) ? `${Number(first)}..${Number(last)}` : null;
}
