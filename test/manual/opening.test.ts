import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SERVICES } from '../../web/text/services.ts';

const openingOf = (page: string): string => readFileSync(page, 'utf8').split('\n\n')[1]!;

test.for([
  ['README.md', 'services.png'],
  ['docs/tutorial.md', 'home.png'],
] as const)('%s says what ZooKeeper is, and then shows %s', ([page, picture]) => {
  expect(openingOf(page)).toMatch(/^\[?ZooKeeper\S* keeps /);
  expect(/!\[.*\]\(.*\/(.*)\)/.exec(readFileSync(page, 'utf8'))?.[1]).toBe(picture);
});

test("the README opens with each of Learn's services", () => {
  expect(SERVICES.filter(({ title }) => !openingOf('README.md').includes(title.toLowerCase()))).toEqual([]);
});
