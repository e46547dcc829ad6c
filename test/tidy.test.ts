// Enforces the rules of the repository: layers, purity, code structure and tests. Each rule is data and a function in
// test/tidy. Each is also tested on samples that it must reject.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { noBareText } from './tidy/bare-text.ts';
import { factOwners } from './tidy/fact-owners.ts';
import {
  allowedLayers,
  allowedPackages,
  extensions,
  knownFolders,
  noCycles,
  undescribedLayers,
  upwardLayers,
} from './tidy/layers.ts';
import { oneWriter } from './tidy/outputs.ts';
import { deadLinks, missingPaths, unnamedPages } from './tidy/pages.ts';
import { noPathnames, onlyBrowsersBuiltIns, unportableNames } from './tidy/portability.ts';
import { exactMathOnly, noAsync, noBannedNames, noLocale, sortWithComparator } from './tidy/purity.ts';
import { addressesIn, missingFromLock, repositoryFiles, textOf } from './tidy/repository.ts';
import { casts, noBarrels, noMarks, refusedTypeScript, shortFiles, shortFunctions } from './tidy/shape.ts';
import { parseSource, type Rule, type Sample, type Source } from './tidy/source.ts';
import { americanSpelling, findBritishSpellings } from './tidy/spelling.ts';
import { strayStyles } from './tidy/styles.ts';
import { noneLeftOut, onlyNode, orphans, uniqueNames } from './tidy/tests.ts';
import { webLayers } from './tidy/web-layers.ts';
import { textInWebText } from './tidy/words.ts';

const layerRules = [
  knownFolders,
  allowedLayers,
  extensions,
  allowedPackages,
  noCycles,
  webLayers,
  textInWebText,
  noBareText,
  oneWriter,
  factOwners,
];
const pureRules = [noBannedNames, noAsync, exactMathOnly, noLocale, sortWithComparator];
const shapeRules = [shortFiles, shortFunctions, refusedTypeScript, casts, noBarrels, noMarks, americanSpelling];
const testRules = [uniqueNames, noneLeftOut, onlyNode];

const files = repositoryFiles();
const code = sourcesIn(/^(src|web)\/.*(?<!\.d)\.(ts|tsx|mjs)$/);
const tests = sourcesIn(/^test\/.*\.tsx?$/);
const scripts = sourcesIn(/^((scripts|fixtures)\/.*\.(ts|mjs)|test\/.*\.mjs|\w+\.config\.ts)$/);

function sourcesIn(pattern: RegExp): Source[] {
  return files.filter((path) => pattern.test(path)).map((path) => parseSource(path, readFileSync(path, 'utf8')));
}

function parseSample(sample: Sample): Source[] {
  return Object.entries(sample).map(([path, text]) => parseSource(path, text));
}

function holds(rule: Rule, sources: readonly Source[]): void {
  const found = rule.check(sources);
  expect(found, found.join('\n')).toEqual([]);
}

describe('tidy', () => {
  for (const rule of [...layerRules, ...pureRules]) test(rule.name, () => holds(rule, code));
  for (const rule of shapeRules) test(rule.name, () => holds(rule, [...code, ...tests]));
  for (const rule of testRules) test(rule.name, () => holds(rule, tests));
  test(noPathnames.name, () => holds(noPathnames, [...code, ...tests, ...scripts]));
  test(onlyBrowsersBuiltIns.name, () => holds(onlyBrowsersBuiltIns, code));

  test('Windows and macOS accept the name of every file', () => {
    expect(unportableNames(files)).toEqual([]);
    expect(unportableNames(['a/Row.ts', 'a/row.ts', 'aux.ts', 'a:b', 'console.ts'])).toEqual([
      'a/Row.ts',
      'aux.ts',
      'a:b',
    ]);
  });

  test('scenarios use American spelling', () => {
    const scenarios = files.filter((path) => /^scenarios\/.*\.yaml$/.test(path));
    const found = scenarios.flatMap((path) =>
      findBritishSpellings(readFileSync(path, 'utf8')).map((message) => `${path}: ${message}`),
    );
    expect(found, found.join('\n')).toEqual([]);
  });

  test('the page about the architecture describes every layer', () => {
    expect(undescribedLayers(readFileSync('docs/architecture.md', 'utf8'))).toEqual([]);
  });

  test("the architecture's diagram puts every folder in one part, above what it imports", () => {
    const diagram = readFileSync('docs/architecture.md', 'utf8').split('```')[1]!;
    const shown = diagram.match(/(?<=│ |, )[a-z-]+(?=,| +│)/g)!;
    const folders = new Set(files.flatMap((path) => /^src\/([\w-]+)\//.exec(path)?.[1] ?? []));
    expect(shown.toSorted()).toEqual([...folders, 'web'].toSorted());
    expect(upwardLayers(diagram.split(/^┌/m))).toEqual([]);
  });

  test('links between pages lead somewhere, and the README or the reference names every page of the manual', () => {
    const pages = files.filter((path) => path.endsWith('.md'));
    expect(pages.flatMap((path) => deadLinks(path, readFileSync(path, 'utf8')))).toEqual([]);
    const manual = pages.filter((path) => /^docs\/(reference\/)?[^/]+$/.test(path));
    expect(manual.flatMap((path) => missingPaths(path, readFileSync(path, 'utf8')))).toEqual([]);
    expect(unnamedPages(readFileSync('README.md', 'utf8'), readFileSync('docs/reference.md', 'utf8'), manual)).toEqual(
      [],
    );
  });

  test("no file contains a machine-specific path or address, or a registry's host name", () => {
    const found = files.flatMap((path) => addressesIn(path, textOf(path) ?? ''));
    expect(found, found.join('\n')).toEqual([]);
  });

  test('a stylesheet that comes with its part of the page styles that part alone', () => {
    const styleSheets = files
      .filter((path) => path.endsWith('.css'))
      .map((path) => [path, readFileSync(path, 'utf8')] as const);
    const main = code
      .filter(({ path }) => path === 'web/main.tsx' || path === 'web/workbench.tsx')
      .flatMap(({ imports }) => imports);
    const always = main.map(({ specifier }) => specifier.replace('./', 'web/'));
    const found = strayStyles(Object.fromEntries(styleSheets), always);
    expect(found, found.join('\n')).toEqual([]);
  });

  test('a test compares every golden file', () => {
    const goldens = files.flatMap((path) => path.split(/^test\/golden\//).slice(1));
    expect(orphans(goldens, tests.map(({ text }) => text).join('\n'))).toEqual([]);
  });

  test('package-lock.json holds no download addresses', () => {
    expect(readFileSync('package-lock.json', 'utf8')).not.toMatch(/"resolved"|https?:\/\/[^"]*\.tgz/);
  });

  test('package-lock.json names the packages for other platforms too', () => {
    const missing = missingFromLock(readFileSync('package-lock.json', 'utf8'));
    expect(missing, 'npm ci refuses such a lock: make it anew, without node_modules').toEqual([]);
  });
});

describe('a rule bites', () => {
  for (const { name, check, bad, good } of [
    ...layerRules,
    ...pureRules,
    ...shapeRules,
    ...testRules,
    noPathnames,
    onlyBrowsersBuiltIns,
  ]) {
    test(`${name}: tried on samples`, () => {
      for (const sample of bad) expect(check(parseSample(sample)), JSON.stringify(sample)).toHaveLength(1);
      for (const sample of good) expect(check(parseSample(sample)), JSON.stringify(sample)).toEqual([]);
    });
  }

  test('pages', () => {
    const page =
      'see [a](README.md), [b](#pages), [c](gone.md), [d](README.md#gone), `[e](gone.md)` and [f](https://x.org)\n# Pages';
    expect(deadLinks('README.md', page.replace('# Pages', ''))).toHaveLength(3);
    expect(missingPaths('a.md', '`src/index.ts`, `src/gone.ts`, `a/b`')).toEqual(['a.md: src/gone.ts']);
    expect(unnamedPages('[a](docs/a.md)', '[c](c.md)', ['docs/a.md', 'docs/b.md', 'docs/c.md'])).toEqual(['docs/b.md']);
    expect(undescribedLayers('| `base` | Unlike `kernel` |')).toContain('kernel');
  });

  test('golden files', () => {
    const goldens = ['a/one.txt', 'a/two.txt', 'b/help-run.txt', 'b/run.txt'];
    expect(orphans(goldens, "compare('a/one.txt'); compare(`b/help-${command}.txt`);")).toEqual([
      'a/two.txt',
      'b/run.txt',
    ]);
  });

  test('addresses', () => {
    const registry = ['npm', 'js.org'].join('');
    const place = ['', 'work', 'main'].join('/');
    expect(addressesIn('a.md', `see ${registry}\nand ${place}`)).toHaveLength(2);
    expect(addressesIn('a.md', `see web${place} and /workers/a`)).toEqual([]);
  });

  test('stray styles', () => {
    const page = '.page { a: 1 } .row.late { a: 1 } @media (x) { .page .row { a: 1 } }';
    const found = (part: string): readonly string[] =>
      strayStyles({ 'page.css': page, 'part.css': part, 'b.css': '.b .facts {}' }, ['page.css']);
    for (const stray of [
      '.facts { a: 1 }',
      '.late { a: 1 }',
      'li, .own { a: 1 }',
      '.row:not(.own) { a: 1 }',
      '@media (x) { .row li { a: 1 } }',
    ]) {
      expect(found(stray), stray).toHaveLength(1);
    }

    const own =
      '/* .row {} */ .own .facts, .page:has(.own, .row) .row { a: 1 } @keyframes in { from { a: 1 } to { a: 2 } } .row[data-own] { a: 1 }';
    expect(found(own)).toEqual([]);
  });

  test('an incomplete lock', () => {
    const wanting = { 'node_modules/a': { version: '1.0.0', optionalDependencies: { 'b-darwin': '1.0.0' } } };
    expect(missingFromLock(JSON.stringify({ packages: wanting }))).toEqual(['b-darwin of node_modules/a']);
    const nested = { ...wanting, 'node_modules/a/node_modules/b-darwin': { version: '1.0.0' } };
    expect(missingFromLock(JSON.stringify({ packages: nested }))).toEqual([]);
  });
});
