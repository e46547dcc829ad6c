// Regression tests for false alarms: runs that are correct in ZooKeeper, but that a property once reported as violations.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { openRun, runToEnd } from '../../src/simulation/run-scenario.ts';

const FOLDER = 'test/properties/false-alarms';

test.for(readdirSync(FOLDER))('%s violates nothing', (name) => {
  const result = runToEnd(openRun(parseScenario(readFileSync(`${FOLDER}/${name}`, 'utf8'), name)));
  expect(result.violation).toBeNull();
});
