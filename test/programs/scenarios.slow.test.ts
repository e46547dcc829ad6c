import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { programStateAt } from '../../src/ensemble/with-program.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { programFilesOf } from '../../src/scenario/programs/client-programs.ts';
import { embedPrograms } from '../../src/scenario/programs/embed.ts';
import { withOption } from '../../src/scenario/programs/options.ts';
import { runProgram, runText, scenarioWith } from './run-program.ts';

const WORKER = `export function worker(zk) { zk.report({ role: zk.name === 'worker3' ? 'idle' : 'busy' }); zk.report({ load: 3 }); }`;
const WORKERS = [{ name: 'worker', count: 3, run: 'worker' }];

test('conditions count the reports of live and paused processes', () => {
  const holding = [
    'worker reports load 3',
    'worker1 reports load above 2.5',
    '1 of worker report role busy',
    'exactly 2 of worker report role busy',
  ];

  const failing = [
    'worker reports role busy',
    'worker reports load below 3',
    'at most 1 of worker report role busy',
    'worker reports role above 0',
  ];

  const faults = [
    { kill: 'worker1' },
    { pause: 'worker2' },
    { start: 'worker1' },
    { check: 'exactly 1 of worker report role busy' },
  ];

  const script = [{ wait: '2s' }, ...[...holding, ...failing].map((check) => ({ check })), ...faults];
  const { expectations } = runProgram(WORKER, { clients: WORKERS, script }).result;
  expect(expectations.map(({ ok }) => ok)).toEqual([...holding.map(() => true), ...failing.map(() => false), true]);
});

test.for([
  [{ always: 's2 serving', eventually: 'all serving' }, null],
  [{ always: 's1 serving' }, '"s1 serving" stopped holding (s1: down)'],
  [{ always: 's2 is down' }, '"s2 is down" never held'],
  [{ eventually: 's1 is down' }, `"s1 is down" didn't hold at the end`],
] as const)('%j is checked without programs too', ([rules, expected]) => {
  const script = [{ until: 'all serving' }, { kill: 's1' }, { start: 's1' }];
  const { violation, result } = runText(JSON.stringify({ name: 'rules', script, ...rules }));
  expect(violation).toEqual(expected === null ? null : expect.stringContaining(expected));
  expect(result.ok).toBe(expected === null);
});

test('options are typed, also from variables and --set, and the source keeps its dollar signs', () => {
  const source = 'export function alice(zk, options) { const $x = options; console.log($x); }';
  const text = scenarioWith(source, { vary: { x: [2.5] }, options: { on: true, n: '$x', id: '007', list: [1, 'a'] } });
  expect(runText(withOption(text, 'on', 'false')).printed).toEqual(['{"on":false,"n":2.5,"id":"007","list":[1,"a"]}']);
  expect(() => withOption(text, 'on', 'no')).toThrow('must be true or false');
  expect(() => runProgram(source, { vary: { x: [1] }, options: { x: '$x' } })).toThrow('also an option');
});

test('a process knows where it waits, also inside an imported helper', () => {
  const main = `import { nap } from './nap';\nexport async function alice(zk) {\n  await zk.sync('/');\n  await nap(zk);\n}`;
  const nap = 'export async function nap(zk) {\n  await zk.sleep(1);\n  await zk.sleep(1e6);\n}';
  const { run } = runProgram(main, { program: { 'app.ts': main, 'nap.ts': nap } });
  expect(programStateAt(run.ensemble.world, 3)?.waitsAt).toEqual([
    { file: 'nap.ts', line: 3 },
    { file: 'app.ts', line: 4 },
  ]);
});

test('a request cites the line that makes it, and not the wrapper in the main file', () => {
  const main = `import { read } from './read';\nexport function alice(zk) { return read(zk); }`;
  const read = "\n\nexport const read = (zk) => zk.children('/');";
  const { notes } = runProgram(main, { program: { 'app.ts': main, 'read.ts': read } });
  expect(notes.filter(({ type }) => type === 'program-requested')).toMatchObject([
    { place: { file: 'read.ts', line: 3 } },
  ]);
});

test('embedding keeps any source and every line number, in any layout', async () => {
  const layouts = fc.constantFrom(
    'name: a\nprogram: a.ts # code\nseed: 1\n',
    '\ufeffname: a\r\n"program":\r\n  ./a.ts\r\nseed: 1\r\n...\r\n',
    '{ name: a, program: a.ts,\n seed: 1 }',
    '  name: a\n  program: a.ts\n  seed: 1',
    'name: a\nclients:\n  - program: a.ts\n    name: b\n  - { name: c, program: a.ts }\nseed: 1',
  );
  const sources = fc.string({
    unit: fc.constantFrom('\n', ' ', '\t', '\r', '\u00a0', '\u0001', '\u2028', '#', ': ', '"', '---', '$&', 'é', 'x'),
  });
  await fc.assert(
    fc.property(layouts, sources, (text, source) => {
      const { document, placeOf } = parseScenario(
        embedPrograms(text, 'a.yaml', () => source),
        'a.yaml',
      );
      expect(programFilesOf(document)).toEqual({ 'a.ts': source });
      expect(placeOf(['seed']).line).toBe(parseScenario(text, 'a.yaml').placeOf(['seed']).line);
    }),
  );
});

test('a scenario that came as text reads no file', () => {
  expect(() => runProgram(WORKER, { program: 'scenarios/apps/lock.ts' })).toThrow("wasn't opened from a directory");
});

test.for(['always: [holds: I-LOSS]', 'always: { a: b }', 'eventually: [holds: I-LOSS]', 'eventually: { a: b }'])(
  'the error for "%s" suggests a condition',
  (line) => {
    expect(() => parseScenario(`name: x\n${line}\n`, 'x.yaml')).toThrow(
      /For example: .*(all serving|same tree on all)/,
    );
  },
);

test.for([
  ['/a = 1 on all', 'restart: leader', false],
  ['/a exists on leader', 'kill: leader', false],
  ['session of alice known on all', 'restart: follower', false],
  ['/a = 1 on all', 'kill: s1, alice: set /a 2', true],
  ['session of alice known on all', 'kill: s1, expire: alice', true],
  ['all serving', 'restart: follower', true],
] as const)('"always" checks data only where it is served: %s after %s', ([rule, lines, breaks]) => {
  const script = `[until: all serving, alice: create /a 1, wait: 1s, ${lines}]`;
  const { violation } = runText(
    `name: x\nclients: [{ name: alice, servers: s2 }]\nscript: ${script}\nalways: [${rule}]`,
  );
  expect(violation).toEqual(breaks ? expect.stringContaining('stopped holding') : null);
});

test('an unfinished outage violates "eventually" only beyond the limit', () => {
  const script = '[workload: { clients: app, do: get /, rate: 2/s }, wait: 2s, cut-off: app, wait: 3s, kill: app]';
  const violationAt = (limit: string) =>
    runText(`name: x\nclients: [app]\nscript: ${script}\neventually: [app has outage below ${limit}]`).violation;
  expect(violationAt('10s')).toBeNull();
  expect(violationAt('1s')).toContain('app outage: ');
});

test.for([
  ['kill: all', 'app has outage below 10min'],
  ['{ until: no leader, within: 1s, measure: loss }', 'loss below 10min'],
])('after %s, a wait that never ends violates "eventually"', ([line, rule]) => {
  const script = `[workload: { clients: app, do: get /, rate: 2/s }, wait: 2s, ${line}, wait: 3s]`;
  expect(runText(`name: x\nclients: [app]\nscript: ${script}\neventually: [${rule}]`).violation).toMatch(
    /at least|not within/,
  );
});
