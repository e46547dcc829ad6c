import { expect, test } from 'vitest';
import {
  hasName,
  listOf,
  noNames,
  sortedListOf,
  withName,
  withoutName,
  type Names,
} from '../../../../src/zookeeper/server/tree/name-set.ts';

const set = (names: readonly string[], from = noNames): Names => names.reduce(withName, from);

/** The expected orders were printed by `new HashSet<>(8)` in OpenJDK 17. */
test("names iterate in Java's order, which depends on the set's largest size so far [TREE-23]", () => {
  expect(listOf(set(['a', 'b', 'l09', 'l08', 'zeta']))).toEqual(['zeta', 'a', 'b', 'l09', 'l08']);
  const odd = set(['b', '__proto__', '01', '1', '-1', 'constructor', '10', '2', 'a', 'toString', 'zookeeper']);
  expect(listOf(odd).join()).toBe('__proto__,01,1,a,b,2,-1,zookeeper,constructor,toString,10');
  const rest = ['b', '01', '1', 'constructor', '10', '2', 'toString'].reduce(withoutName, odd);
  expect(listOf(set(['b', 'zeta', 'l09', 'l08'], rest)).join()).toBe('zeta,__proto__,a,b,-1,zookeeper,l09,l08');
});

test("20,000 names iterate in Java's order after some are removed and added again [TREE-23]", () => {
  const names = Array.from({ length: 20_000 }, (_, i) => `n${(i * 7919) % 20_011}`);
  const fewer = names.filter((_, i) => i % 3 === 0).reduce(withoutName, set(names));
  const all = set(
    names.filter((_, i) => i % 9 === 0),
    fewer,
  );

  expect([all.length, hashCode(listOf(all).join())]).toEqual([15_556, -456_198_226]);
  expect(sortedListOf(all)).toEqual(listOf(all).toSorted((a, b) => (a < b ? -1 : 1)));
  expect([names[0], names[3], names[1]].map((name = '') => hasName(all, name))).toEqual([true, false, true]);
});

test('a no-op returns the same set, and a change leaves the original untouched', () => {
  const few = set(['a', 'b']);
  expect(withName(few, 'a')).toBe(few);
  expect(withoutName(few, 'c')).toBe(few);
  expect([listOf(withoutName(few, 'a')), listOf(few)]).toEqual([['b'], ['a', 'b']]);
});

function hashCode(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash;
}
