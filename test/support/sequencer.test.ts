import { expect, test } from 'vitest';
import type { TestSpecification, Vitest } from 'vitest/node';
import { readDurations, sumCosts } from './durations.ts';
import { IS_FULL_RUN, repeats } from './sample.ts';
import { LongestFirst } from './sequencer.ts';

const fileAt = (path: string, isolate = false) =>
  ({ moduleId: `/my folder/${path}`, project: { config: { root: '/my folder', isolate } } }) as TestSpecification;
const pathOf = ({ moduleId }: TestSpecification) => moduleId.replace('/my folder/', '');
const sort = (files: TestSpecification[]) => new LongestFirst({} as Vitest).sort(files);

test('files start in the order of their saved durations', async () => {
  const durations = readDurations();
  const sorted = await sort(Object.keys(durations).map((path) => fileAt(path)));

  const seconds = sorted
    .map((file) => durations[pathOf(file)]!)
    .map(({ cpu, wall = 0, full = 0 }) => Math.max(cpu, wall, repeats(full, 0)));
  expect(new Set(seconds).size).toBeGreaterThan(1);
  expect(seconds).toEqual(seconds.toSorted((a, b) => b - a));
});

test('shards cover every file once, and cost about the same', async () => {
  const durations = readDurations();
  const files = Object.keys(durations).map((path) => fileAt(path));
  const shardAt = (index: number) =>
    new LongestFirst({ config: { shard: { index, count: 4 } } } as Vitest).shard(files);
  const shards = (await Promise.all([1, 2, 3, 4].map(shardAt))).map((shard) => shard.map(pathOf));

  const costs = shards.map((paths) => sumCosts(durations, paths, IS_FULL_RUN));
  expect(shards.flat().toSorted()).toEqual(Object.keys(durations).toSorted());
  expect(Math.max(...costs) / Math.min(...costs)).toBeLessThan(1.02);
});

test('files with a process of their own come first, and a new slow file precedes a new quick one', async () => {
  const files = [fileAt('test/new.test.ts'), fileAt('test/new.slow.test.ts'), fileAt('test/node/new.test.ts', true)];
  expect(await sort(files)).toEqual(files.toReversed());
});
