// How `test:all` is divided, and what `test:related` chooses.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { chooseParts, PART_SECONDS } from '../../scripts/test-runs/parts.ts';
import { chooseTests, makeImportReader } from '../../scripts/test-runs/ranking.ts';
import { readDurations, sumCosts } from '../support/durations.ts';
import { listTestFiles } from '../support/tiers.ts';

const durations = readDurations();
const files = listTestFiles();

test("the parts cover every file once, in any order of the files, and none is much over a part's time", () => {
  const parts = chooseParts(durations, files);

  expect(parts.flatMap((part) => part.files).toSorted()).toEqual(files.toSorted());
  expect(Math.max(...parts.map((part) => sumCosts(durations, part.files, true)))).toBeLessThan(1.02 * PART_SECONDS);
  expect(chooseParts(durations, files.toReversed(), '2')).toEqual([parts[1]]);
});

test.for(['', '0', '99', '3/2', '1/0', 'two'])('there is no part "%s"', (choice) => {
  expect(() => chooseParts(durations, files, choice)).toThrow(`There's no part "${choice}"`);
});

test('the nightly workflow runs every file', () => {
  const { on, jobs } = parse(readFileSync('.github/workflows/nightly.yml', 'utf8'));
  const numbers: number[] = jobs.parts.strategy.matrix.part;

  expect(on.schedule).toHaveLength(1);
  expect(JSON.stringify(jobs.parts.steps)).toContain(
    '.ci/run full --part=${{ matrix.part }}/${{ strategy.job-total }}',
  );

  expect(numbers.flatMap((n) => chooseParts(durations, files, `${n}/${numbers.length}`)[0]!.files).toSorted()).toEqual(
    files.toSorted(),
  );
});

test('a changed test always runs, and the others follow by history and by the distance of their imports', () => {
  const imports: Record<string, string[]> = { 'test/near': ['src/a'], 'test/far': ['src/b'], 'src/b': ['src/a'] };
  const choose = (seconds: number): string[] =>
    chooseTests(
      ['test/unrelated', 'test/far', 'test/near', 'test/browser', 'test/edited'],
      {
        changed: new Set(['src/a', 'test/edited']),
        commits: [
          ['src/a', 'test/browser'],
          ['src/c', 'test/unrelated'],
        ],
        importsOf: (path) => imports[path] ?? [],
        costOf: () => 10,
      },
      seconds,
    );

  expect(choose(0)).toEqual(['test/edited']);
  expect(choose(35)).toEqual(['test/edited', 'test/browser', 'test/near']);
  expect(choose(999)).toEqual(['test/edited', 'test/browser', 'test/near', 'test/far']);
});

test('a test in the folder that mirrors a change goes before one that only imports it from afar', () => {
  const imports: Record<string, string[]> = {
    'test/lab/far': ['src/a'],
    'src/a': ['src/b'],
    'src/b': ['src/experiment/harm'],
  };
  const evidence = {
    changed: new Set(['src/experiment/harm']),
    commits: [],
    importsOf: (path: string) => imports[path] ?? [],
    costOf: () => 10,
  };

  expect(chooseTests(['test/lab/far', 'test/lab/other', 'test/experiment/own'], evidence, 999)).toEqual([
    'test/experiment/own',
    'test/lab/far',
  ]);
});

test('imports include lazy ones, but not those of types', () => {
  const imports = makeImportReader()('src/library/timeout.ts');
  expect(imports).toEqual(expect.arrayContaining(['src/library/errors.ts', 'src/library/explanations.ts']));
  expect(imports).not.toContain('src/library/runtime.ts');
});
