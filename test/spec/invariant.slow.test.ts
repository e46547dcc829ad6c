import { expect, test } from 'vitest';
import { currentPropertyReports } from '../../src/properties/checker.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { makeSeedRunner, type HuntSettings } from '../../src/search/hunt/campaign.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation, branchSimulation, openWithCheckpoints } from '../../src/simulation/simulation.ts';
import { readScenario, verdictOf } from './support.ts';

const scenarioOf = (text: string) => parseScenario(`name: test\n${text}`, 'test.yaml');

test('I-SPEC is checked only on request, and names the condition that ZOOKEEPER-4643 breaks, with its values', () => {
  const scenario = readScenario('bugs/zookeeper-4643');
  expect(runToEnd(openRun(scenario)).properties.map(({ id }) => id)).not.toContain('I-SPEC');
  const { violation } = verdictOf(scenario);
  expect(violation).toMatchObject({ kind: "adoptEpoch: the leader's history is already on its disk", event: 680 });
  expect(violation?.operands).toMatchObject({
    firing: {
      call: 's1 adoptEpoch(epoch 2)',
      conditions: [
        { holds: true },
        { holds: false, values: "the leader's history ends at 1.3, and its own ends at 1.2" },
        { holds: true },
      ],
    },
  });
});

test('a correct run with a leader change holds', () => {
  expect(verdictOf(readScenario('failures/leader-crash'))).toMatchObject({ status: 'held' });
});

test.for([
  [
    'a wiped disk',
    'script:\n  - wait: 1s\n  - kill: s1\n  - wipe: s1\n  - start: s1\n',
    /at event \d+, because a disk loses/,
  ],
  ['a standalone server', 'ensemble: { servers: 1 }\nscript:\n  - wait: 1s\n', /because a standalone server/],
] as const)('a run with %s is inconclusive, says why, and does not meet `holds`', ([, text, reason]) => {
  const { properties, expectations } = runToEnd(openRun(scenarioOf(`${text}expect:\n  - holds: I-SPEC\n`)));
  expect(properties.find(({ id }) => id === 'I-SPEC')).toMatchObject({
    status: 'unknown',
    reason: expect.stringMatching(reason),
  });
  expect(expectations.at(-1)).toMatchObject({ ok: false, found: expect.stringMatching(reason) });
});

test('a branch from any earlier event reaches the same verdict after the same steps', () => {
  const simulation = openWithCheckpoints(openRun(readScenario('bugs/zookeeper-4643'), { check: ['I-SPEC'] }), 50);
  const reportOf = (each: typeof simulation) => {
    advanceSimulation(each);
    return currentPropertyReports(each.monitor.checker).find(({ id }) => id === 'I-SPEC');
  };

  const expected = reportOf(simulation);
  expect(expected?.status).toBe('violated');
  for (const event of [0, 280, 455, 667, 679, 680, 800, 280]) {
    expect(reportOf(branchSimulation(simulation, event))).toEqual(expected);
  }
});

test('a hunt checks I-SPEC, unless it names other invariants', () => {
  const settings: HuntSettings = {
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'episodes',
    properties: [],
    ensemble: null,
  };
  const checks = (more: Partial<HuntSettings>) =>
    makeSeedRunner({ ...settings, ...more })(1).result.properties.some(({ id }) => id === 'I-SPEC');
  expect([checks({}), checks({ properties: ['I-LOSS'] })]).toEqual([true, false]);
});
