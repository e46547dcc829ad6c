import { expect, test } from 'vitest';
import type { TestSpecification, Vitest } from 'vitest/node';
import { type Duration, readDurations } from './durations.ts';
import { LongestFirst } from './sequencer.ts';

const fileAt = (path: string, isolate = false) =>
  ({ moduleId: `/my folder/${path}`, project: { config: { root: '/my folder', isolate } } }) as TestSpecification;
const wallOf = (duration?: Duration) => duration!.wall ?? duration!.cpu;
const sort = (files: TestSpecification[]) => new LongestFirst({} as Vitest).sort(files);

test('files start in the order of their saved durations', async () => {
  const durations = readDurations();
  const sorted = await sort(Object.keys(durations).map((path) => fileAt(path)));

  const seconds = sorted.map(({ moduleId }) => durations[moduleId.replace('/my folder/', '')]).map(wallOf);
  expect(new Set(seconds).size).toBeGreaterThan(1);
  expect(seconds).toEqual(
    Object.values(durations)
      .map(wallOf)
      .toSorted((a, b) => b - a),
  );
});

test('files with a process of their own come first, and a new slow file precedes a new quick one', async () => {
  const files = [fileAt('test/new.test.ts'), fileAt('test/new.slow.test.ts'), fileAt('test/node/new.test.ts', true)];
  expect(await sort(files)).toEqual(files.toReversed());
});
