/** A program's seeded replacement for Math.random. */

import { draw, makeKey } from '../../base/random.ts';

export function makeRandom(seed: string): () => number {
  const sequence = makeRandomSequence(seed);
  let draws = 0;
  return () => sequence(draws++);
}

/** Returns the same numbers by their position. */
export function makeRandomSequence(seed: string): (position: number) => number {
  const key = makeKey(seed);
  return (position) => draw(key, 0, position) / 0x1_0000_0000;
}
