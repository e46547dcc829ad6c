// What an experiment says about real runs whose plain figures would mislead.

import { expect, test } from 'vitest';
import { runExperiment } from '../../src/library/run-experiment.ts';
import { readPackedLink } from '../../src/scenario/read-link.ts';

const WRITES = 'workload: { clients: app, do: set /k x, rate: 5/s }';

function ask(keys: readonly string[], lines: readonly string[], clients = '[admin, app]') {
  const script = ['until: all serving', 'admin: create /k', ...lines].map((line) => `  - ${line}`);
  return runExperiment(['name: Why?', `clients: ${clients}`, ...keys, 'script:', ...script].join('\n'));
}

test("an outage that didn't end is a lower bound everywhere, and its survivors' latency isn't ranked", async () => {
  const keys = [
    'vary: { down: [s1, "s1, s2"] }',
    'show: [app p50, app outage]',
    'expect: [app has p50 below 1s, app has outage below 1h]',
  ];

  const result = await ask(keys, [WRITES, 'wait: 3s', 'kill: $down', 'wait: 8s']);
  expect(result.answer).toMatch(
    /\. With down="s1, s2", requests from "app" stopped.*% failed: CONNECTIONLOSS.* p50" latency is [\d.]+ ms \(down=s1/,
  );

  const [, latency, outage] = result.table[2]!;
  expect(`${latency}, ${outage}`).toMatch(/ms \(\d+% failed\), at least (9\.9|10\.0) s$/);
  expect(result.csv()).toContain(`app outage ${outage}`);
  expect(result.svg('app outage')).toContain(`>${outage}<`);
  expect(result.runs.map(({ unmet }) => unmet.length)).toEqual([0, 2]);
  expect(result.runs.map(({ atLeast }) => atLeast['app outage'])).toEqual([
    undefined,
    result.runs[1]!.measurements['app outage'],
  ]);
});

test.for([
  ['set /none x', /\. No request succeeded for "app" in the one run \(NONODE\)\.$/, false],
  ['[set /k x, create /k]', /% of the requests from "app" were rejected \(NODEEXISTS\)\..* is [\d.]+ ms/, true],
] as const)("a rejection is named, and isn't an outage: %s", async ([commands, answer, ok]) => {
  const result = await ask(
    ['expect: [app has outage below 100ms]'],
    [WRITES.replace('set /k x', commands), 'wait: 2s'],
  );
  expect([result.answer, result.ok]).toEqual([expect.stringMatching(answer), ok]);
});

test.for([[[]], [['restart: leader', 'wait: 3s']]])(
  'lost writes come first, even if the epochs start over (%j)',
  async ([before]) => {
    const lines = [...before!, WRITES.replace(' }', ', for: 2s }'), 'wait: 4s', 'kill: all', 'wipe: all', 'start: all'];
    const { answer, table, runs } = await ask(['show: [app p50]'], lines);
    expect(runs[0]!.violated).toContain('I-LOSS');
    expect(answer).toMatch(/^10 confirmed writes were lost/);
    expect(table.map((row) => row.at(-1))).toEqual(['app lost', '10']);
  },
);

test('a first connection counts only if a fault delays it', async () => {
  const keys = ['vary: { fault: [say, pause] }', 'seeds: 1..3', 'expect: [app has outage below 50ms]'];
  const { runs } = await ask(
    keys,
    [WRITES, '$fault: all', 'wait: 2s', 'calm: all', 'wait: 2s'],
    '[admin, { name: app, count: 5 }]',
  );
  expect(runs.map(({ ok }) => ok)).toEqual([true, true, true, false, false, false]);
  expect(Math.max(...runs.slice(0, 3).map(({ measurements }) => measurements['app p99']!))).toBeLessThan(50);
});

test("a recipe's backlog is latency only if the first connection didn't cause it", { tags: ['release'] }, async () => {
  const lines = ['workload: { clients: app, do: [lock /k, unlock /k], rate: $rate, for: 1.5s }', 'wait: 2s'];
  const { runs } = await ask(
    ['vary: { rate: [10/s, 400/s] }', 'seeds: 1..3'],
    lines,
    '[admin, { name: app, count: 3 }]',
  );
  expect(runs.map(({ measurements }) => measurements['app p99']! > 300)).toEqual([
    false,
    false,
    false,
    true,
    true,
    true,
  ]);
});

test("a count that isn't final says so everywhere", async () => {
  const result = await ask(
    ['vary: { wait: [1s, 30s] }', 'expect: [elections below 9]'],
    ['cut: leader > followers', 'wait: $wait'],
  );
  expect(result.runs.map(({ notFinal }) => notFinal)).toEqual([['elections'], []]);
  expect(result.csv()).toMatch(/,not final\n.*,elections\n.*,\n$/);
});

test('an expiry counts once, whether or not the client hears of it', async () => {
  const lines = [WRITES, 'wait: 2s', 'cut-off: app', 'wait: 20s', '$then: app', 'wait: 15s'];
  const { runs } = await ask(['preset: 3.8.4', 'vary: { then: [say, let-back] }'], lines);
  expect(runs.map(({ measurements }) => measurements['app expired'])).toEqual([1, 1]);
});

test('each command of a list is measured, and has its own CSV columns', async () => {
  const lines = ['wait: 2s', 'workload: { clients: app, do: [lock /k, unlock /k], for: 300ms }'];
  const result = await ask(
    ['show: [app p50]', 'expect: [app.lock has p50 above 20ms, app.unlock has p50 below 10ms]'],
    lines,
    '[admin, { name: app, count: 10 }]',
  );

  expect(result.runs[0]!.unmet).toEqual([]);
  expect(result.table[0]).toEqual(['app p50', 'app.lock p50', 'app.unlock p50']);
  expect(result.csv()).toMatch(/,app\.lock p50.*,passed,problems,trace hash,/);
});

test('a failing recipe keeps to its rate', async () => {
  const { runs } = await ask([], ['workload: { clients: admin, do: lock /none, rate: 2/s, for: 10s }', 'wait: 10s']);
  expect(runs[0]!.requests['admin']!.errors).toEqual({ NONODE: 20 });
});

test('show takes mntr values', async () => {
  const { table } = await ask(['show: [leader synced_followers, s1 znode_count]'], ['kill: s1']);
  expect(table[1]).toEqual(['1 (at the end)', 'not reported (at the end)']);
  await expect(ask(['show: [s9 znode_count]'], [])).rejects.toThrow('needs one of the servers');
});

test('a standalone server can lose writes too', async () => {
  const keys = ['vary: { force: [true, false] }', 'ensemble: { servers: 1, forceSync: $force }'];
  const { answer } = await ask(keys, [
    WRITES.replace(' }', ', for: 2s }'),
    'wait: 4s',
    'power-loss: all',
    'start: all',
  ]);
  expect(answer).toBe('10 confirmed writes were lost with force=false.');
});

test('a link from 0.4.0 opens the text that a built-in experiment had then', () => {
  const names = ['&v=1-0.4.0', '&v=1-0.5.0', ''].map(
    (version) => readPackedLink(`#s=experiments/failover${version}`)?.scenario,
  );
  expect(names).toMatchObject(
    ['earlier/failover-experiment', 'experiments/failover', 'experiments/failover'].map((name) => ({ name })),
  );
});

test("the answer says when a time isn't what the script meant to measure", async () => {
  const { answer } = await ask([], ['wipe: s1', '{ until: s1 serving, measure: recovery }']);
  expect(answer).toMatch(/^In the one run, "wipe: s1" failed \(.* already held when the line began/);
});

test('every output has the warnings of the runs, and those about the variables', async () => {
  const result = await ask(
    ['vary: { size: [1,000] }'],
    ['say: $size', 'wait: 2s'],
    '[admin, { name: app, timeout: 5min }]',
  );
  expect(result.warnings.map(({ kind }) => kind)).toEqual(['misread', 'timeout-changed']);
  for (const text of [result.csv(), result.svg()]) expect(text).toContain('maxSessionTimeout');
});

test('a loss that no leader has seen yet meets no limit', async () => {
  const keys = ['vary: { sync: [true, false] }', 'ensemble: { forceSync: $sync }', 'expect: [app has lost below 1]'];
  const lines = [WRITES, 'wait: 2s', 'power-loss: all'];
  const { answer, runs } = await ask(keys, lines);
  expect(answer).toMatch(/^Confirmed writes may have been lost with sync=false/);
  expect(runs.map(({ ok, warnings }) => [ok, warnings.length])).toEqual([
    [true, 0],
    [false, 1],
  ]);

  expect((await ask(keys, [...lines, 'recover: all'])).answer).toMatch(
    /^\d+ confirmed writes were lost with sync=false/,
  );

  expect((await ask(keys, [...lines, 'wipe: all'])).answer).toMatch(/may have been lost in every run/);
});

test.for([
  ['elections', 'cut: leader > followers'],
  ['app expired', 'kill: app'],
  ['app expired', 'pause: app'],
])('a limit on %s gets a warning while a timeout is running (%s)', async ([name, fault]) => {
  const { runs } = await ask(
    ['vary: { w: [1s, 30s] }', `expect: [${name} below 1]`],
    [WRITES, 'wait: 2s', fault!, 'wait: $w'],
  );
  expect(runs.map(({ ok, warnings }) => [ok, warnings.map(({ kind }) => kind)])).toEqual([
    [true, ['unfinished']],
    [false, []],
  ]);
});

test("requests that still succeed haven't stopped", async () => {
  const { answer, table } = await ask(
    ['show: [app errors]'],
    [WRITES.replace('set /k x', 'get /k'), 'wait: 2s', 'cut: s3 > s1, s3 > s2'],
  );
  expect([answer, table[1]]).toEqual([
    expect.stringContaining('ended before the fault showed'),
    ['0 so far', 'in 0 of 1'],
  ]);
});

test('a client that a connection limit locks out has an outage', async () => {
  const clients = '[admin, { name: app, count: 4, address: 10.0.0.9 }]';
  const { answer } = await ask(['ensemble: { maxClientCnxns: 1 }'], [WRITES, 'wait: 10s'], clients);
  expect(answer).toMatch(/never connected because of maxClientCnxns.*at least 1\d\.\d s/);
});

test.for([
  [[WRITES, WRITES.replace('app', 'admin'), WRITES], /^[^\n]*replaced at once[^\n]*$/],
  [[WRITES, WRITES.replace(' }', ', as: other }'), 'wait: 1s', WRITES], /^$/],
  [['{ until: /typo missing on all, measure: gone }'], /already held/],
] as const)('a line that measures nothing gets a warning: %j', async ([lines, expected]) => {
  expect((await ask([], [...lines, 'wait: 1ms'])).warnings.map(({ text }) => text).join('\n')).toMatch(expected);
});

test('a snapshot that only an empty history causes gets a warning', async () => {
  const [hardware, restart] = ['hardware: { data: 100MB }', ['wait: 1s', 'stop: s1', 'start: s1', 'until: s1 serving']];
  const { warnings } = await runExperiment(`name: t\n${hardware}\nscript: [until: all serving, ${restart.join(', ')}]`);
  expect([warnings, (await ask([hardware], restart)).warnings]).toMatchObject([[{ kind: 'no-history' }], []]);
});

test("a median comes with the range of the runs' failures", async () => {
  const { table } = await ask(['seeds: 1..6', 'show: [app p50]'], [WRITES, 'wait: 2s', 'pause: s1', 'wait: 30s']);
  expect(table[1]![0]).toMatch(/; 0% to \d+% failed/);
});

test('three seeds tell settings apart that differ manyfold', async () => {
  const { answer } = await ask(
    ['seeds: 1..3', 'vary: { loss: [0%, 30%] }', 'show: [app p99]'],
    ['network: { loss: $loss }', WRITES, 'wait: 10s'],
  );
  expect(answer).toMatch(/ranges from(?!.*too few)/);
});

test('showing a client without a workload says what it lacks', async () => {
  await expect(ask(['show: [admin outage]'], [WRITES])).rejects.toThrow('Only a workload has "outage"');
});
