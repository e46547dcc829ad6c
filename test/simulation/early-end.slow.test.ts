import { dirname } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { runExperiment, simulate } from '../../src/index.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { earlyEndWarnings } from '../../src/simulation/warnings/early-end.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { currentWarnings } from '../../web/worker/warnings.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';

const CLIENTS = 'clients: [{ name: ann, servers: s1 }, { name: bob, servers: s2 }]';
const START = ['until: all serving', 'ann: create -e /e', 'bob: create /p 1', '{ pick: leader, as: old }'];
const textOf = (head: string, lines: readonly string[]): string =>
  `${head.includes('clients:') ? '' : CLIENTS}\n${head}\nscript:\n${[...START, ...lines].map((line) => `- ${line}\n`).join('')}`;

function look(head: string, lines: readonly string[], seed = '1') {
  const run = openRun(parseScenario(textOf(head, lines), 'test.yaml'), { seed });
  const result = runToEnd(run);
  return { ok: result.ok, texts: earlyEndWarnings(run, result).map(({ text }) => text) };
}

const passes = (head: string, lines: readonly string[], seed = '1'): boolean =>
  runToEnd(openRun(parseScenario(textOf(head, lines), 'test.yaml'), { seed })).ok;
const waitIn = (text = ''): string => /"(wait: \w+)"/.exec(text)?.[1] ?? 'say: no advice';

const EPHEMERAL = 'expect: [/e exists on s2]';
const EXPIRY = "after ann's session expires";

test.for<[string, string[], string, string]>([
  [EPHEMERAL, ['kill: ann'], EXPIRY, '15s'],
  [EPHEMERAL, ['kill: ann', 'wait: 5s'], EXPIRY, '15s'],
  [EPHEMERAL, ['open: ann'], EXPIRY, '15s'],
  [EPHEMERAL, ['stall: { server: ann, thread: SendThread }'], EXPIRY, '15s'],
  [EPHEMERAL, ['kill: ann', 'wait: 5s', 'power-loss: leader'], EXPIRY, '30s'],
  [EPHEMERAL, ['kill: ann', '{ kill: all except ann, for: 70s }'], EXPIRY, '90s'],
  [EPHEMERAL, ['workload: { clients: bob, do: set /p $n, rate: 10/s }', 'kill: ann'], EXPIRY, '15s'],
  [`${EPHEMERAL}\nensemble: { servers: 3, tickTime: 5s }`, ['pause: ann'], EXPIRY, '35s'],
  [`${EPHEMERAL}\nclients: [{ name: ann, timeout: 30s }, bob]`, ['cut-off: ann'], EXPIRY, '35s'],
  [
    `${EPHEMERAL}\nensemble: { maxSessionTimeout: 90s }\nclients: [{ name: ann, timeout: 90s }, bob]`,
    ['kill: ann'],
    EXPIRY,
    '95s',
  ],
  [
    'expect: [old is LEADING]\nensemble: { tickTime: 6s, syncLimit: 15 }',
    ['isolate: old'],
    'after the leader steps down',
    '105s',
  ],
  [
    'expect: [/t exists on all]\nensemble: { extendedTypesEnabled: true }',
    ['bob: create -t 100000 /t'],
    'after an empty container',
    '2min',
  ],
  ['expect: [/p = 1 on leader]', ['pause: followers'], 'after the leader steps down.', '15s'],
  [
    'expect: [/p = 1 on all]\nclients: [ann, { name: bob, servers: s3 }]',
    ['until: /p = 1 on all', 'partition: [[s3, bob]]', '{ bob: set /p 2, async: true }'],
    'after the leader steps down and replays an uncommitted write',
    '15s',
  ],
  ['expect: [ann holds /p]', ['ann: lock /p', '{ bob: lock /p, async: true }', 'pause: ann'], EXPIRY, '15s'],
  ['expect: [bob received no events]', ['bob: get -w /e', 'kill: ann'], EXPIRY, '15s'],
  [
    'expect: [{ trace: { note: session-expired }, times: 0 }]',
    ['kill: ann'],
    "after the leader proposes to expire ann's session",
    '15s',
  ],
  ['eventually: [no sessions expired]', ['kill: ann'], EXPIRY, '15s'],
  ['always: [/e exists on s2]', ['kill: ann'], EXPIRY, '15s'],
  ['expect: [leader serving]', ['power-loss: followers'], 'after the leader steps down', '15s'],
  ['expect: [s1 is FOLLOWING]', ['isolate: s1'], 'after a follower loses its leader', '15s'],
  ['expect: [ann is connected]', ['cut-off: ann'], "after ann's connection times out", '15s'],
  [
    'expect: [leader has synced_followers above 1]\nclients: [{ name: ann, servers: s2 }, { name: bob, servers: s2 }]',
    ['pause: s1'],
    'later',
    '15s',
  ],
  [
    'expect: [/c exists on all]',
    ['bob: create -c /c', 'ann: create -e /c/x', 'kill: ann'],
    'after an empty container',
    '1min',
  ],
])('warns that a pass depends on the end, with a wait that shows it: %s %s', ([head, lines, event, wait]) => {
  const { ok, texts } = look(head, lines);

  expect(ok).toBe(true);
  expect(texts).toEqual([expect.stringContaining(`it stops holding ${event}`)]);
  expect(waitIn(texts[0])).toBe(`wait: ${wait}`);
  expect(passes(head, [...lines, waitIn(texts[0])])).toBe(false);
});

test.for<[string, string, string[]]>([
  ['a check', '', ['kill: ann', 'check: /e exists on all']],
  ["the run's own end", `${EPHEMERAL}\nuntil: 3s`, ['kill: ann']],
  ['a deadline', 'expect: [{ state: /e exists on all, before: 2s }]', ['kill: ann']],
  ['an expectation that may miss', 'expect: [{ may-miss: /e exists on all }]', ['kill: ann']],
  ['a condition that holds again', 'expect: [s1 serving]', ['pause: leader']],
  ['a measurement', 'expect: [s2 has packets_received below 5]', ['kill: ann']],
  [
    'a workload that continues',
    'expect: [/p has version below 9]',
    ['workload: { clients: bob, do: set /p $n, rate: 1/s }', 'kill: ann'],
  ],
  ['a workload that repairs it', EPHEMERAL, ['workload: { clients: bob, do: create /e, rate: 1/s }', 'kill: ann']],
  ['chaos that continues', EPHEMERAL, ['kill: ann', 'chaos: { every: 9s, faults: [disk] }']],
])('says nothing about %s', ([, head, lines]) => {
  expect(look(head, lines)).toEqual({ ok: true, texts: [] });
});

test('says so if the look stops before the timeouts', () => {
  const head = `${EPHEMERAL}\nensemble: { tickTime: 20ms, maxSessionTimeout: 1h }\nclients: [{ name: ann, timeout: 1h }, bob]`;
  expect(look(head, ['kill: ann']).texts).toEqual([expect.stringContaining("couldn't look far enough ahead")]);
});

test('says nothing about a run that fails', () => {
  expect(look('expect: [/e exists on all, /p missing on all]', ['kill: ann'])).toEqual({ ok: false, texts: [] });
});

test('a program counts when it reacts to a timeout, but not when it only continues', async () => {
  const program = `
    export async function standby(zk) {
      for (let turn = 1; ; turn++) {
        await zk.sleep(1000);
        zk.report({ turn, role: (await zk.exists('/e')) ? 'standby' : 'active' });
      }
    }`;
  const head = `clients: [ann, bob, { name: eve, run: standby }]
expect: [eve reports role standby, eve reports turn below 6]
program:
  app.mjs: |${program}`;
  await loadPrograms(textOf(head, []));

  expect(look(head, ['kill: ann']).texts).toEqual([expect.stringMatching(`^"eve reports role standby" .* ${EXPIRY}`)]);
});

describe('the warning appears', () => {
  const text = textOf(EPHEMERAL, ['kill: ann']);
  const WARNING = 'held only because the run ended early';
  const printedBy = async (...args: string[]): Promise<string> => {
    const { code, out } = await zablab(['run', ...args]);
    expect(code).toBe(0);
    return out;
  };

  test('for a file and a folder', async () => {
    const file = savedAs('early.yaml', text);

    expect(await printedBy(file)).toContain(WARNING);
    expect(await printedBy(dirname(file))).toContain(WARNING);
  });

  test('in the library, unless the test acts or compares settings', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const warned = [expect.objectContaining({ kind: 'too-early', line: 2 })];

    const untouched = simulate({ scenario: text });
    await untouched.advance(20_000);
    expect(untouched.warnings()).toMatchObject(warned);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(WARNING));

    const touched = simulate({ scenario: text });
    await touched.advance(2000);
    touched.kill('bob');
    await touched.advance(20_000);
    expect(touched.warnings()).toEqual([]);

    expect((await runExperiment(text, { seeds: '1..2' })).warnings).toEqual(warned);
    const varied = `vary: { who: [ann, bob] }\n${textOf(EPHEMERAL, ['kill: $who'])}`;
    expect((await runExperiment(varied)).warnings).toEqual([]);
  });

  test("in the workbench and its editor's margin, unless the run has clicks", () => {
    const warningsOf = (own: string) => currentWarnings(openSession({ text: own, file: 'test.yaml', event: 0 }));
    const margin = startLineTrial(openRun(parseScenario(text, 'test.yaml')))(Infinity).results;

    expect(warningsOf(text)).toMatchObject([{ text: expect.stringContaining(WARNING) }]);
    expect(margin.find(({ line }) => line === 2)?.warning).toContain(WARNING);
    expect(warningsOf(`${text}clicks: [{ kill: bob, at: 1s }]`)).toEqual([]);
  });
});

describe('a warning appears if and only if a minute of waiting fails the run', () => {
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
    'hold: { type: PING, to: s1 }',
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
    return CONDITIONS.filter((condition) => {
      const head = `expect: [${condition}]`;
      const { ok, texts } = look(head, lines, seed);
      if (!ok) return false;

      const isWarned = texts.length > 0;
      return (
        isWarned === passes(head, [...lines, 'wait: 1min'], seed) ||
        (isWarned && passes(head, [...lines, waitIn(texts[0])], seed))
      );
    }).map((condition) => `seed ${seed}: ${lines.join(', ')}: ${condition}`);
  };

  test('for a few pairs of faults', () => expect([0, 4, 12, 16].flatMap(disagreements)).toEqual([]));
  test('for many', { tags: ['full'] }, () =>
    expect(Array.from({ length: 95 }, (_, i) => disagreements(i)).flat()).toEqual([]),
  );
});
