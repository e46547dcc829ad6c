import { readFileSync } from 'node:fs';
import { produce } from 'immer';
import { expect, test } from 'vitest';
import { benchmarksPage } from './benchmarks.ts';
import { listOutdatedMeasurements, MEASUREMENT_FILES, readMeasurements } from './measurements.ts';
import { readmeWithFigures } from './readme.ts';

const SAVED = readMeasurements();
const README = readFileSync('README.md', 'utf8');

test('the page and the README both follow the saved measurements', () => {
  const changed = produce(SAVED, ({ speed, catalog, planted, alarms }) => {
    speed.figures.find(({ id }) => id === 'first-minute')!.value = 567;
    alarms.hunts = [{ target: 'fixed', first: 11, last: 1010, alarms: 7 }];
    speed.figures.find(({ id }) => id === 'judged-runs')!.value = 1234;
    for (const [i, bug] of catalog.hunts.entries()) {
      Object.assign(bug.hunts[0]!, { property: i < 3 ? 'I-LOSS' : null, runs: 300 });
    }

    planted.bugs = ['found', 'unnoticed', 'unchanged'].map((outcome, i) => ({ id: `u${i}`, outcome, runs: 300 }));
  });
  expect(benchmarksPage(changed)).toMatch(
    /570 seeds on .* 74,000 a minute[^]*it finds 3:[^]*stops at seed 300[^]*finds 1 of 3 .* u1 \(it changed a run, .* u2 \(it changed no run/,
  );
  expect(readmeWithFigures(README, changed)).toMatch(/ 3 of the .* We tuned the hunts/);
});

test("the README's comparison with a real server follows the page that records it", () => {
  const fidelity = readFileSync('docs/fidelity.md', 'utf8').replace(/(?<=^\| 3\.8\.0 .*? )\d+ of \d+/m, '21 of 25');
  expect(readmeWithFigures(README, SAVED, fidelity)).toContain('replies to 21 of 25 sequences');
});

test.for([
  [{ version: '0.3.0' }, 'mix versions'],
  [{ machine: { ...SAVED.speed.machine, cpu: 'Z80' } }, 'mix machines'],
  [{ quick: true }, '--quick'],
  [{ complete: false }, 'unfinished'],
  [{ figures: [] }, 'lack'],
] as const)('speeds with %j are refused', ([change, message]) => {
  const speed = Object.assign({ ...SAVED.speed }, change);
  expect(() => benchmarksPage({ ...SAVED, speed })).toThrow(message);
});

test('a release notices every measurement of another version', () => {
  expect(listOutdatedMeasurements(SAVED.speed.version)).toEqual([]);
  expect(listOutdatedMeasurements('99.0.0')).toEqual(Object.values(MEASUREMENT_FILES));
});

test('hunts with another limit than the manual states are refused', () => {
  expect(() => benchmarksPage({ ...SAVED, planted: { ...SAVED.planted, runsMax: null } })).toThrow('300 seeds');
});

test('a hunt that a clock ended is refused', () => {
  const bugs = [{ id: 'u1', outcome: 'unchanged', runs: 299 }];
  expect(() => benchmarksPage({ ...SAVED, planted: { ...SAVED.planted, bugs } })).toThrow('300 seeds');
});
