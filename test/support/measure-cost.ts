// Runs before each test file, and attaches the CPU time of the file and its tests to their results, for
// cost-reporter.ts.

import { afterAll, afterEach, beforeAll, TestRunner } from 'vitest';
import { calibrationSeconds, cpuSeconds } from './cpu-time.ts';
import { SAVES_DURATIONS } from './durations.ts';
import { tierOf } from './tiers.ts';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
    calibrationSeconds?: number;
  }
}

const { file } = TestRunner.getCurrentSuite();

const MEASURED_BEFORE = Symbol.for('zablab.measuredBefore');
const isFirstInProcess = !(MEASURED_BEFORE in globalThis);
Reflect.set(globalThis, MEASURED_BEFORE, true);

/** Whichever file comes first loads the simulator for all the others. */
const LOADING_SECONDS_MAX = 5;

let fileStart = cpuSeconds();
let testStart = fileStart;

beforeAll(() => {
  testStart = cpuSeconds();
  if (isFirstInProcess) fileStart = Math.min(testStart, fileStart + LOADING_SECONDS_MAX);
});

// A reading takes milliseconds, which is more than most quick tests do.
if (tierOf(file.name) !== 'quick') {
  afterEach(({ task }) => {
    const now = cpuSeconds();
    task.meta.cpuSeconds = now - testStart;
    testStart = now;
  });
}

afterAll(() => {
  // A daemon that an earlier file started takes its time with it when it detaches.
  file.meta.cpuSeconds = Math.max(0, cpuSeconds() - fileStart);
  // Each file calibrates, so that the calibration meets the same load as the tests.
  if (SAVES_DURATIONS) file.meta.calibrationSeconds = calibrationSeconds();
});
