// Each scenario lies just outside one of the invariants' exceptions: its fault must not excuse its bug. Those just
// inside are in false-alarms.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const FOLDER = 'test/properties/boundaries';

function run(text: string, name: string) {
  return runToEnd(openRun(parseScenario(text, name)));
}

test.for(readdirSync(FOLDER))('%s violates its invariant with the bug, and none without it', (name) => {
  const text = readFileSync(`${FOLDER}/${name}`, 'utf8');
  expect(run(text, name).expectations.filter(({ ok }) => !ok)).toEqual([]);
  expect(
    run(text.replace(/^mutations: .*(\ncheck: .*)?$/m, 'check: [I-DUR, I-REF, I-CAUSE, I-RULE, I-SPEC]'), name)
      .violation,
  ).toBeNull();
});
