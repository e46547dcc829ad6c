// A test fails with its scenario's checks and its pending conditions, and is told of its faults that did nothing.

import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RunsJson } from '../../src/cli/run/run-json.ts';
import { forSeeds, loadScenario, runExperiment, simulate, Violation } from '../../src/index.ts';
import type { SeedsSetup, Simulation } from '../../src/library/simulate-types.d.ts';
import { forSeeds as forAppSeeds, takeOver } from '../../src/node/take-over.ts';
import { generateFailure } from '../explain/generated-failures.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';
import { repeats } from '../support/sample.ts';

const FAILING = `clients: [alice]
script:
  - { alice: create /x 1, at: 1.5s }
  - { alice: get /x, expect: 2 }
  - check: no leader
expect:
  - /x = 2 on all
  - may-miss: no leader
`;

let printed: string[] = [];
beforeEach(() => {
  printed = [];
  vi.spyOn(console, 'warn').mockImplementation((text: string) => void printed.push(text));
});
afterEach(() => void vi.restoreAllMocks());

// These depend on the moment at which the run ends.
const ENDINGS = ['', 'expect:\n  - all serving\n  - /d/e exists on all\n  - ann is connected\n', 'until: 3s\n'];

test('generated scenarios fail as they do in `zablab run`', async () => {
  const count = repeats(500, 8);
  let failures = 0;

  for (let seed = 1; seed <= count; seed++) {
    const text = generateFailure(seed);
    const file = savedAs('a.yaml', text + (/^expect:/m.test(text) ? '' : ENDINGS[seed % ENDINGS.length]));

    // A folder's JSON takes no replays.
    const { runs } = JSON.parse((await zablab(['run', dirname(file), '--json'])).out) as RunsJson;
    const json = runs[0]!;
    const failed = json.expectations.find(({ ok }) => !ok);

    const sim = simulate({ scenario: await loadScenario(file) });
    const error: unknown = await sim.advance(json.virtualMs + 2500).catch((thrown: unknown) => thrown);

    // The script goes on after the scenario's `until`.
    if (json.ok) expect(error instanceof Violation ? error.at : Infinity, text).toBeGreaterThan(json.virtualMs);
    else expect(error, text).toBeInstanceOf(Violation);

    if (failed === undefined || json.violation !== null) continue;
    failures += 1;
    expect(error, text).toMatchObject({ property: 'scenario' });
  }

  expect(failures).toBeGreaterThan(count / 4);
});

test('a failed line fails the test at once', async () => {
  const sim = simulate({ scenario: FAILING });
  await expect(sim.advance(60_000)).rejects.toThrow('"alice: get /x" failed: Expected "2", but got "1"');
  expect(sim.now).toBeLessThan(2000);
  expect(printed).toEqual([]);
});

test('`expect` is judged when the scenario ends, also in a fork and after addClient', async () => {
  const sim = simulate({
    scenario: 'clients: [alice]\nscript: [{ alice: create /x 1, at: 2s }]\nexpect: [/x = 2 on all]',
  });
  await sim.advance(3000);

  const fork = sim.fork();
  fork.addClient('bob');
  for (const each of [sim, fork]) await expect(each.advance(5000)).rejects.toThrow('"/x = 2 on all" failed');
});

test("forSeeds plays on to its scenario's checks", async () => {
  const script = [{ wait: '10s' }];
  await forSeeds(1, { script, expect: ['all serving'], faults: [] }, async () => {});
  await expect(forSeeds(1, { script, expect: ['no leader'] }, async () => {})).rejects.toThrow('"no leader" failed');
});

test("a scenario's own `eventually` is checked at its end", async () => {
  await expect(simulate({ eventually: 'no leader' }).advance(5000)).rejects.toThrow(`"no leader" didn't hold`);
});

test('a check after a drawn fault only warns, and each warning is printed once, however many seeds run', async () => {
  await forSeeds(3, { scenario: FAILING.replace('1.5s', '15s'), faults: ['slow'] }, (sim) => sim.advance(20_000));
  expect(printed).toHaveLength(3);

  for (const seed of [1, 2, 3]) simulate({ seed }).restart('leader');
  expect(printed).toHaveLength(4);

  await runExperiment({ seeds: '1..2', script: [{ start: 's1' }] });
  expect(printed).toHaveLength(5);
});

test("only a test's end fails for a fault of its own that never fired", async () => {
  const body = async (sim: Simulation): Promise<void> => {
    let isDone = false;
    sim.eventually('at last', () => isDone, 30_000);
    sim.fault({ drop: { type: 'TRUNC' } });
    await sim.advance(100);
    await sim.check();
    isDone = true;
  };

  const plain = simulate();
  await body(plain);
  // Otherwise it would fail this process.
  await expect(plain.until(() => false, 0)).rejects.toThrow('timed out');
  expect(printed).toEqual([]);

  await expect(forSeeds(2, { faults: [] }, body)).rejects.toThrow('never fired');
  await forSeeds(1, { faults: [] }, async (sim) => {
    sim.fault({ disk: { server: 's1', fail: 'truncate', optional: true } });
    await sim.advance(100);
  });
  expect(printed).toEqual([]);
});

test('forSeeds plays on until each `eventually` holds, or to its deadline', async () => {
  const within = (ms: number) =>
    forSeeds(1, { faults: [] }, async (sim) => {
      let isDone = false;
      void sim.sleep(5000).then(() => (isDone = true));
      sim.eventually('done', () => isDone, ms);
    });

  await within(6000);
  await expect(within(4000)).rejects.toThrow("done: didn't become true in time");
});

test.for([0, Number.NaN, [], '0', ''])('forSeeds refuses %j, which has no seeds', async (seeds) => {
  await expect(forSeeds(seeds, {}, async () => {})).rejects.toThrow('no seeds');
});

test('a range is refused as a seed, and a count may have a space after it', async () => {
  await expect(forSeeds('1..20', {}, async () => {})).rejects.toThrow('would be a single seed');
  expect(() => simulate({ seed: '5-9' })).toThrow('takes a single seed');

  const seeds = new Set<string>();
  await forSeeds('2 ', { faults: [] }, async (sim) => void seeds.add(sim.seed));
  expect([...seeds]).toEqual(['1', '2']);
});

test('a fault that did nothing says why and where, but heal and calm are quiet', () => {
  const sim = simulate({ clients: ['alice'] });
  sim.heal();
  sim.fault({ heal: 'all' });
  sim.fault({ calm: 'all' });
  sim.restart('leader');
  sim.fault({ wipe: 's1' });
  sim.kill('leader');
  sim.fault('isolate: leader');
  sim.fault('{ alice: get /, expect: ok }');

  expect(sim.warnings().map(({ text }) => text)).toEqual([
    `sim.restart('leader') changed nothing, because s3 is already running. To restart it, use sim.fault('restart: s3')`,
    expect.stringMatching(/^"wipe: s1" changed nothing, because s1 .*running/),
    expect.stringMatching(/^"isolate: leader" changed nothing, because .*no leader/),
    expect.stringContaining('ignores the "expect"'),
  ]);

  expect(printed).toEqual(Array(4).fill(expect.stringMatching(/seed 1, at .*warnings\.slow\.test\.ts.*:\d+$/)));
});

test('takeOver takes the same lines, and gives the same warnings', () => {
  const sim = takeOver({ ensemble: { servers: 5 } });
  try {
    expect(sim.fault({ wipe: 's5' }).applied).toBe(false);
  } finally {
    sim.release();
  }
  expect(printed).toHaveLength(1);
});

test('faults that forSeeds drew or preempted are quiet', async () => {
  let preempted = 0;
  await forSeeds(
    8,
    { script: [{ wait: '2s' }, { pause: 'leader', for: '1s' }], faults: ['crash', 'slow'] },
    async (sim) => {
      await sim.advance(4000);
      for (const kill of ['s1', 's2', 's3']) if (!sim.fault({ kill }).applied) preempted += 1;
      expect(sim.warnings()).toEqual([]);
    },
  );

  expect(preempted).toBeGreaterThan(0);
  expect(printed).toEqual([]);
});

test('crash-client warns if no client has a program', async () => {
  await forSeeds(2, { clients: ['alice'], faults: ['crash-client'] }, (sim) =>
    sim.run(() => sim.clients['alice']!.sleep(20_000)),
  );
  expect(printed).toEqual([expect.stringContaining('no client to crash')]);
});

test("a test that stops before its scenario's checks is told so once, and one that reaches them isn't", async () => {
  await setImmediate();
  const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);

  const finishing = simulate({ expect: ['all serving'] });
  for (const seed of [1, 2]) await simulate({ seed, expect: ['no leader'] }).advance(100);
  await finishing.fork().advance(5000);
  simulate({ script: [{ check: 'no leader' }] });
  await expect.poll(() => emitted.mock.calls.length).toBeGreaterThan(0);

  expect(emitted.mock.calls.map(([text]) => /hasn't checked (.*")/.exec(String(text))?.[1])).toEqual([
    `its scenario's "expect"`,
    '"check: no leader"',
  ]);

  expect(printed).toEqual([]);
});

test('a test that awaits a file between two steps gets no warning', async () => {
  const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);

  const sim = simulate({ script: [{ wait: '2s' }, { check: 'all serving' }] });
  await sim.advance(500);
  for (let i = 0; i < 5; i++) await readFile('package.json');
  await sim.advance(5000);
  await setImmediate();

  expect([emitted.mock.calls, printed]).toEqual([[], []]);
});

const writeOnce = (sim: Simulation): Promise<void> =>
  sim.run(async () => void (await sim.clients['alice']!.set('/', 'x')));

test('forSeeds warns once if no run met a fault, and its advice helps', async () => {
  const options: SeedsSetup = { clients: ['alice'], faults: ['partition'] };
  await forSeeds(3, options, writeOnce);
  expect(printed).toEqual([
    expect.stringMatching(
      /^Warning: forSeeds passed 3 seeds without meeting a random fault \(partition\).* 0\.00\d s .*\n.*warnings\.slow\.test\.ts/,
    ),
  ]);

  const advisedMs = Number(/sim.now reaches (\d+)/.exec(printed.pop()!)![1]);
  await forSeeds(3, options, (sim) => sim.advance(advisedMs));
  await forSeeds(3, { ...options, faults: [] }, writeOnce);
  expect(printed).toEqual([]);
});

test("a disk's fault counts only once an operation has met it", async () => {
  const options: SeedsSetup = { clients: ['alice'], faults: ['disk'] };
  const outcomes = new Set<string>();

  for (let seed = 1; seed <= 8; seed++) {
    for (const isWriting of [false, true]) {
      printed = [];
      let scenario = '';
      await forSeeds([seed], options, async (sim) => {
        if (isWriting) sim.fault({ workload: { clients: 'alice', do: 'set / x', rate: '20/s' } });
        await sim.advance(1500);
        scenario = sim.toScenario();
      });

      const kind = /full: true|slow: \d\d/.exec(scenario)?.[0].slice(0, 4);
      if (kind !== undefined) outcomes.add(`${kind}, ${isWriting ? 'writing' : 'idle'}: ${printed.length} warnings`);
    }
  }

  expect([...outcomes].toSorted()).toEqual([
    'full, idle: 1 warnings',
    'full, writing: 0 warnings',
    'slow, idle: 1 warnings',
    'slow, writing: 0 warnings',
  ]);
});

test.for<[string, () => Promise<void>, string]>([
  ['has the default faults', () => forSeeds(1, {}, async () => {}), 'passed 1 seed without meeting a random fault. '],
  ['has no client', () => forSeeds(1, { faults: ['expire'] }, (sim) => sim.advance(20_000)), "there's no client"],
  [
    'takes over Node',
    () => forAppSeeds(1, { faults: ['partition'] }, async () => {}),
    'without meeting a random fault',
  ],
  [
    'sends no request for a fault to hit',
    () => forSeeds(2, { clients: ['alice'], faults: ['lose-reply'] }, (sim) => sim.until(() => sim.now >= 30_000)),
    'gives these faults a target',
  ],
  [
    'ends the faults at once',
    () =>
      forSeeds(1, { faults: ['partition'] }, async (sim) => {
        sim.fault({ calm: 'all' });
        await sim.advance(5000);
      }),
    'more than 0.000 s',
  ],
])("a forSeeds test that %s doesn't pass in silence", async ([, run, text]) => {
  await run();
  expect(printed).toEqual([expect.stringContaining(text)]);
});

test.for(['', 'seeds: 1..3\nvary: { limit: [5min, 6min] }\n'])(
  'runExperiment prints what the command prints, with %j',
  async (head) => {
    const limit = head === '' ? '5min' : '$limit';
    const text = `${head}clients: [{ name: alice, timeout: ${limit} }]
script:
  - until: alice is connected
  - alice: create /lock
  - alice: get /nope
expect: [/lokc missing on all]
`;

    // An experiment's threads need the bundle.
    const out = execFileSync(process.execPath, ['src/cli/zablab.mjs', 'run', savedAs('a.yaml', text), '--jobs', '1'], {
      encoding: 'utf8',
    });
    await runExperiment(text);

    const sentencesIn = (output: string): string[] => output.match(/Warning: .*?(?= \((?:line |\S*:)\d)/g)!.toSorted();
    expect(sentencesIn(printed.join('\n'))).toEqual(sentencesIn(out));
    expect(printed.length).toBeGreaterThanOrEqual(3);
  },
);

test("simulate and forSeeds also print a changed timeout and a release's difference, but not what holds only at the end", async () => {
  const options: SeedsSetup<'alice'> = {
    clients: [{ name: 'alice', timeout: '5min' }],
    script: [{ alice: 'get /nope' }],
    faults: [],
  };

  await forSeeds(2, options, (sim) => sim.advance(5000));
  expect(printed).toEqual([expect.stringContaining('timeout')]);

  const sim = simulate({ clients: ['alice'], servers: 1 });
  await sim.run(() => sim.clients['alice']!.create('/a'));
  sim.fault({ 'set-counter': { path: '/a', version: -2 } });
  await sim.run(() => sim.clients['alice']!.set('/a', 'x'));
  expect(printed.slice(1)).toEqual([expect.stringContaining('releases differ')]);
});
