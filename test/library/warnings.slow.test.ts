// What a passing test is told: its scenario's failed lines, its pending conditions, and its faults that did nothing.

import { dirname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RunsJson } from '../../src/cli/run/run-json.ts';
import { forSeeds, loadScenario, runExperiment, simulate, Violation } from '../../src/index.ts';
import type { Simulation } from '../../src/library/simulate-types.d.ts';
import { takeOver } from '../../src/node/take-over.ts';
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

const failedLines = (sim: Simulation): number[] => sim.warnings().flatMap(({ kind, line }) => (kind === 'failed' ? line : []));
const distinct = (lines: readonly number[]): number[] => [...new Set(lines)].sort((a, b) => a - b);

// These depend on the moment at which the run ends.
const ENDINGS = ['', 'expect:\n  - all serving\n  - /d/e exists on all\n  - ann is connected\n', 'until: 3s\n'];

test('generated scenarios fail the same lines as in `zablab run`', { timeout: 600_000 }, async () => {
  const count = repeats(500, 8);
  const [command, library, shown]: number[][][] = [[], [], []];

  for (let seed = 1; command!.length < count; seed++) {
    const text = generateFailure(seed);
    const file = savedAs('a.yaml', text + (/^expect:/m.test(text) ? '' : ENDINGS[seed % ENDINGS.length]));
    // A folder's JSON takes no replays.
    const { runs } = JSON.parse((await zablab(['run', dirname(file), '--json'])).out) as RunsJson;
    const json = runs[0]!;
    // A violation fails the test itself, which then doesn't reach the later lines.
    if (json.violation !== null) continue;
    command!.push(distinct(json.expectations.flatMap(({ ok, line }) => (ok ? [] : line))));

    printed = [];
    const sim = simulate({ scenario: await loadScenario(file) });
    try {
      while (sim.now < json.virtualMs + 2500) await sim.advance(seed % 2 === 0 ? 333 : 7000);
    } catch (error) {
      // The script goes on after the scenario's `until`.
      if (!(error instanceof Violation) || error.at <= json.virtualMs) throw error;
    }
    library!.push(distinct(failedLines(sim)));
    shown!.push(distinct(printed.flatMap((each) => /" failed.*a\.yaml:(\d+)/.exec(each)?.[1] ?? []).map(Number)));
  }

  expect(library).toEqual(command);
  expect(shown).toEqual(command);
  expect(command!.filter((lines) => lines.length > 0).length).toBeGreaterThan(count / 3);
});

test('`expect` is judged when the scenario ends, also in a fork and after addClient', async () => {
  const sim = simulate({ scenario: FAILING });
  await sim.advance(3000);
  expect(failedLines(sim)).toEqual([4, 5]);

  const fork = sim.fork();
  fork.addClient('bob');
  for (const each of [sim, fork]) {
    await each.advance(5000);
    await each.run(() => each.clients['alice']!.set('/x', '2'));
    expect(failedLines(each)).toEqual([4, 5, 7]);
  }
  expect(printed).toHaveLength(3);
});

test("a scenario's own `eventually` is checked at its end", async () => {
  await simulate({ eventually: 'no leader' }).advance(5000);
  expect(printed).toEqual([expect.stringContaining(`"no leader" didn't hold`)]);
});

test('each warning is printed once, however many seeds run', async () => {
  await forSeeds(3, { scenario: FAILING, faults: ['slow'] }, (sim) => sim.advance(20_000));
  expect(printed).toHaveLength(3);

  for (const seed of [1, 2, 3]) simulate({ seed }).restart('leader');
  expect(printed).toHaveLength(4);

  await runExperiment({ seeds: '1..2', script: [{ start: 's1' }] });
  expect(printed).toHaveLength(5);
});

test('only the end of a forSeeds test reports a pending `eventually`, or a fault that never fired', async () => {
  const body = async (sim: Simulation): Promise<void> => {
    let isDone = false;
    sim.eventually('never', () => false, 30_000);
    sim.eventually('at last', () => isDone, 30_000);
    sim.fault({ drop: { type: 'TRUNC' } });
    await sim.advance(100);
    await sim.check();
    isDone = true;
  };

  await body(simulate());
  expect(printed).toEqual([]);

  await forSeeds(2, { faults: [] }, body);
  expect(printed).toEqual([expect.stringContaining('eventually "never"'), expect.stringContaining('never fired')]);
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
    expect.stringMatching(/^sim.restart\('leader'\) changed nothing, because s3 is already running/),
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
  await forSeeds(8, { script: [{ wait: '2s' }, { pause: 'leader', for: '1s' }], faults: ['crash', 'slow'] }, async (sim) => {
    await sim.advance(4000);
    for (const kill of ['s1', 's2', 's3']) if (!sim.fault({ kill }).applied) preempted += 1;
    expect(sim.warnings()).toEqual([]);
  });

  expect(preempted).toBeGreaterThan(0);
  expect(printed).toEqual([]);
});

test('crash-client warns if no client has a program', async () => {
  await forSeeds(2, { clients: ['alice'], faults: ['crash-client'] }, (sim) => sim.run(() => sim.clients['alice']!.sleep(20_000)));
  expect(printed).toEqual([expect.stringContaining('no client to crash')]);
});

test("a test that stops before its scenario's checks is told so once, and one that reaches them isn't", async () => {
  await setImmediate();
  const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);

  const finishing = simulate({ expect: ['no leader'] });
  for (const seed of [1, 2]) await simulate({ seed, expect: ['no leader'] }).advance(100);
  await finishing.fork().advance(5000);
  simulate({ script: [{ check: 'no leader' }] });
  await setImmediate();

  expect(emitted.mock.calls.map(([text]) => /before checking (.*")/.exec(String(text))?.[1])).toEqual([
    `its scenario's "expect"`,
    '"check: no leader"',
  ]);
  expect(printed).toEqual([expect.stringContaining('(expect[0])')]);
});
