/** A program's seeded replacement for Math.random. */

import { draw, makeKey } from '../../base/random.ts';

export function makeRandom(seed: string): () => number {
  const key = makeKey(seed);
  let draws = 0;
  return () => draw(key, 0, draws++) / 0x1_0000_0000;
}
