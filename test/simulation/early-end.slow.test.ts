// A run plays on while a timeout could change a final condition.

import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runExperiment, simulate } from '../../src/index.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { buildRunResult, runToEnd } from '../../src/simulation/result.ts';
import { openRun, type RunOptions } from '../../src/simulation/run-scenario.ts';
import { advanceSimulation } from '../../src/simulation/simulation.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch } from '../../web/worker/session.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';

const CLIENTS = 'clients: [{ name: ann, servers: s1 }, { name: bob, servers: s2 }]';
const START = ['until: all serving', 'ann: create -e /e', 'bob: create /p 1', '{ pick: leader, as: old }'];
const textOf = (head: string, lines: readonly string[]): string =>
  `${head.includes('clients:') ? '' : CLIENTS}\n${head}\nscript:\n${[...START, ...lines].map((line) => `- ${line}\n`).join('')}`;

const resultOf = (head: string, lines: readonly string[], options: RunOptions = {}) =>
  runToEnd(openRun(parseScenario(textOf(head, lines), 'test.yaml'), options));
const UNSETTLED = { settles: false };

const EPHEMERAL = 'expect: [/e exists on s2]';

test.for<[string, string[]]>([
  [EPHEMERAL, ['kill: ann']],
  [EPHEMERAL, ['kill: ann', 'wait: 5s']],
  [EPHEMERAL, ['open: ann']],
  [EPHEMERAL, ['stall: { server: ann, thread: SendThread }']],
  [EPHEMERAL, ['kill: ann', 'wait: 5s', 'power-loss: leader']],
  [EPHEMERAL, ['kill: ann', '{ kill: all except ann, for: 70s }']],
  [EPHEMERAL, ['workload: { clients: bob, do: set /p $n, rate: 10/s }', 'kill: ann']],
  [`${EPHEMERAL}\nensemble: { servers: 3, tickTime: 5s }`, ['pause: ann']],
  [`${EPHEMERAL}\nclients: [{ name: ann, timeout: 30s }, bob]`, ['cut-off: ann']],
  [`${EPHEMERAL}\nensemble: { maxSessionTimeout: 90s }\nclients: [{ name: ann, timeout: 90s }, bob]`, ['kill: ann']],
  ['expect: [old is LEADING]\nensemble: { tickTime: 6s, syncLimit: 15 }', ['isolate: old']],
  ['expect: [/t exists on all]\nensemble: { extendedTypesEnabled: true }', ['bob: create -t 100000 /t']],
  ['expect: [/p = 1 on leader]', ['pause: followers']],
  [
    'expect: [/p = 1 on all]\nclients: [ann, { name: bob, servers: s3 }]',
    ['until: /p = 1 on all', 'partition: [[s3, bob]]', '{ bob: set /p 2, async: true }'],
  ],
  ['expect: [ann holds /p]', ['ann: lock /p', '{ bob: lock /p, async: true }', 'pause: ann']],
  ['expect: [bob received no events]', ['bob: get -w /e', 'kill: ann']],
  ['expect: [{ trace: { note: session-expired }, times: 0 }]', ['kill: ann']],
  ['eventually: [no sessions expired]', ['kill: ann']],
  ['always: [/e exists on s2]', ['kill: ann']],
  ['expect: [leader serving]', ['power-loss: followers']],
  ['expect: [s1 is FOLLOWING]', ['isolate: s1']],
  ['expect: [ann is connected]', ['cut-off: ann']],
  [
    'expect: [leader has synced_followers above 1]\nclients: [{ name: ann, servers: s2 }, { name: bob, servers: s2 }]',
    ['pause: s1'],
  ],
  ['expect: [/c exists on all]', ['bob: create -c /c', 'ann: create -e /c/x', 'kill: ann']],
])('fails once its timeouts have run out: %s %s', ([head, lines]) => {
  expect(resultOf(head, lines, UNSETTLED).ok).toBe(true);
  expect(resultOf(head, lines).ok).toBe(false);
});

test.for([
  'expect: [/e missing on all]',
  'eventually: [session of ann expired]',
  'expect: [{ trace: { note: session-expired } }]',
  'expect: [{ order: [{ note: established }, { note: session-expired }] }]',
])('passes once its timeouts have run out: %s', (head) => {
  expect(resultOf(head, ['kill: ann'], UNSETTLED).ok).toBe(false);
  expect(resultOf(head, ['kill: ann']).ok).toBe(true);
});

test("the time in which it settles isn't measured", () => {
  const head = `${EPHEMERAL}\nshow: [ann expired]\neventually: [bob has confirmed below 5]`;
  const lines = ['workload: { clients: bob, do: set /p $n, rate: 1/s }', 'kill: ann'];
  const { measurements, virtualUs, violation } = resultOf(head, lines);

  expect(virtualUs).toBeGreaterThan(10_000_000);
  expect(measurements).toEqual(resultOf(head, lines, UNSETTLED).measurements);
  expect(violation).toBeNull();
});

test.for<[string, string, string[]]>([
  ['a check', '', ['kill: ann', 'check: /e exists on all']],
  ["the run's own end", `${EPHEMERAL}\nuntil: 3s`, ['kill: ann']],
  ['a deadline', 'expect: [{ state: /e exists on all, before: 2s }]', ['kill: ann']],
  ['an expectation that may miss', 'expect: [{ may-miss: /e exists on all }]', ['kill: ann']],
  ['a condition that holds again', 'expect: [/p exists on leader]', ['pause: leader']],
  ['a measurement', 'expect: [s2 has packets_received below 5]', ['kill: ann']],
  [
    'a workload that continues',
    'expect: [/p has version below 9]',
    ['workload: { clients: bob, do: set /p $n, rate: 1/s }', 'kill: ann'],
  ],
  ['a workload that repairs it', EPHEMERAL, ['workload: { clients: bob, do: create /e, rate: 1/s }', 'kill: ann']],
  ['chaos that continues', EPHEMERAL, ['kill: ann', 'chaos: { every: 9s, faults: [disk] }']],
])("doesn't play on for %s", ([, head, lines]) => {
  expect(resultOf(head, lines)).toMatchObject({ ok: true, traceHash: resultOf(head, lines, UNSETTLED).traceHash });
});

test('says so if the look stops before the timeouts', () => {
  const head = `${EPHEMERAL}\nensemble: { tickTime: 20ms, maxSessionTimeout: 1h }\nclients: [{ name: ann, timeout: 1h }, bob]`;
  expect(resultOf(head, ['kill: ann']).warnings).toMatchObject([
    { text: expect.stringContaining("couldn't look far enough ahead") },
  ]);
});

test('a script that already has the advised wait is told how to end its run', { tags: ['release'] }, () => {
  const head = `${EPHEMERAL}\nensemble: { tickTime: 20ms, maxSessionTimeout: 40s }\nclients: [{ name: ann, timeout: 40s }, bob]`;
  const adviceFor = (lines: string[]) =>
    resultOf(head, ['drop: { type: ACK }', ...lines]).warnings.map(({ text }) => /"(.*?)"/.exec(text)![1]!);

  expect(adviceFor([])).toEqual(['wait: 1min']);

  const [until] = adviceFor(['wait: 1min']);
  expect(until).toMatch(/^until: /);
  expect(resultOf(`${head}\n${until}`, ['drop: { type: ACK }', 'wait: 1min'])).toMatchObject({
    ok: true,
    warnings: [],
  });
});

test("a failed line doesn't fail a final condition that only needs time", () => {
  const { expectations } = resultOf('expect: [/e missing on s2]', ['kill: ann', 'check: no leader']);
  expect(expectations.filter(({ ok }) => !ok).map(({ text }) => text)).toEqual([expect.stringContaining('no leader')]);
});

test('a program counts when it reacts to a timeout, but not when it only continues', async () => {
  const program = `
    export async function standby(zk) {
      for (let turn = 1; ; turn++) {
        await zk.sleep(1000);
        zk.report({ turn, role: (await zk.exists('/e')) ? 'standby' : 'active' });
      }
    }`;
  const expecting = (condition: string): string => `clients: [ann, bob, { name: eve, run: standby }]
expect: [${condition}]
program:
  app.mjs: |${program}`;
  await loadPrograms(textOf(expecting('all serving'), []));

  expect(resultOf(expecting('eve reports role standby'), ['kill: ann']).ok).toBe(false);
  expect(resultOf(expecting('eve reports turn below 6'), ['kill: ann']).ok).toBe(true);
});

describe('a run settles', () => {
  const text = textOf(EPHEMERAL, ['kill: ann']);

  test('for a file and a folder', async () => {
    const file = savedAs('early.yaml', text);

    expect((await zablab(['run', file])).code).toBe(1);
    expect((await zablab(['run', dirname(file)])).code).toBe(1);
  });

  test('in the library, unless the test acts', async () => {
    await expect(simulate({ scenario: text }).advance(20_000)).rejects.toThrow('"/e exists on s2" failed');

    const touched = simulate({ scenario: text });
    await touched.advance(2000);
    touched.kill('bob');
    await touched.advance(20_000);
    expect(touched.warnings()).toEqual([]);
  });

  test('in an experiment', async () => {
    const { runs } = await runExperiment(
      `vary: { who: [ann, bob] }\nseeds: 1..1\n${textOf(EPHEMERAL, ['kill: $who'])}`,
    );
    expect(runs.map(({ ok }) => ok)).toEqual([false, true]);
  });

  test("in the workbench and its editor's margin, unless the run has clicks", () => {
    const passes = (own: string): boolean => {
      const { run, simulation } = activeBranch(openSession({ text: own, file: 'test.yaml', event: 0 }));
      advanceSimulation(simulation);
      return buildRunResult(run, simulation).ok;
    };
    const margin = startLineTrial(openRun(parseScenario(text, 'test.yaml')))(Infinity).results;

    expect(passes(text)).toBe(false);
    expect(margin.find(({ line }) => line === 2)?.problem).toContain('missing');
    expect(passes(`${text}clicks: [{ kill: bob, at: 3s }]`)).toBe(true);
  });
});

describe("a run's verdict is the same as after a minute of waiting", () => {
  const FAULTS = [
    'kill: ann',
    'pause: ann',
    'cut-off: bob',
    'expire: ann',
    'pause: leader',
    'isolate: leader',
    'power-loss: leader',
    'kill: leader',
    'isolate: s1',
    'pause: s2',
    'cut: s3 > s1',
    'kill: s1',
    '{ isolate: s3, for: 9s }',
    '{ pause: ann, for: 7s }',
    'restart: s3',
    '{ power-loss: s1, for: 1s }',
    'hold: { type: PING, to: s1, optional: true }',
    'stall: { server: s3, thread: QuorumPeer, for: 20s }',
    'wait: 6s',
  ];

  const CONDITIONS = [
    '/e exists on s2',
    'old is LEADING',
    'ann is connected',
    'no sessions expired',
    's1 serving',
    'leader elected',
  ];

  const disagreements = (i: number): string[] => {
    const lines = [
      FAULTS[i % FAULTS.length] ?? '',
      FAULTS[(i * 7 + Math.floor(i / FAULTS.length)) % FAULTS.length] ?? '',
    ];
    const seed = String(i);

    // A run that doesn't settle is the same whatever it expects, so one answers for every condition.
    const waited = resultOf(`expect: [${CONDITIONS.join(', ')}]`, [...lines, 'wait: 1min'], { seed, ...UNSETTLED });
    const missed = waited.expectations.filter(({ ok }) => !ok).map(({ text }) => text);

    // A paused process never notices, so its belief meets no final condition.
    const isPaused = (...names: string[]): boolean => names.some((name) => lines.includes(`pause: ${name}`));
    const isLeaderPaused = waited.servers.some(({ name, state }) => state === 'LEADING' && isPaused(name));
    const unnoticed = [
      ...(isPaused('ann') ? ['ann is connected'] : []),
      ...(isPaused('leader') ? ['old is LEADING'] : []),
      ...(isPaused('leader') && waited.servers.every(({ epoch }) => epoch === 1) ? ['leader elected'] : []),
      ...(isLeaderPaused ? ['leader elected'] : []),
    ];

    const passesAfterWaiting = (condition: string): boolean =>
      !unnoticed.includes(condition) &&
      waited.unexpected.length === 0 &&
      missed.every((text) => text !== condition && CONDITIONS.includes(text));

    return CONDITIONS.filter(
      (condition) => resultOf(`expect: [${condition}]`, lines, { seed }).ok !== passesAfterWaiting(condition),
    ).map((condition) => `seed ${seed}: ${lines.join(', ')}: ${condition}`);
  };

  test('for a few pairs of faults', () => expect([0, 4, 12, 16].flatMap(disagreements)).toEqual([]));
  test('for many', { tags: ['release'] }, () =>
    expect(Array.from({ length: 95 }, (_, i) => disagreements(i)).flat()).toEqual([]),
  );
});
