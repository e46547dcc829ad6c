// A run says what didn't happen as written, in the same words everywhere.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { buildRunJson } from '../../src/cli/run/run-json.ts';
import { runExperiment, simulate } from '../../src/index.ts';
import { loadPrograms } from '../../src/library/sandbox/load-programs.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { openSimulation } from '../../src/simulation/simulation.ts';
import { exportWarning, formatWarning, type WarningKind } from '../../src/simulation/warnings/warning.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { currentWarnings } from '../../web/worker/warnings.ts';
import { runProgram } from '../programs/run-program.ts';
import { zablab } from '../support/command-line.ts';
import { savedAs } from '../support/folder.ts';

const open = (text: string) => openRun(parseScenario(text, 't.yaml'));
const warningsOf = (text: string) => runToEnd(open(text)).warnings;
const scenarioWith = (lines: readonly string[], seed = 1): string =>
  `name: t\nseed: ${seed}\nclients: [a, { name: app, count: 2 }]\nscript: [wait: 3s, a: create /k,\n  ${lines.join(',\n  ')}]\n`;
const FIRST_LINE = 5;

/** Each slip, and the lines that were meant. */
const SLIPS: readonly (readonly [WarningKind, slip: string, meant: string])[] = [
  ['unchecked-failure', 'app: get /x', '{ app: set /x 1, expect: NONODE }, a: stat -w /x'],
  ['unchecked-failure', '{ a: "multi { create /k }", async: true }', 'a: "multi { set /k 1 }"'],
  ['unchecked-failure', 'a: ls -R /x', 'a: ls -R /k'],
  ['no-effect', 'resume: s1', 'pause: s1, wait: 1ms, resume: all'],
  ['no-effect', 'isolate: s1, heal', 'isolate: s1, wait: 1ms, heal'],
  [
    'no-samples',
    'workload: { clients: app1, do: get /x, rate: 2/s }',
    'workload: { clients: app1, do: ls /, rate: 2/s }',
  ],
  [
    'no-samples',
    'workload: { clients: a, do: ls /, rate: 2/s, warmup: 1h }',
    'workload: { clients: a, do: ls /, rate: 2/s, warmup: 1s }',
  ],
  [
    'misread',
    'workload: { clients: app2, do: create /$client_$n, rate: 1/s }',
    'workload: { clients: app2, do: create /$client-$n, rate: 1/s }',
  ],
  ['misread', '{ repeat: "1,000", do: { say: x } }', '{ repeat: "100,200", do: { say: x } }'],
];

test('exactly the lines with a slip get a warning, in every interface', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());

  const choices = fc.tuple(fc.shuffledSubarray([...SLIPS], { minLength: 5 }), fc.nat(2 ** SLIPS.length), fc.nat(1000));
  for (const [slips, mask, seed] of await fc.sample(choices, { numRuns: 8 })) {
    const isSlip = (i: number): boolean => ((mask >> i) & 1) === 1;
    const text = scenarioWith(
      slips.map(([, slip, meant], i) => `${isSlip(i) ? slip : meant}, wait: 10ms`),
      seed,
    );

    const run = open(text);
    const result = runToEnd(run);
    const { warnings, ok } = buildRunJson(run, 't', {
      result,
      simulation: openSimulation(run),
      isComplete: true,
      wallMs: 0,
    });

    expect(ok, text).toBe(true);
    expect(
      warnings.map(({ kind, line }) => [kind, line]),
      text,
    ).toEqual(slips.flatMap(([kind], i) => (isSlip(i) ? [[kind, FIRST_LINE + i]] : [])));

    expect(currentWarnings(openSession({ text, file: 't.yaml', event: 0 })).map(exportWarning)).toEqual(warnings);
    expect(startLineTrial(open(text))(Infinity).results.flatMap(({ warning }) => warning ?? [])).toEqual(
      warnings.map((each) => each.text),
    );

    const sim = simulate({ scenario: text });
    await sim.advance(result.virtualUs / 1000);
    expect(sim.warnings()).toEqual(warnings);
  }
});

const PROGRAM = `
program: { app.js: "export async function main(zk) { zk.report({ role: 'active' }); await zk.call('nobody').catch(() => {}); }" }
options: { fencing: true }
always: [at most 1 of a report rol active]
script: [cut-off: b, wait: 3s]
clients:
  - { name: a, run: main }
  - { name: b, run: main }`;

test('each warning says what happened and where', async () => {
  const texts = [
    ...SLIPS.map(([, slip]) => scenarioWith([`${slip}, wait: 1ms`])),
    ...[
      'vary: { rate: [5, 1,000] }\nscript: [say: $rate]',
      'clients: [a]\nscript: [a: create /a]',
      'clients: [{ name: a, count: 2, timeout: 5min }, { name: b, timeout: 1s }]\nscript: [wait: 3s]',
      'script: [add: s4, { repeat: all, do: { say: $it } }]',
      'script: [hold: { type: TRUNC }]\nexpect: [violates: I-LOSS]',
      PROGRAM,
    ].map((text) => `name: t\n${text}`),
  ];

  await loadPrograms(texts.at(-1)!);
  const answers = texts.map((text) => warningsOf(text).map(formatWarning).join('\n'));
  expect(answers).not.toContain('');
  await expect(`${answers.join('\n')}\n`).toMatchFileSnapshot('../golden/warnings.txt');
});

test("the library reports a test's own fault until it fires", async () => {
  const sim = simulate({ clients: ['a'] });
  sim.fault('delay: { type: PROPOSAL, from: all, by: 1ms }');
  expect(sim.warnings()).toMatchObject([{ kind: 'never-fired', line: 0 }]);
  await sim.run(() => sim.clients['a']!.create('/k'));
  expect(sim.warnings()).toEqual([]);
});

const READS = 'workload: { clients: a, do: ls /, rate: 2/s';

test.for([
  [`${READS} }`, 'only 2s,'],
  [`${READS}, for: 2s }`, null],
  ['a: create -t 5000 /t x', 'extendedTypesEnabled'],
] as const)('a warning names what the script lacks: %s', ([lines, expected]) => {
  expect(warningsOf(scenarioWith([lines])).map(({ text }) => text)).toEqual(
    expected === null ? [] : [expect.stringContaining(expected)],
  );
});

test.for([
  ['a: create /k'],
  ['until: all serving', 'restart: s1', 'restart: s2'],
  ['wait: 3s', 'move: { client: a, to: s2 }', 'kill: s2'],
])('the lines that a warning advises make it go away (%#)', (lines) => {
  const run = (script: readonly string[]) =>
    warningsOf(`clients: [a]\nscript:\n${script.map((line) => `  - ${line}\n`).join('')}`);

  const advised = run(lines).flatMap(({ advisedLines = [] }) => advisedLines);
  const at = (position: string, index?: number): string[] =>
    advised
      .filter((each) => each.position === position && (each.position === 'end' || each.path[1] === index))
      .map(({ text }) => text);

  expect(advised).not.toEqual([]);
  expect(run([...lines.flatMap((line, i) => [...at('before', i), line, ...at('after', i)]), ...at('end')])).toEqual([]);
});

test.for([
  ['isolate: s1', '/k = 1 on followers', true],
  ['isolate: s1', '/k exists on followers', false],
  ['isolate: s1', '/k = 1 on followers except s1', false],
  ['kill: s1', '/k = 1 on followers', false],
] as const)('"followers" says if it skips a running voter that would fail: %s, %s', ([fault, condition, isWarned]) => {
  const script = `[until: all serving, a: create /k 0, wait: 1s, ${fault}, wait: 15s, a: set /k 1, wait: 1s, check: ${condition}]`;
  const warnings = warningsOf(`clients: [{ name: a, servers: s3 }]\nscript: ${script}`);
  expect(warnings).toMatchObject(isWarned ? [{ kind: 'left-out', text: expect.stringContaining('left out s1') }] : []);
});

test("a server's own exit is a warning in every form of a run", async () => {
  const file = savedAs(
    'exit.yaml',
    'script: [until: all serving, kill: s1, disk: { server: s1, full: true }, start: s1, wait: 10s]',
  );

  const junit = join(dirname(file), 'junit.xml');
  const forms = [[file], [file, '--json'], [dirname(file), '--junit', junit]];

  for (const args of forms) {
    expect(await zablab(['run', ...args])).toMatchObject({ code: 0, out: expect.stringContaining('s1 is still down') });
  }

  expect((await runExperiment(readFileSync(file, 'utf8'), { seeds: '1..2' })).warnings).toMatchObject([
    { kind: 'exit' },
  ]);

  expect(readFileSync(junit, 'utf8')).toMatch(/<system-out>.*exit.yaml: Warning: s1 is still down/);
  expect(readFileSync(junit, 'utf8')).toMatch(/<testcase .*exit.yaml.*>\n +<system-out>.*s1 is still down/);
});

test("the faults of chaos aren't the script's", () => {
  expect(warningsOf(scenarioWith(['chaos: { every: 1s, faults: [lose-reply, pause] }, wait: 10s, calm']))).toEqual([]);
});

test.for<[string, string, object[], number]>([
  ['a pause', '500', [{ pause: 'app' }, { wait: '3s' }, { resume: 'app' }], 1],
  ['a crash for good', '500', [{ kill: 'app' }], 1],
  ['a stall without a fault', 'n === 9 ? 6000 : 500', [], 1],
  ['a slow rhythm', '6000', [{ kill: 's1' }], 0],
])('a period without requests gets a warning if it is unusual: %s', ([, sleep, faults, count]) => {
  const source = `export async function app(zk) { for (let n = 0; ; n++) { await zk.measure('jobs', () => n); await zk.sleep(${sleep}); } }`;
  const { warnings } = runProgram(source, { script: [{ wait: '8s' }, ...faults, { wait: '5s' }] }).result;
  expect(warnings.filter(({ text }) => text.startsWith('"jobs outage" leaves out'))).toHaveLength(count);
});

test.for([
  ['jobs outage', 1],
  ['jobs p50', 0],
] as const)('a period without requests matters only if the outage is shown: %s', ([show, count]) => {
  const source =
    "export async function app(zk) { for (;;) { await zk.measure('jobs', () => 1); await zk.sleep(500); } }";
  const { warnings } = runProgram(source, { show, script: [{ wait: '8s' }, { kill: 'app' }, { wait: '5s' }] }).result;
  expect(warnings).toHaveLength(count);
});

const LONG_NAME = 'x'.repeat(20_000);

test.for([
  ['localSessionsEnabled is set', 'localSessionsEnabled: true', 'a: create -e /e'],
  ['localSessionsEnabled is set', 'localSessionsEnabled: true', 'a: lock /k'],
  ['a reconfig needs reconfigEnabled', '', 'a: reconfig -remove 1'],
  ['a request was longer than jute.maxbuffer', 'jute.maxbuffer: 2000', `a: set /k ${LONG_NAME}`],
  [
    "a reply was longer than the client's own jute.maxbuffer",
    '',
    `{ repeat: 53, do: [a: create -s /k/${LONG_NAME}] }, a: ls /k`,
  ],
] as const)('a warning says that %s, but only for the request that failed for it (%#)', ([cause, settings, lines]) => {
  const text = scenarioWith([lines, 'wait: 3s, lose-reply: { path: /k }, a: get /k']);
  const [first, later] = warningsOf(`${text}ensemble: { ${settings} }`);
  expect(first?.text).toContain(`, because ${cause}`);
  expect(first?.text.length).toBeLessThan(300);
  expect(later?.text).toContain('failed with CONNECTIONLOSS. If');
});

test("a warning names each setting that fails a workload's requests, once", () => {
  const text = scenarioWith([
    `workload: { clients: app, do: [create -e /e, set /k ${LONG_NAME}], rate: 1/s }, wait: 9s`,
  ]);
  const warnings = warningsOf(`${text}ensemble: { localSessionsEnabled: true, jute.maxbuffer: 2000 }`);
  expect(warnings.filter(({ kind }) => kind === 'unchecked-failure')).toMatchObject([
    { text: expect.stringContaining('localSessionsEnabled') },
    { text: expect.stringContaining('jute.maxbuffer') },
  ]);
});
