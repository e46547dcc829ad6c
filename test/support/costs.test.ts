import { expect, test } from 'vitest';
import { describeCosts, recordCosts, REFERENCE_CALIBRATION_SECONDS, type MeasuredFile } from './costs.ts';

const PATHS = Array.from({ length: 60 }, (_, i) => `test/${i}.slow.test.ts`);
const DURATIONS = Object.fromEntries(PATHS.map((path) => [path, { cpu: 10 }]));

const measured = (path: string, cpuSeconds: number, more: Partial<MeasuredFile> = {}): MeasuredFile => ({
  path,
  cpuSeconds,
  wallSeconds: cpuSeconds,
  tests: [],
  ...more,
});

test.for([0.2, 1, 5])('a machine that takes %d times as long names the same files', (factor) => {
  const usual = PATHS.map((path) => measured(path, 10 * factor));
  expect(describeCosts(DURATIONS, usual)).toEqual([]);

  const changed = [measured(PATHS[0]!, 26 * factor), measured(PATHS[1]!, 24 * factor), measured('test/new.test.ts', 0)];
  expect(describeCosts(DURATIONS, [...changed, ...usual.slice(2)]).slice(1)).toEqual([
    '  test/new.test.ts has no recorded cost',
    '  test/0.slow.test.ts took 26 s, but its record is 10 s',
  ]);
});

test.for([0.2, 1, 5])('a machine that takes %d times as long saves the same record', (factor) => {
  const calibrations = [0.5, 1, 9].map((noise) => noise * factor * REFERENCE_CALIBRATION_SECONDS);
  const earlier = { a: { cpu: 1, full: 50 }, b: { cpu: 2 } };
  const files = [measured('a', 7 * factor), measured('waits', 2 * factor, { wallSeconds: 60 })];

  expect(recordCosts(earlier, files, calibrations, false)).toEqual({
    a: { cpu: 7, full: 50 },
    b: { cpu: 2 },
    waits: { cpu: 2, wall: 60 },
  });

  expect(recordCosts(earlier, files.slice(0, 1), calibrations, true)).toEqual({
    a: { cpu: 1, full: 7 },
    b: { cpu: 2 },
  });
});
