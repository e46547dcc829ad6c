// Changes each key in each way of using a scenario. The result changes, or the file is refused, or the table says why
// the key can't matter.

import { describe, expect, test } from 'vitest';
import { VERB_NAMES } from '../../src/actions/catalog.ts';
import { listRuns } from '../../src/experiment/outages/cells.ts';
import { parseOutageMap } from '../../src/experiment/outages/map.ts';
import { measureOutage } from '../../src/experiment/outages/measure.ts';
import { writeRunText } from '../../src/experiment/outages/run-text.ts';
import { runExperiment, simulate } from '../../src/index.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { readProblemVariants } from '../../src/practice/own-problem.ts';
import { scenarioDocumentSchema } from '../../src/scenario/document.ts';
import { formatScenarioYaml } from '../../src/scenario/format.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { KEY_USES, VERB_USES, type ScenarioKey, type ScenarioUse } from '../../src/scenario/uses.ts';
import { checkHuntedScript } from '../../src/search/from-script/check-script.ts';
import { writeHuntedScript } from '../../src/search/from-script/hunted-script.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';

type Keys = Readonly<Record<string, unknown>>;

const SETUP = [{ until: 'all serving' }, { until: 'alice is connected' }];
const RUN = { clients: ['alice'], mode: 'coarse', script: [...SETUP, { alice: 'create /x 1' }] };
const logs = (last: readonly string[]) => ({
  servers: [
    { name: 's1', log: last },
    { name: 's2', log: ['1.1'] },
    { name: 's3', log: ['1.1'] },
  ],
});
const READS = [{ alice: 'create /x 1' }, { bob: 'get /x' }];
const program = (path: string) => ({
  'main.js': `export async function main(zk, options) { await zk.create('${path}', options.text ?? ''); }`,
});
const APP = { clients: ['alice', { name: 'app', run: 'main' }], program: program('/a') };

const BASES: Readonly<Record<ScenarioUse, Keys>> = {
  run: RUN,
  experiment: RUN,
  map: { ...RUN, outages: ['power'] },
  logs: { problem: 'winners', ensemble: logs(['1.1']) },
  requests: { problem: 'reads', clients: ['alice', 'bob'], script: READS },
  explore: RUN,
  hunt: RUN,
  library: RUN,
};

interface Change {
  readonly to: unknown;
  /** Other keys that both files need, in the uses that read this one. */
  readonly beside?: Keys;
  /** What a problem needs instead. */
  readonly logs?: Keys;
  readonly requests?: Keys;
}

/** The other three matter only beside code or a whole schedule. Own bugs, labs, and explore's saved runs test them. */
const CHANGES: Readonly<Record<Exclude<ScenarioKey, 'code' | 'studentFile' | 'lagging'>, Change>> = {
  name: { to: 'Another name' },
  about: { to: 'Another text' },
  seed: { to: 2 },
  vary: { to: { delay: ['1ms', '9ms'] }, beside: { vary: { delay: ['1ms'] }, network: { latency: '$delay' } } },
  seeds: { to: '2..3' },
  show: { to: 's1 zk_znode_count' },
  preset: { to: '3.4.14' },
  mutations: { to: ['ZOOKEEPER-4643'] },
  check: { to: 'I-SYNC' },
  mode: { to: 'fine' },
  timing: { to: 'realistic', beside: { timing: 'simple' } },
  liveWithin: { to: '1ms', beside: { script: [...SETUP, { kill: 'all' }, { calm: 'all' }, { wait: '1s' }] } },
  until: { to: '100ms' },
  mark: { to: { event: 3, says: 'no' } },
  traceHash: { to: '0123456789abcdef' },
  traceVersion: { to: '0.17.0', beside: { traceHash: '0123456789abcdef' } },
  ensemble: { to: { servers: 5 }, logs: { ensemble: logs(['1.1', '1.2']) } },
  network: { to: { latency: '9ms' } },
  sites: {
    to: { east: ['s1'], west: ['s2', 's3', 'alice'] },
    beside: { sites: { east: ['s1', 's2'], west: ['s3', 'alice'] }, network: { between: { 'east - west': '9ms' } } },
    logs: { sites: { east: ['s1'] } },
    requests: { sites: { east: ['s1', 'bob'] } },
  },
  hardware: { to: { txn: '5ms' } },
  program: { to: program('/zookeeper'), beside: APP },
  options: { to: { text: 'other' }, beside: APP },
  clients: { to: [{ name: 'alice', servers: 's3' }, 'bob'], requests: { clients: ['alice'] } },
  start: { to: 'none' },
  stagger: { to: '300ms' },
  script: {
    to: [...SETUP, { alice: 'get /x' }, { alice: 'create /x 2' }],
    logs: { script: [{ until: 'all serving' }] },
    requests: { script: [{ bob: 'create /x 1' }, { bob: 'get /x' }] },
  },
  schedule: { to: [{ kill: 's1' }] },
  clicks: { to: [{ kill: 's1', at: '100ms' }] },
  beats: { to: [{ say: 'We kill s1.', do: { kill: 's1' } }] },
  begin: { to: 'all serving' },
  ask: { to: 'Why?' },
  answer: { to: 'Because.' },
  watch: { to: [{ for: 'A leader', when: 'leader elected', saw: 'One leads' }] },
  try: { to: { 'Kill s1': { kill: 's1' } } },
  next: { to: 'failures/leader-crash' },
  problem: {
    to: 'reads',
    beside: { clients: ['alice', 'bob'], script: READS },
    logs: { problem: 'entries' },
    requests: { problem: 'history' },
  },
  outages: { to: ['cut'] },
  explore: { to: { crashes: 1 } },
  always: { to: '/x missing', logs: { always: 'leader elected' } },
  eventually: { to: '/x = 2', logs: { eventually: 'leader elected' } },
  expect: { to: ['/x = 2 on all'], logs: { expect: ['leader elected'] } },
};

const keysOf = (text: string) => readProblemVariants(text, 'own.yaml').map(({ problem }) => problem.choices);

async function runCommand(command: string, text: string, ...flags: string[]) {
  const { code, out, err } = await zablab([command, savedAs('own.yaml', text), '--json', ...flags]);
  if (code === 2) throw new Error(err);

  const dropped = ['scenario', 'file', 'replay', 'warnings', 'mark'];
  const isDropped = (key: string) => dropped.includes(key) || key.startsWith('wall') || key.endsWith('PerSecond');
  return { code, json: JSON.parse(out, (key, value) => (isDropped(key) ? undefined : value)) };
}

const OBSERVERS: Readonly<Record<ScenarioUse, (text: string) => unknown>> = {
  run: (text) => runCommand('run', text),
  experiment: async (text) => {
    const { ok, runs, table } = await runExperiment(text);
    return { ok, table, runs: runs.map((run) => ({ ...run, scenario: null, warnings: null })), ...checksOf(text) };
  },
  map: (text) => {
    const map = parseOutageMap(text, 'own.yaml');
    const keys = listRuns(map, new Map());
    const run = openRun(parseScenario(writeRunText(map, keys[0]!), 'own.yaml'));
    const { outcome } = measureOutage(run);
    return { keys, outcome, mutations: run.mutations, check: run.check, limitUs: map.limitUs };
  },
  logs: keysOf,
  requests: keysOf,
  explore: (text) => runCommand('explore', text, '--states', '300'),
  hunt: (text) => {
    const scenario = parseScenario(text, 'own.yaml');
    checkHuntedScript(scenario);
    const hunted = writeHuntedScript(scenario, {}, []);
    return { traceHash: runToEnd(openRun(parseScenario(hunted, 'own.yaml'))).traceHash, ...checksOf(hunted) };
  },
  library: async (text) => {
    const sim = simulate({ scenario: text });
    await sim.advance(3000);
    return { events: sim.events, tree: sim.tree(), ...checksOf(sim.toScenario()), hash: hashOf(sim.toScenario()) };
  },
};

const hashOf = (text: string) => runToEnd(openRun(parseScenario(text, 'own.yaml'))).traceHash;

/** A bug that doesn't strike, and an invariant that holds, change only these. */
function checksOf(text: string) {
  const { mutations, properties } = runToEnd(openRun(parseScenario(text, 'own.yaml')));
  return { mutations, invariants: properties.map(({ id, status }) => `${id} ${status}`) };
}

async function observe(use: ScenarioUse, keys: Keys): Promise<unknown> {
  const text = formatScenarioYaml(keys);
  await loadPrograms(text);
  try {
    return await OBSERVERS[use](text);
  } catch (error) {
    return { error: (error as Error).message };
  }
}

test('every key has a row', () => {
  expect(Object.keys(KEY_USES).toSorted()).toEqual(Object.keys(scenarioDocumentSchema.shape).toSorted());
});

describe.for(Object.keys(BASES) as ScenarioUse[])('%s', (use) => {
  const observedBases = new Map<string, Promise<unknown>>();

  test.for(Object.entries(CHANGES) as [ScenarioKey, Change][])('treats %s as the table says', async ([key, change]) => {
    const { is } = KEY_USES[key][use];
    const isProblem = use === 'logs' || use === 'requests';
    const needsBeside = key === 'vary' || (!isProblem && is !== 'refused');
    const base = { ...BASES[use], ...(needsBeside && change.beside) };

    const before = await observedBases.getOrInsertComputed(JSON.stringify(base), () => observe(use, base));
    const after = await observe(use, {
      ...base,
      ...((isProblem && change[use]) || { [key]: change.to }),
    });

    const refusal = `can't use "${key}"\\. |under "${key}"`;
    if (is === 'read') expect(after).not.toEqual(before);
    if (is === 'irrelevant') expect(after).toEqual(before);
    if (is === 'refused') expect(after).toEqual({ error: expect.stringMatching(refusal) });
    if (key !== 'liveWithin') expect(before).not.toHaveProperty('error');
  });
});

test('a problem about logs reads no fault, and a refusal points to "down"', () => {
  const read = VERB_NAMES.filter(VERB_USES.logs.reads);
  expect(read.toSorted()).toEqual(['check', 'pick', 'say', 'start', 'until', 'wait']);
  expect(() => keysOf(formatScenarioYaml({ ...BASES.logs, script: [{ kill: 's3' }] }))).toThrow(/"kill".*"down"/);
});

test.for([
  ['a false expectation', { expect: ['/x = 2 on all'] }],
  ['a false reply', { script: [...SETUP, { alice: 'create /x 1', expect: 'NODEEXISTS' }] }],
  ['a false check', { script: [...SETUP, { check: 's1 is down' }] }],
  ['a violation that never comes', { expect: [{ violates: 'I-LOSS' }] }],
] as const)('%s passes in no use', async ([, claim]) => {
  const text = formatScenarioYaml({ ...RUN, ...claim });
  const file = savedAs('own.yaml', text);

  for (const words of [['run'], ['explore'], ['hunt', '--from-script', '--runs', '1']]) {
    expect((await zablab([...words, file])).code, words.join(' ')).toBeOneOf([1, 2]);
  }
  expect((await runExperiment(text, { seeds: '1..2' })).ok).toBe(false);
  await expect(simulate({ scenario: text }).advance(60_000)).rejects.toThrow('failed');
});
