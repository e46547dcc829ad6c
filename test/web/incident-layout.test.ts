import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortestUniqueName, withAddedFiles } from '../../web/pages/incident/file-names.ts';
import { placeLabel } from '../../web/pages/incident/label-place.ts';

const logOf = (text: string) => ({
  path: 'zookeeper.log',
  file: new File([text], 'zookeeper.log', { lastModified: 1 }),
});

test('a file that is added after a removal gets a name of its own, and an open one is not added again', () => {
  const [, ...rest] = withAddedFiles([], [logOf('a'), logOf('bb')]);
  const files = withAddedFiles(rest, [logOf('ccc'), logOf('bb'), logOf('dddd')]);

  expect(files.map(({ path, file }) => [path, file.size])).toEqual([
    ['zookeeper.log (2)', 2],
    ['zookeeper.log', 3],
    ['zookeeper.log (3)', 4],
  ]);
});

test('a citation shows only the folders that tell its file apart', () => {
  const paths = ['all/zk1/logs/zk.log', 'all/zk2/logs/zk.log', 'all/zk3/zk.log', 'all/gc-zk.log', 'zk.log'];
  expect(paths.map((path) => shortestUniqueName(path, paths))).toEqual([
    'zk1/logs/zk.log',
    'zk2/logs/zk.log',
    'zk3/zk.log',
    'gc-zk.log',
    'zk.log',
  ]);
});

test("a bar's label takes the first place that no marker covers", async () => {
  const bar = { from: 20, to: 120 };
  await fc.assert(
    fc.property(fc.array(fc.nat(140), { maxLength: 4 }), fc.integer({ min: 1, max: 60 }), (xs, width) => {
      const markers = xs.map((x) => ({ from: x, to: x + 10 }));
      const isCovered = (x: number): boolean => markers.some(({ from, to }) => from <= x && x < to);
      const pixelsFrom = (x: number): number[] => Array.from({ length: width }, (_, i) => x + i);
      const starts = Array.from({ length: bar.to - bar.from - width + 1 }, (_, i) => bar.from + i);

      expect(placeLabel(width, bar, markers)).toBe(starts.find((x) => !pixelsFrom(x).some(isCovered)) ?? null);
    }),
  );
});
