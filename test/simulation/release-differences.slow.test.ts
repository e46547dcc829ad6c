// A warning that releases differ is a claim, so each is checked against a run with the bug that it names.

import { expect, test } from 'vitest';
import { observeScenario } from '../../src/explain/changed-run/observation.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { parseScenario, type Scenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { LONE_LEADER } from '../support/lone-leader.ts';

const script = (head: string, ...lines: string[]): string =>
  [head, 'script:', ...['until: all serving', ...lines].map((line) => `  - ${line}`)].join('\n');

const READ_ONLY = script(
  'ensemble: { readOnlyModeEnabled: true }\nclients: [{ name: rita, canBeReadOnly: true, start: none }]',
  'kill: [s2, s3]',
  'wait: 5s',
  'start: rita',
  'wait: 5s',
  'rita: ls /',
);
const LARGE_CLOSE = script(
  'ensemble: { jute.maxbuffer: 1024 }\nclients: [alice]',
  'until: alice is connected',
  'workload: { clients: alice, do: create -e /provider-of-the-invoice-service-$n, rate: 100/s, for: 600ms }',
  'wait: 1s',
  '{ alice: close, async: true }',
  'wait: 3s',
);
const CONTAINER = script(
  'ensemble: { servers: 1 }\nclients: [alice]',
  'alice: create -c /locks',
  'wait: 7min',
  'alice: ls /',
);
const VERSION = script(
  'clients: [alice]',
  'alice: create /a',
  'wait: 1s',
  'set-counter: { path: /a, version: -2 }',
  'alice: set /a x',
);
const SEQUENCE = script(
  'clients: [alice]',
  'alice: create /a',
  'wait: 1s',
  'set-counter: { path: /a, sequence: 2147483647 }',
  'alice: create -s /a/n',
  'alice: create -s /a/n',
);

function remarksOf(scenario: Scenario, options: RunOptions = {}): string[] {
  return runToEnd(openRun(scenario, options)).warnings.flatMap(({ kind, text }) =>
    kind === 'releases-differ' ? text : [],
  );
}

const seenByClients = (scenario: Scenario, mutations: string[]): string[] =>
  observeScenario(scenario, { mutations }).sightings.map(({ gist }) => gist);

test.for([
  ['read-only-needs-local-sessions', READ_ONLY],
  ['read-only-serves-uncommitted', LONE_LEADER],
  ['ZOOKEEPER-4306', LARGE_CLOSE],
  ['ZOOKEEPER-4915', CONTAINER],
  ['ZOOKEEPER-4743', VERSION],
  ['sequence-number-sticks', SEQUENCE],
] as const)('a run that relies on the fix of %s says so', ([bug, text]) => {
  const scenario = parseScenario(text, 'test.yaml');

  const release = ['ZOOKEEPER-4915', 'ZOOKEEPER-4743'].includes(bug) ? '3.9.7' : NEWEST_RELEASE;
  expect(remarksOf(scenario)).toEqual([expect.stringMatching(`In ${release}, .*${bug}`)]);
  expect(seenByClients(scenario, [bug])).not.toEqual(seenByClients(scenario, []));
  expect(remarksOf(scenario, { mutations: [bug] })).toEqual([]);
  expect(remarksOf(scenario, { preset: NEWEST_RELEASE })).toEqual([]);
});

test.for([
  ['local sessions', READ_ONLY.replace('Enabled: true', 'Enabled: true, localSessionsEnabled: true')],
  ['a refused write', LONE_LEADER.replace('get /menu', 'set /menu x')],
  ['a refused sync', LONE_LEADER.replace('get /menu', 'sync /menu')],
  ['a short close', LARGE_CLOSE.replace('600ms', '50ms')],
  [
    'a used container',
    CONTAINER.replace('wait: 7min', 'alice: create /locks/a\n  - alice: delete /locks/a\n  - wait: 2min'),
  ],
  [
    'a configured lifetime',
    CONTAINER.replace('servers: 1', 'servers: 1, znode.container.maxNeverUsedIntervalMs: 1000'),
  ],
  ['the version -1', VERSION.replace('-2', '-1')],
  ['the last sequence number', SEQUENCE.replace('647', '646')],
] as const)('releases treat %s alike, so nothing is said', ([, text]) => {
  expect(remarksOf(parseScenario(text, 'test.yaml'))).toEqual([]);
});

test("a result that comes from another bug isn't attributed to fixed", () => {
  expect(remarksOf(parseScenario(READ_ONLY, 'test.yaml'), { mutations: ['ZOOKEEPER-3863'] })).toEqual([]);
});

test('only the first difference is mentioned', () => {
  const scenario = parseScenario(
    `${SEQUENCE}\n  - wait: 1s\n  - set-counter: { path: /a, version: -2 }\n  - alice: set /a x`,
    'test.yaml',
  );
  expect(remarksOf(scenario)).toEqual([expect.stringContaining('sequence-number-sticks')]);
});
