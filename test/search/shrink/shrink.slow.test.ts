import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { explorationResult, startExploration } from '../../../src/search/explore/explore.ts';
import { buildExplorationModel } from '../../../src/search/explore/model.ts';
import { formatScheduledScenario } from '../../../src/search/explore/scheduled-scenario.ts';
import { runSeedRange } from '../../../src/search/hunt/campaign.ts';
import { startCounterexampleShrinker } from '../../../src/search/hunt/shrink-counterexample.ts';
import { countSteps } from '../../../src/search/shrink/document.ts';
import { endFaultsEarlier } from '../../../src/search/shrink/script.ts';
import {
  prepareShrinkJob,
  currentShrinkResult,
  type ShrinkJob,
  type ShrinkResult,
} from '../../../src/search/shrink/shrink.ts';
import { expectedViolations } from '../../../src/simulation/outcome.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { noisyCounterexample } from '../../support/noise.ts';
import { everyNth } from '../../support/sample.ts';

function bugText(name: string): string {
  return readFileSync(`scenarios/bugs/${name}.yaml`, 'utf8');
}

function opened(text: string): ShrinkJob {
  const open = prepareShrinkJob(text, 'repro.yaml');
  if (open === null) throw new Error('the file violates nothing');
  return open;
}

function shrunk(text: string): ShrinkResult & { readonly open: ShrinkJob } {
  const open = opened(text);
  while (open.passes.next().done !== true);
  expect(open.shrinking.broke).toBeNull();
  return { ...currentShrinkResult(open), open };
}

/** Returns the noisy counterexample of the first seed that preserves the violation. */
function noisy(name: string, extra: number): string {
  for (let seed = 1; seed <= 20; seed++) {
    const text = noisyCounterexample(bugText(name), name, String(seed), extra);
    if (text !== null) return text;
  }
  throw new Error(`${name}: no seed leaves its violation`);
}

/** Shrinks a counterexample, and checks the resulting file as its reader would run it. */
function expectSmall(text: string, most: number): ShrinkResult {
  const before = parseScenario(text, 'before');
  const small = shrunk(text);
  const after = parseScenario(small.text, 'after');
  const replayed = runToEnd(openRun(after));
  expect(replayed.traceHash).toBe(after.document.traceHash);
  expect(replayed.traceHash).toBe(small.result.traceHash);
  const [property] = expectedViolations(after);
  expect(expectedViolations(before)).toContain(property);
  expect(replayed.properties.find(({ id }) => id === property)?.status).toBe('violated');
  const whole = runToEnd(openRun(after, { preset: 'fixed', mutations: [] }));
  expect(whole.properties.find(({ id }) => id === property)?.status).not.toBe('violated');
  expect(small.deviations).toBeLessThanOrEqual(most);
  return small;
}

describe("R21: shrinking removes what a bug doesn't need", () => {
  const names = [
    'first-snapshot-not-fsynced',
    'ephemerals-not-deleted',
    'log-kept-beyond-snapshot',
    'zookeeper-2845',
    'zookeeper-4685',
    'zookeeper-4712',
  ];

  test.for(everyNth(names, 3))(
    '%s with 25 extra lines shrinks to at most 12 deviations and still replays',
    { tags: ['release'] },
    (name) => {
      const text = noisy(name, 25);
      expect(countSteps(opened(text).shrinking.best)).toBeGreaterThan(25);
      expectSmall(text, 12);
    },
  );
});

test('shrinking replaces a preset with the mutation that caused the violation', () => {
  const text = bugText('zookeeper-4643').replace('mutations: ZOOKEEPER-4643', 'preset: 3.8.0');
  const { scenario } = expectSmall(text, 12);
  expect(scenario.document.preset).toBeUndefined();
  expect(scenario.document.mutations).toHaveLength(1);
});

test('shrinking reduces five servers to three and removes unneeded clients', () => {
  const text = bugText('ephemerals-not-deleted')
    .replace(/^clients:/m, 'ensemble: { servers: 5, observers: 1 }\nclients:\n  - nina')
    .replace(/^mutations:.*/m, 'mutations: [ephemerals-not-deleted, ZOOKEEPER-1282]');
  const { scenario } = expectSmall(text, 12);
  expect(scenario.document.ensemble).toBeUndefined();
  expect(scenario.document.mutations).toEqual(['ephemerals-not-deleted']);
  expect(scenario.document.clients?.length ?? 0).toBeLessThanOrEqual(1);
});

test('a schedule found by exploration shrinks to at most 12 deviations', () => {
  const scenario = parseScenario(readFileSync('scenarios/models/joining-follower.yaml', 'utf8'), 'model');
  const model = buildExplorationModel(scenario, { mutations: ['ZOOKEEPER-4394'] }, {});
  const exploration = startExploration(model);
  while (exploration.slices.next().done !== true);
  const { violation } = explorationResult(exploration);
  if (violation === null) throw new Error('the exploration found nothing');

  const found = { prefix: model.prefix, schedule: violation.schedule, violates: violation.violation.property };
  const text = formatScheduledScenario(scenario, model.run, found);
  expect(countSteps(opened(text).shrinking.best)).toBeGreaterThan(12);
  expectSmall(text, 12);
});

test('shrinking is deterministic, and shrinking again keeps the same number of deviations', () => {
  const text = noisy('first-snapshot-not-fsynced', 10);
  const first = shrunk(text);
  expect(shrunk(text).text).toBe(first.text);
  expect(shrunk(first.text).deviations).toBe(first.deviations);
});

test('every intermediate result of shrinking still violates the invariant', { tags: ['release'] }, () => {
  const open = opened(noisy('zookeeper-4394', 10));
  let fewest = open.from;
  for (let i = 0; open.passes.next().done !== true; i++) {
    const deviations = countSteps(open.shrinking.best);
    if (deviations < fewest || i === 0) expect(currentShrinkResult(open).deviations).toBe(deviations);
    fewest = Math.min(fewest, deviations);
  }
  expect(fewest).toBeLessThan(open.from);
});

test(
  'shrinking ends the faults earlier when no single line of a liveness failure can be removed',
  { tags: ['release'] },
  () => {
    const { shrinking, from } = opened(`name: an election that never ends
seed: episodes 5006
mutations: vote-without-epoch
mode: coarse
timing: simple
ensemble: { tickTime: 200ms, initLimit: 5, syncLimit: 3, maxNotificationInterval: 1s }
until: 21.272s
clients:
  - c1
  - { name: c2, connectDelay: 100ms }
script:
  - until: c2 is connected
  - c2: create /a
    async: true
  - kill: s1
  - disk: { server: s2, slow: 100 }
  - wait: 10ms
  - kill: s2, s3
  - start: s2
  - disk: { server: s1, slow: 3 }
  - wait: 1s
  - kill: s2
  - start: s2, s3
  - until: leader elected
  - start: s1
  - kill: s3
  - until: leader elected
  - kill: s1
  - start: s1
  - until: s1 serving
  - kill: s1, s2
  - start: s2, s3
  - wait: 5.6s
  - kill: s2
  - start: s1
  - wait: 3s
  - kill: s1, s3
  - start: s1, s2, s3
  - wait: 3s
  - calm: all
expect:
  - violates: I-LIVE
`);
    const pass = endFaultsEarlier(shrinking);
    while (pass.next().done !== true);
    expect(countSteps(shrinking.best)).toBeLessThan(from);
  },
);

test('a counterexample that stays long is replaced by a shorter one for the same bug', { tags: ['release'] }, () => {
  const settings = {
    preset: 'fixed',
    mutations: ['log-before-propose'],
    without: [],
    strategy: 'mixed',
    properties: [],
    ensemble: null,
  } as const;
  const counterexamples = [...runSeedRange({ ...settings, properties: ['I-INT'] }, 230, 230)].flatMap(
    ({ find }) => find ?? [],
  );
  expect(counterexamples).toHaveLength(1);
  for (const find of counterexamples) {
    const open = startCounterexampleShrinker(find, settings, 1);
    if (open === null) throw new Error('the find violates nothing');

    const { smallest, passes } = open;
    const first = smallest.open;
    while (passes.next().done !== true);
    expect(countSteps(first.shrinking.best)).toBeGreaterThan(1);
    expect(currentShrinkResult(smallest.open).deviations).toBeLessThanOrEqual(1);
    expect(smallest.find).toMatchObject({ property: 'I-INT', mutations: ['log-before-propose'] });
    expect(smallest.find.seed).not.toBe(230);
  }
});

test("a scenario without a violation isn't shrunk", () => {
  expect(prepareShrinkJob(bugText('zookeeper-4643').replace(/^mutations:.*$/m, ''), 'repro.yaml')).toBeNull();
});

test("shrinking doesn't lengthen runs whose violation only appears at the end", () => {
  const settings = {
    preset: 'fixed',
    mutations: ['watch-not-rearmed'],
    without: [],
    properties: ['I-WLOST'],
    ensemble: null,
  } as const;

  const find = [...runSeedRange({ ...settings, strategy: 'themes' }, 7, 7)][0]?.find ?? null;
  if (find === null) throw new Error('this seed has no find any more, another one is needed');

  const { passes, shrinking } = opened(find.repro ?? '');
  while (passes.next().done !== true) expect(shrinking.checked.violation.at).toBeLessThan(20_000_000);
});

test('shrinking turns clicks into script lines and drops disabled ones', () => {
  const text = `name: by hand
seed: 2
timing: simple
mutations: ack-before-fsync
mode: coarse
clients: [c1]
until: 30s
script:
  - kill: s2
  - { kill: s1, off: true }
clicks:
  - { at: 1s, pause: s3, off: true }
  - { at: 2s, after: 400, disk: { server: s3, slow: 2 } }
  - { at: 4s, after: 450, c1: create /a }
  - { at: 4000800us, after: 460, power-loss: s1 }
  - { at: 4.1s, start: "s1, s2" }
expect:
  - violates: I-LOSS
`;
  const small = expectSmall(text, 4);
  expect(small.text).not.toMatch(/clicks|off|disk/);
});

test('a timed fault is removed together with its end, and keeps a "for" that the violation needs', () => {
  const { text } = expectSmall(
    `name: x
mutations: [commit-with-minority]
clients: [{ name: alice, servers: s3 }]
expect: [violates: I-LOSS]
script:
- until: all serving
- { pause: s1, for: 30ms }
- alice: create /a
- { kill: [s1, s2], for: 1234ms }
- alice: create /b
- kill: s3
`,
    6,
  );
  expect(parseScenario(text, 'after').lines.flatMap((line) => (line.for === undefined ? [] : line.verb))).toEqual([
    'kill',
  ]);
  expect(text).not.toMatch(/pause|resume|start/);
});
