// Regression tests for false alarms: runs that are correct in ZooKeeper, but that a property once reported as
// violations.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { copyChecker, firstViolation, makeChecker, observeEvent } from '../../src/properties/checker.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const FOLDER = 'test/properties/false-alarms';

test.for(readdirSync(FOLDER))('%s violates nothing', (name) => {
  const result = runToEnd(openRun(parseScenario(readFileSync(`${FOLDER}/${name}`, 'utf8'), name)));
  expect(result.violation).toBeNull();
});

test('a checker that is copied before every event, as for a fork, can still read the world in a quiet one', () => {
  const run = openRun(parseScenario(readFileSync(`${FOLDER}/leader-waits-for-its-monitor.yaml`, 'utf8'), 'forks'));
  let checker = makeChecker(run.ensemble, { properties: ['I-TIME'] });
  runToEnd(run, (ensemble) => {
    checker = copyChecker(checker);
    observeEvent(checker, ensemble);
  });

  expect(checker.state.counts['I-TIME']).toBeGreaterThan(0);
  expect(firstViolation(checker)).toBeNull();
});
