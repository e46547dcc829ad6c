import { expect, test } from 'vitest';
import { addState, makeStateSet } from '../../../src/search/explore/state-set.ts';

test('the state set detects new keys exactly like a Set of strings as it grows', () => {
  const set = makeStateSet(4);
  const oracle = new Set<string>();
  let seed = 1;
  const draw = (): number => (seed = (Math.imul(seed, 0x5bd1_e995) + 0x1234_5677) | 0);
  for (let i = 0; i < 20_000; i++) {
    // The range is small enough for keys to recur. It includes zeros and keys that are equal in one half.
    const [lo, hi] = [draw() % 97, draw() % 61];
    expect(addState(set, lo, hi)).toBe(!oracle.has(`${lo} ${hi}`));
    oracle.add(`${lo} ${hi}`);
    expect(set.size).toBe(oracle.size);
  }

  expect(oracle.has('0 0')).toBe(true);
});
