import { expect, test } from 'vitest';
import { isQuorumPossible } from '../../../src/ensemble/health.ts';
import { splitTime } from '../../../src/explain/measurement/time-split.ts';
import { runToCompletion } from '../../../src/explain/run-in-slices.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { zablab } from '../../support/command-line.ts';
import { repeats } from '../../support/sample.ts';
import { generateShortRun } from './runs.ts';

test("an outage's time without a quorum is the time in which none was possible", () => {
  const wrong: string[] = [];
  let outages = 0;

  for (let seed = 1; seed <= repeats(500, 80); seed++) {
    const scenario = parseScenario(generateShortRun(seed), 'test.yaml');
    let last = { at: 0, isPossible: true };
    let expectedUs = 0;
    runToEnd(openRun(scenario), (ensemble) => {
      if (!last.isPossible) expectedUs += ensemble.world.now - last.at;
      last = { at: ensemble.world.now, isPossible: isQuorumPossible(ensemble) };
    });

    const { pieces } = runToCompletion(
      splitTime(scenario, {}, { from: 1, to: last.at, client: null, endEvent: null, request: null }),
    );
    const actualUs = pieces.reduce((sum, { use, from, to }) => (use === 'no-quorum' ? sum + to - from : sum), 0);
    if (actualUs !== expectedUs) wrong.push(`seed ${seed}: ${actualUs} us, not ${expectedUs}`);
    if (expectedUs > 0) outages += 1;
  }

  expect(wrong.join('\n')).toBe('');
  expect(outages).toBeGreaterThan(20);
});

test.for([
  ['{ stop: followers, for: 8s }', /8\.00 s with too few servers/],
  ['{ isolate: s1, for: 1s }, isolate: leader', /^(?=.*1\.0 s with too few servers)(?=.*9\.0 s [^.]*syncLimit)/],
] as const)('Why? splits the wait for a leader after %s', async ([faults, split]) => {
  const stdin = `script: [until: all serving, ${faults}, { until: new leader, measure: recovery }]\nexpect: [recovery below 2s]`;
  const { out } = await zablab(['run', '-', '--json'], { stdin });

  expect(JSON.parse(out).failedLine.cause).toMatch(split);
});
