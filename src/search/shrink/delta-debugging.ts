/** Delta debugging: finds a minimal part of a list that still satisfies a test, by removing smaller and smaller pieces. */

/** Tests whether a part of the list is sufficient. A generator, so that the caller can do other work during a long test. */
export type SufficiencyTest<T> = (part: readonly T[]) => Generator<void, boolean>;

/** Returns a part of `items` from which no single item can be removed. `items` itself must satisfy the test. */
export function* deltaDebug<T>(items: readonly T[], enough: SufficiencyTest<T>): Generator<void, readonly T[]> {
  if (items.length === 0 || (yield* enough([]))) return [];
  let remaining = items;
  let pieces = 2;
  while (remaining.length > 1) {
    const size = Math.ceil(remaining.length / pieces);
    const before = remaining.length;
    // Starts from the end, because later items often depend on earlier ones.
    for (let at = Math.ceil(remaining.length / size) - 1; at >= 0; at--) {
      const rest = [...remaining.slice(0, at * size), ...remaining.slice((at + 1) * size)];
      if (rest.length > 0 && rest.length < remaining.length && (yield* enough(rest))) remaining = rest;
    }
    if (size > 1) pieces = Math.min(remaining.length, pieces * 2);
    else if (remaining.length === before) break;
  }

  return remaining;
}

/** Removes pairs of items that can only be removed together, such as a crash and the following restart. */
export function* removeItemPairs<T>(items: readonly T[], enough: SufficiencyTest<T>): Generator<void, readonly T[]> {
  let remaining = items;
  for (let i = 0; i < remaining.length; i++) {
    for (let j = i + 1; j < remaining.length; j++) {
      const rest = remaining.filter((_, at) => at !== i && at !== j);
      if (!(yield* enough(rest))) continue;
      remaining = rest;
      j = i;
    }
  }
  return remaining;
}
