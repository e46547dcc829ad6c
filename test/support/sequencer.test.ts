import { expect, test } from 'vitest';
import type { TestSpecification, Vitest } from 'vitest/node';
import { DURATIONS, secondsOf } from './durations.ts';
import { LongestFirst, shuffleFiles } from './sequencer.ts';
import { listTestFiles } from './tiers.ts';

const fileAt = (path: string, isolate = false) =>
  ({ moduleId: `/my folder/${path}`, project: { config: { root: '/my folder', isolate } } }) as TestSpecification;
const pathOf = ({ moduleId }: TestSpecification) => moduleId.replace('/my folder/', '');
const sort = (files: TestSpecification[]) => new LongestFirst({} as Vitest).sort(files);

const PATHS = listTestFiles();
const FILES = PATHS.map((path) => fileAt(path));

test('the list of durations names only files that exist', () => {
  expect(Object.keys(DURATIONS).filter((path) => !PATHS.includes(path))).toEqual([]);
});

test('files start in the order of their durations', async () => {
  const seconds = (await sort(FILES)).map(pathOf).map(secondsOf);
  expect(new Set(seconds).size).toBeGreaterThan(1);
  expect(seconds).toEqual(seconds.toSorted((a, b) => b - a));
});

test('shards cover every file once, and take about as long', async () => {
  const shardAt = (index: number) =>
    new LongestFirst({ config: { shard: { index, count: 4 } } } as Vitest).shard(FILES);
  const shards = (await Promise.all([1, 2, 3, 4].map(shardAt))).map((shard) => shard.map(pathOf));

  const totals = shards.map((paths) => paths.reduce((sum, path) => sum + secondsOf(path), 0));
  expect(shards.flat().toSorted()).toEqual(PATHS.toSorted());
  expect(Math.max(...totals) / Math.min(...totals)).toBeLessThan(1.02);
});

test('files with a process of their own come first, and a new slow file precedes a new quick one', async () => {
  const files = [fileAt('test/new.test.ts'), fileAt('test/new.slow.test.ts'), fileAt('test/node/new.test.ts', true)];
  expect(await sort(files)).toEqual(files.toReversed());
});

test("only the seed decides the soak's order, and the next day starts with other files", () => {
  const firstOf = (files: TestSpecification[], seed: number) =>
    new Set(shuffleFiles(files, seed).slice(0, 20).map(pathOf));

  expect([...firstOf(FILES.toReversed(), 20270109)]).toEqual([...firstOf(FILES, 20270109)]);
  expect(firstOf(FILES, 20270109).intersection(firstOf(FILES, 20270110)).size).toBeLessThan(10);
});
