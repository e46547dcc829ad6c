// Exhaustive exploration. The numbers of states are pinned; a commit that changes them gives the reason.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario, type Scenario } from '../../../src/scenario/parse-scenario.ts';
import type { BoundOverrides } from '../../../src/search/explore/bounds.ts';
import { explorationResult, startExploration, type ExplorationResult } from '../../../src/search/explore/explore.ts';
import { buildExplorationModel, type ExplorationModel } from '../../../src/search/explore/model.ts';
import { formatScheduledScenario } from '../../../src/search/explore/scheduled-scenario.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../../src/simulation/run-scenario.ts';
import { IS_SOAK, repeats } from '../../support/sample.ts';

function model(name: string): Scenario {
  const file = `scenarios/models/${name}.yaml`;
  return parseScenario(readFileSync(file, 'utf8'), file);
}

/** Explores a model completely. */
function explore(opened: ExplorationModel): ExplorationResult {
  const exploration = startExploration(opened);
  for (const _ of exploration.slices);
  return explorationResult(exploration);
}

function exploreModel(name: string, options: RunOptions = {}, bounds: BoundOverrides = {}): ExplorationResult {
  return explore(buildExplorationModel(model(name), options, bounds));
}

function sizeOf({ states, transitions, depth, ends, stopped }: ExplorationResult): object {
  return { states, transitions, depth, ends, stopped };
}

test('coarse exploration of one write covers every order and finds one outcome', () => {
  const explored = exploreModel('one-write');
  expect(sizeOf(explored)).toEqual({ states: 71, transitions: 145, depth: 14, ends: 1, stopped: null });
  expect(explored.outcomes).toHaveLength(1);
  expect(explored.outcomes[0]).toMatch(/^s1 FOLLOWING .*tree 1\.2 .*; alice 1: OK$/);
});

test('fine exploration of one write covers more orders and finds the same outcome', () => {
  const explored = exploreModel('one-write', { mode: 'fine' });
  expect(sizeOf(explored)).toEqual({ states: 5622, transitions: 20_760, depth: 43, ends: 1, stopped: null });
  expect(explored.outcomes).toEqual(exploreModel('one-write').outcomes);
});

test(
  'with one power loss, fine exploration reaches every outcome that coarse exploration does',
  { tags: ['release'] },
  () => {
    const fine = exploreModel('one-write', { mode: 'fine' }, { powerLosses: 1 });
    const coarse = exploreModel('one-write', {}, { powerLosses: 1 });
    expect([coarse.states, coarse.stopped, fine.states, fine.stopped]).toEqual([372, null, 25_148, null]);
    expect(coarse.outcomes.filter((outcome) => !fine.outcomes.includes(outcome))).toEqual([]);
    expect([coarse.outcomes.length, fine.outcomes.length]).toEqual([13, 24]);
  },
);

test('ZOOKEEPER-4394: breadth-first search finds a shortest path to the bad commit, and no violation with the fix', () => {
  const broken = exploreModel('joining-follower', { mutations: ['ZOOKEEPER-4394'] });
  expect(sizeOf(broken)).toEqual({ states: 378, transitions: 821, depth: 18, ends: 0, stopped: 'violation' });
  expect(broken.violation?.violation).toMatchObject({ property: 'I-CODE', kind: 'bad-commit' });
  expect(broken.violation?.schedule).toHaveLength(18);
  const repaired = exploreModel('joining-follower');
  expect(sizeOf(repaired)).toEqual({ states: 474, transitions: 1138, depth: 24, ends: 2, stopped: null });
});

test.for(['pr-1993', 'pr-2111'])('the proposed fix %s still reaches the bad commit in 18 steps', (id) => {
  const { violation } = exploreModel('joining-follower', { mutations: [id] });
  expect(violation?.violation).toMatchObject({ property: 'I-CODE', kind: 'bad-commit' });
  expect(violation?.schedule).toHaveLength(18);
});

test('an election between two of three servers ends with the same leader and epoch in every order', () => {
  const explored = exploreModel('two-elect');
  expect(sizeOf(explored)).toEqual({ states: 3556, transitions: 11_632, depth: 59, ends: 10, stopped: null });
  expect(explored.outcomes).toEqual([expect.stringMatching(/^s1 FOLLOWING .* 2, .*; s2 LEADING .* 2, .*; s3 down, /)]);
  expect(explored.used.waits).toBe(9);
});

test.for(['bfs', 'dfs'] as const)('a counterexample replays from its file alone: %s', (order) => {
  const scenario = model('joining-follower');
  const opened = buildExplorationModel(scenario, { mutations: ['ZOOKEEPER-4394'] }, { order });
  const { violation } = explore(opened);
  if (violation === null) throw new Error('the bug is found');

  // No search order finds a shorter schedule.
  expect(violation.schedule.length).toBeGreaterThanOrEqual(18);
  const found = { prefix: opened.prefix, schedule: violation.schedule, violates: violation.violation.property };
  const file = parseScenario(formatScheduledScenario(scenario, opened.run, found), 'found.yaml');
  const again = runToEnd(openRun(file));
  expect(again.ok).toBe(true);
  expect(again.properties.find(({ id }) => id === 'I-CODE')?.violation).toMatchObject({ kind: 'bad-commit' });
  expect(runToEnd(openRun(file)).traceHash).toBe(again.traceHash);
  expect(runToEnd(openRun(file, { mutations: [] })).properties.filter(({ status }) => status === 'violated')).toEqual(
    [],
  );
});

test('exploration respects its bounds and reports which one stopped it', () => {
  expect(sizeOf(exploreModel('one-write', {}, { depth: 5 }))).toMatchObject({ depth: 5, stopped: 'depth' });
  expect(exploreModel('one-write', { mode: 'fine' }, { states: 1000 })).toMatchObject({
    stopped: 'states',
    violation: null,
  });
  expect(exploreModel('two-elect', {}, { elections: 0 })).toMatchObject({ stopped: 'elections', violation: null });
  expect(sizeOf(exploreModel('one-write', {}, { transactions: 0 }))).toMatchObject({
    states: 2,
    ends: 1,
    stopped: null,
  });
});

test('exploration tries a fault in every state without exceeding the fault budget', () => {
  const without = exploreModel('one-write');
  const once = exploreModel('one-write', {}, { powerLosses: 1, transactions: 0 });

  // Nothing has been written, so there are four outcomes: no server is off, or one of the three is.
  expect(once.outcomes).toHaveLength(4);
  expect(once.outcomes.filter((outcome) => outcome.includes(' off, '))).toHaveLength(3);
  expect(without.outcomes.filter((outcome) => outcome.includes(' off, '))).toEqual([]);
});

test.for<[string, string, RunOptions, BoundOverrides]>([
  ['one write, fine', 'one-write', { mode: 'fine' }, IS_SOAK ? {} : { depth: 16 }],
  ['a crash at any time', 'one-write', {}, { crashes: 1, depth: repeats(6, 4) }],
  [
    'power loss, restart and election',
    'one-write',
    {},
    { powerLosses: 1, restarts: 1, waits: 2, depth: repeats(7, 5) },
  ],
  ['broken connections and a partition', 'one-write', {}, { breaks: 1, partitions: 1, depth: repeats(4, 3) }],
  ['timeouts that come early', 'one-write', {}, { timeouts: 1, depth: 3 }],
  ['a follower that joins', 'joining-follower', {}, {}],
  ['two writers, fine', 'two-writers', { mode: 'fine' }, { depth: repeats(14, 8) }],
])(
  "caching transitions doesn't change an exploration's result: %s",
  { tags: ['release'] },
  ([, name, options, bounds]) => {
    const oracle = startExploration(buildExplorationModel(model(name), options, bounds), { remembers: false });
    for (const _ of oracle.slices);
    const quick = startExploration(buildExplorationModel(model(name), options, bounds));
    for (const _ of quick.slices);
    expect(explorationResult(quick)).toEqual(explorationResult(oracle));
    expect(oracle.search.stepper.performed).toBe(explorationResult(oracle).transitions);
    expect(quick.search.stepper.performed).toBeLessThan(oracle.search.stepper.performed);
  },
);

test.for(['add: s3', 'upgrade: { server: s2, to: 3.9.5 }'])(
  '%s is allowed before an exploration starts, but not during it',
  (line) => {
    const text = (first: string, then: string): string =>
      `name: x\nensemble: { servers: 2 }\nscript:\n  - until: all serving\n${first}  - say: go\n${then}explore: { from: go }\n`;
    const opened = (source: string): ExplorationModel => buildExplorationModel(parseScenario(source, 'x.yaml'));
    expect(explore(opened(text(`  - ${line}\n  - until: all serving\n    within: 20s\n`, ''))).stopped).toBeNull();
    expect(() => opened(text('', `  - ${line}\n`))).toThrow('Move it before');
  },
);
