import { expect, test } from 'vitest';
import { describeSides } from '../../src/text/narration/cut-links.ts';

const describe = (links: string): string | null =>
  describeSides(links.split(' ').map((link) => [link[0]!, link[1]!] as const));

test.for([
  ['ac ca ad da bc cb bd db', 'both ways from a and b to c and d'],
  ['bc ac', 'from a and b to c'],
  ['ab ba', null],
  ['ac ad bc', null],
  ['ac ca bc', null],
  ['ac bc de', null],
] as const)('the directions %s share a line only if they are all that join two groups', ([links, sides]) => {
  expect(describe(links)).toBe(sides);
});
