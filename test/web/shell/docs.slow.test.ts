import { readdirSync, readFileSync } from 'node:fs';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { VERSION } from '../../../src/base/version.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { DocText } from '../../../web/pages/docs/DocText.tsx';
import { docChapters, docPages, registerDocImages, registerDocPages } from '../../../web/pages/docs/pages.ts';
import { currentAddress } from '../../../web/pages/docs/renamed-pages.ts';
import { isInManual } from '../../../web/pages/search/entry.ts';
import { searchSite } from '../../../web/pages/search/search.ts';
import { fillLibrary } from '../../../web/run/scenarios.ts';
import { routeOf } from '../../../web/store/route.ts';
import { blocksOf, PAGES } from '../../manual/blocks.ts';
import { SHIPPED } from '../../support/shipped-scenarios.ts';

const PATHS = readdirSync('docs', { recursive: true, encoding: 'utf8' }).map((path) => `docs/${path}`);
const TEXTS = [...PATHS.filter((path) => path.endsWith('.md')), 'CHANGELOG.md'].map((path) => [
  path,
  readFileSync(path, 'utf8'),
]);
registerDocPages(Object.fromEntries(TEXTS));
registerDocImages(Object.fromEntries(PATHS.map((path) => [path, { url: `/url/${path}`, width: 2, height: 1 }])));
fillLibrary(Object.fromEntries(SHIPPED));

const render = (text: string, path = 'docs/tutorial.md'): string =>
  renderToStaticMarkup(createElement(DocText, { page: { id: '', path, title: '', text }, onOpen: () => {} }));
const HTML = new Map(docPages().map(({ id, path, text }) => [id, render(text, path)]));
const linksIn = (html: string): unknown[] => [...html.matchAll(/href="([^"]*)"/g)].map(([, href]) => href);

function exists(target: string): boolean {
  const [id = '', anchor] = target.split('#');
  return HTML.get(id)?.includes(anchor === undefined ? '' : ` id="${anchor}"`) === true;
}

test('the sidebar lists every page of the manual once', () => {
  const listed = docChapters().flatMap(({ pages }) => pages.map(({ path }) => path));
  expect([...listed, 'README.md'].toSorted()).toEqual([...PAGES, 'CHANGELOG.md'].toSorted());
});

test("the README has the sidebar's chapters of guides, in the same order", () => {
  const titles = docChapters().map(({ title }) => title);
  const readme = readFileSync('README.md', 'utf8');
  expect(readme.match(/(?<=^\| )[\w ,]+(?= \| \[)/gm)).toEqual(titles.slice(0, 6));
  expect(readme.match(/(?<=^## ).*/gm)!.slice(0, 5)).toEqual(titles.slice(1, 6));
});

test.for([
  'counterexamples',
  'data-folders',
  'known-bugs',
  'labs/results',
  'lecture',
  'legend',
  'model',
  'model#sites',
  'shortcuts',
  'virtual-time',
])('the former address %s leads to a page and heading that exist', (former) => {
  expect([exists(former), exists(currentAddress(former))]).toEqual([false, true]);
});

test('the changelog is short, and opens with this version, its highlights, and then its changes of verdict', () => {
  const text = readFileSync('CHANGELOG.md', 'utf8');
  const [, latest = ''] = text.split(/^## /m);
  expect(latest).toMatch(/^\S+ \((\d{4}-\d\d-\d\d|unreleased)\)\n\n(\* \*\*.+\n){1,3}\n### Verdicts/);
  expect(latest.split(' ')[0]).toBe(VERSION);
  expect(text.match(/\S*\w\S*/g)!.length).toBeLessThan(2000);
});

test('every link between pages leads to a page and heading that exist', () => {
  const targets = [...HTML.values()].flatMap((html) =>
    [...html.matchAll(/href="(#docs=[^"]*)"/g)].map(([, href = '']) => routeOf(href)!.id),
  );
  expect(targets.length).toBeGreaterThan(20);
  expect(targets.filter((target) => !exists(target))).toEqual([]);
});

test('HTML stays text, and only web addresses and pages become links', () => {
  const html = render(
    '<b>bold</b> [a](javascript:void(0)) [b](../src/index.ts) [c](http://127.0.0.1:4173/#s=basics/watch) [d](limits.md#platforms)',
  );
  expect(html).toContain('&lt;b&gt;bold');
  expect(linksIn(html)).toEqual(['#s=basics/watch', '#docs=limits%23platforms']);
});

test("a search links to the manual's headings", () => {
  const passages = [...searchSite('embe'), ...searchSite('server')].filter(isInManual);
  expect(passages.map(({ key }) => key.split('#')[0])).toContain('teaching');
  expect(passages.filter(({ key }) => !exists(key))).toEqual([]);
});

test('every image is bundled', () => {
  const images = [...HTML.values()].flatMap((html) => html.match(/<img [^>]*>/g) ?? []);
  expect(images.filter((image) => !image.includes('src="/url/docs/images/'))).toEqual([]);
  expect(render('![a](images/workbench.png)')).toContain('src="/url/docs/images/workbench.png"');
});

test('links to scenarios, and commands that run one as it is, lead to the workbench', () => {
  const commands = ['run failures/leader-crash', 'run basics/watch --seed 7', 'run my/own.yaml'].map(
    (line) => `$ npx zablab ${line}\n`,
  );
  const html = render(`[a](../scenarios/sync/../basics/first-steps.yaml)\n\n\`\`\`console\n${commands.join('')}\`\`\``);
  expect(linksIn(html)).toEqual(['#s=basics/first-steps', '#s=failures/leader-crash']);
});

test('every YAML example that offers to open in the workbench is a valid scenario', () => {
  const examples = PAGES.flatMap(blocksOf).filter(({ language }) => language === 'yaml');
  const offered = examples.filter(({ code }) => render(`\`\`\`yaml\n${code}\`\`\``).includes('Open in workbench'));
  expect(offered.length).toBeGreaterThan(2);
  expect(offered.length).toBeLessThan(examples.length);
  for (const { code } of offered) expect(() => parseScenario(code, 'example.yaml'), code).not.toThrow();
});
