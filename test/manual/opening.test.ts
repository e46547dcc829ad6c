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

test('the README gives each use an example', () => {
  const readme = readFileSync('README.md', 'utf8');
  const [, learn, script, teach, hunt] = readme.split('\n## ');
  expect(learn).toContain('.png)');
  expect(script).toMatch(/\$ npx zablab run [^]*from 'zablab'[^]*\$ node --test /);
  expect(script).toContain('outages.png');
  expect(teach).toMatch(/Raft[^]*lab\.png[^]*\$ npx zablab lab start [^]*Gradescope/);
  expect(hunt).toContain('npx zablab hunt ');
});

test.for(['README.md', 'docs/concepts.md'])('%s says whose fixes the default preset has', (page) => {
  expect(readFileSync(page, 'utf8')).toContain("Zablab's own");
});
