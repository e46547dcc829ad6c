// Workloads, and what a run measures about them.

import { expect, test } from 'vitest';
import { assert } from '../../src/base/assert.ts';
import { makeNameLookup } from '../../src/ensemble/names.ts';
import { addSample, listSamples, sampleListOf } from '../../src/measurements/samples.ts';
import { requestSamples } from '../../src/measurements/state.ts';
import { parseLiveLine, readClicks } from '../../src/simulation/parse-line.ts';
import { runToEnd, buildRunResult } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import {
  advanceSimulation,
  applyInput,
  branchSimulation,
  forkSimulation,
  openSimulation,
  openWithCheckpoints,
} from '../../src/simulation/simulation.ts';
import { makeTranscriber, type TranscriptLine } from '../../src/simulation/transcript.ts';
import { requestCounts } from '../support/request-counts.ts';
import { loadScenario, measure, THREE_APPS } from '../support/workloads.ts';

const STEADY = 'workload: { clients: app, do: set /k x, rate: 10/s }';

test('each client of a group sends at the rate, and the clients take turns', () => {
  const { result, values, simulation } = measure(
    ['workload: { clients: app, do: set /k x, rate: 10/s, for: 2s }', 'wait: 1s'],
    THREE_APPS,
    { guard: true },
  );

  expect(result.ok).toBe(true);
  expect(values).toMatchObject({ 'app confirmed': 60, 'app throughput': 30, 'app errors': 0, elections: 0 });
  const due = requestSamples(simulation.monitor.measurements).map(({ dueAt }) => dueAt);
  expect(due.slice(1, 4).map((at) => at - (due[0] ?? 0))).toEqual([33_333, 66_666, 100_000]);
});

test('a frozen leader causes a longer outage than a killed one', () => {
  const [killed, frozen] = ['kill', 'pause'].map((fault) =>
    measure([STEADY, 'wait: 1s', `${fault}: leader`, 'wait: 20s']),
  );
  expect(killed?.values['app outage']).toBeLessThan(3e6);
  expect(frozen?.values['app outage']).toBeGreaterThan(10e6);
  expect([killed?.values['elections'], frozen?.values['elections'], killed?.result.ok, frozen?.result.ok]).toEqual([
    1,
    1,
    true,
    true,
  ]);
});

test('without a rate, each client keeps its requests in flight, and counts its passes in $n', () => {
  const { result, simulation } = measure([
    'workload: { clients: app, do: [create /$client-$n, delete /$client-$n, create /$client-kept-$n], outstanding: 4, for: 50ms }',
    'wait: 50ms',
    'check: /app2-kept-2 exists on leader',
    'check: /app2-2 missing on leader',
    'check: app has errors below 1',
  ]);

  expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
  const samples = requestSamples(simulation.monitor.measurements);
  const inFlight = samples.map(
    ({ client, dueAt }) =>
      samples.filter((each) => each.client === client && each.dueAt <= dueAt && (each.endedAt ?? Infinity) > dueAt)
        .length,
  );

  expect(Math.max(...inFlight)).toBe(4);
  expect(requestCounts(simulation.monitor.measurements)).toEqual({
    confirmed: samples.length,
    failed: 0,
    unknown: 0,
    lost: 0,
    waiting: 0,
  });
});

test('a later line changes the pace of some clients, and $n continues', () => {
  const { values, result } = measure([
    'workload: { clients: app, do: set /k $client-$n, rate: 10/s }',
    'wait: 1s',
    'workload: { clients: app, rate: 0/s }',
    'wait: 5s',
    'workload: { clients: app2, as: app, rate: 20/s, for: 1s }',
    'wait: 1.5s',
    'check: /k = app2-30 on all',
  ]);
  expect(result.ok).toBe(true);
  // The pause counts toward neither the throughput nor the outage.
  expect(values).toMatchObject({ 'app confirmed': 50, 'app throughput': 25 });
  expect(values['app outage']).toBeLessThan(50_000);
});

test("changing a workload that doesn't exist fails the line", () => {
  expect(measure(['workload: { clients: app, rate: 1/s }']).result.expectations.at(-1)?.found).toContain(
    'have no workload named app',
  );
});

test('size pads the data, and the warmup counts toward neither throughput nor latency', () => {
  const { values, result } = measure([
    'network: { latency: 100ms }',
    'workload: { clients: admin, do: set /k x, size: 5B, rate: 1/s, warmup: 2s, for: 4s }',
    'wait: 1.5s',
    'network: {}',
    'wait: 2s',
    'check: /k = x.... on all',
  ]);
  expect([result.ok, values['admin confirmed'], values['admin throughput']]).toEqual([true, 4, 1]);
  expect(values['admin p99']).toBeLessThan(50_000);
  expect(values['admin outage']).toBeGreaterThan(200_000);
});

test('a rejected write failed, an unanswered one is unknown, and a wait that never ends is an outage', () => {
  const rejected = measure(
    ['workload: { clients: admin, do: [set /none x, "multi { delete /none }"], rate: 10/s, for: 1s }'],
    `${THREE_APPS}\ntiming: simple`,
  ).values;
  expect(rejected).toMatchObject({
    'admin failed': 10,
    'admin unknown': 0,
    'admin errors': 10,
    'admin p50': null,
    'admin outage': 3890,
  });

  const { values } = measure([
    'pause: all',
    'workload: { clients: app1, do: set /k x, rate: 10/s, for: 1s }',
    'wait: 10s',
  ]);

  expect(values).toMatchObject({ 'app1 unknown': 10, 'app1 failed': 0 });
  const stuck = measure(['pause: all', 'workload: { clients: app1, do: set /k x }']);
  expect(stuck.values['app1 outage']).toBeGreaterThan(1.99e6);
  expect(requestSamples(stuck.simulation.monitor.measurements)).toMatchObject([
    { outcome: 'waiting', endedAt: null, isWrite: true },
  ]);
});

test('latency counts from the time that a request was due', () => {
  const { values } = measure([
    'workload: { clients: admin, do: get /k, rate: 10/s, for: 2s }',
    'wait: 50ms',
    'pause: admin',
    'wait: 1s',
    'resume: admin',
  ]);
  expect(values['admin confirmed']).toBe(20);
  expect(values['admin p99']).toBeGreaterThan(940_000);
});

test("a workload outlasts its client's session and process", () => {
  const after = (...faults: string[]): number => {
    const { values, result, simulation } = measure([STEADY, 'wait: 1s', ...faults, 'wait: 4s']);
    const last = requestSamples(simulation.monitor.measurements).findLast(
      ({ client, outcome }) => client === 4 && outcome === 'confirmed',
    );
    expect([result.ok, result.virtualUs - (last?.dueAt ?? 0) < 200_000]).toEqual([true, true]);
    return values['app expired'] ?? -1;
  };
  expect([after('expire: app1'), after('kill: app', 'wait: 1s', 'start: app')]).toEqual([1, 0]);
});

test('confirmed writes that the next leader lacks are lost', () => {
  const lines = [
    'disk: { server: all, lying: true }',
    'workload: { clients: app, do: set /k x, rate: 10/s, for: 1s }',
    'wait: 1.1s',
    'power-loss: all',
    'start: all',
    'until: all serving',
  ];

  const { values, simulation } = measure(lines);
  expect(values).toMatchObject({ 'app lost': 30, 'app confirmed': 0 });
  expect(new Set(requestSamples(simulation.monitor.measurements).map(({ outcome }) => outcome))).toEqual(
    new Set(['lost']),
  );

  expect(measure(lines.slice(1)).values).toMatchObject({ 'app lost': 0, 'app confirmed': 30 });
});

test.for(['addauth digest a:b', 'close', 'get /none', 'unlock /k', 'lock /k'])(
  "%s without a rate doesn't stop the clock",
  (command) => {
    const { result } = measure(
      [`workload: { clients: admin, do: ${command}, for: 50ms }`],
      `${THREE_APPS}\nmode: coarse`,
    );
    expect(result.expectations.filter(({ ok }) => !ok)).toEqual([]);
    expect(result.events).toBeLessThan(20_000);
  },
);

test('measure records the longest wait, and a timeout is a lower bound instead of a failure', () => {
  const { values, result } = measure(
    [
      'kill: leader',
      '{ until: leader elected, measure: failover }',
      '{ until: leader elected, measure: failover }',
      '{ until: all serving, within: 1s, measure: all-back }',
    ],
    `${THREE_APPS}\nexpect: [failover above 100ms, failover below 1s, all-back above 1h, all-back below 1h, elections below 1]`,
  );
  expect(values['all-back']).toBe(null);
  expect(result.expectations.filter(({ ok }) => !ok).map(({ text, found }) => [text, found])).toEqual([
    ['all-back above 1h', 'all-back: not within 1.0 s'],
    ['all-back below 1h', 'all-back: not within 1.0 s'],
    ['elections below 1', 'elections: 1'],
  ]);
});

test('a fork, a rewind, and a replay of the clicks all continue as the run did', () => {
  const scenario = loadScenario(['wait: 4s']);
  const run = openRun(scenario);
  const simulation = openWithCheckpoints(run, 500);
  const click = (until: number, line: string): void => {
    advanceSimulation(simulation, { until });
    applyInput(simulation, parseLiveLine(simulation.ensemble, line, 'test'), { at: until, written: line });
  };

  click(3e6, '{ workload: { clients: app, do: set /k $n, rate: 20/s } }');
  click(4e6, '{ chaos: { every: 1s, faults: [crash] } }');
  const [fork, event] = [forkSimulation(simulation), simulation.ensemble.world.events];
  advanceSimulation(simulation);
  const clicks = simulation.log.map(({ at, after, written = '' }) => ({ at, after, line: written }));
  const copies = [
    fork,
    branchSimulation(simulation, event + 700),
    openSimulation(openRun(scenario, { entries: readClicks(clicks) })),
  ];

  for (const copy of copies) advanceSimulation(copy);
  const outcomeOf = (each: typeof fork): unknown => [
    buildRunResult(run, each),
    requestSamples(each.monitor.measurements),
  ];

  expect(requestCounts(simulation.monitor.measurements).confirmed).toBeGreaterThan(50);
  expect(copies.map(outcomeOf)).toEqual(copies.map(() => outcomeOf(simulation)));
});

test("the narration folds a workload's requests, but not the same client's own", () => {
  const run = openRun(
    loadScenario([
      'workload: { clients: admin, do: set /k x, rate: 10/s, for: 2s }',
      'wait: 1.05s',
      'admin: set /k mine',
    ]),
  );

  const transcriber = makeTranscriber(run.monitor.measurements, 'story', makeNameLookup(run.ensemble));
  const lines: TranscriptLine[] = [];
  runToEnd(run, (ensemble) => {
    lines.push(...transcriber.next(ensemble));
  });

  expect([...lines, ...transcriber.finish()].slice(-5).map(({ text }) => text)).toEqual([
    'admin starts workload admin (set /k x) at 10/s, for 2s',
    'workload admin: 11 requests confirmed',
    expect.stringContaining('(set /k)'),
    'set /k mine → ok (version 12)',
    'workload admin: 9 requests confirmed',
  ]);
});

test('old samples are thinned out, but the slowest and the newest stay', () => {
  let samples = sampleListOf([]);
  const [first] = requestSamples(measure([STEADY]).simulation.monitor.measurements);
  assert(first !== undefined, 'a sample');
  let most = 0;
  for (let i = 0; i < 60_000; i++) {
    samples = addSample(samples, {
      ...first,
      call: i,
      dueAt: 1000 * i,
      endedAt: 1000 * i + (i === 77 ? 900 : 5),
      outcome: i === 99 ? 'unknown' : 'confirmed',
    });
    most = Math.max(most, samples.length);
  }

  const calls = listSamples(samples).map(({ call }) => call);
  expect(most).toBeLessThanOrEqual(20_000);
  expect([calls.includes(77), calls.includes(99), calls.at(-10_000)]).toEqual([true, true, 50_000]);
});

test('250 clients can write one znode, and every invariant is decided', { tags: ['release'] }, () => {
  const { result, values } = measure(
    ['workload: { clients: app, do: set /k x, outstanding: 4, for: 150ms }'],
    'clients: [admin, { name: app, count: 250 }]',
  );
  expect(values['app confirmed']).toBeGreaterThan(1500);
  expect(result.properties.filter(({ status }) => status === 'unknown' || status === 'violated')).toEqual([]);
});
