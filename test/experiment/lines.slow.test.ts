// An experiment reports on the lines that its author wrote.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatLineTable } from '../../src/cli/experiment/line-report.ts';
import { fitsWidth, orientTable } from '../../src/cli/experiment/table-layout.ts';
import { formatAnswer } from '../../src/experiment/answer.ts';
import { countRuns, parseExperiment, runKeyAt, settingAt } from '../../src/experiment/experiment.ts';
import { listRemarks } from '../../src/experiment/findings.ts';
import { tabulateLines } from '../../src/experiment/line-table.ts';
import { measureRun } from '../../src/experiment/outcome.ts';
import { mainMeasurement, summarize } from '../../src/experiment/summary.ts';
import { formatCsv, tabulateAsked } from '../../src/experiment/table.ts';
import { runExperiment } from '../../src/library/run-experiment.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { startLineTrial } from '../../src/simulation/line-results.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { memoryTerminal } from '../support/command-line.ts';

const textOf = (keys: readonly string[], lines: readonly string[]): string =>
  ['name: Why?', ...keys, 'script:', ...['until: all serving', ...lines].map((line) => `  - ${line}`)].join('\n');

function ask(keys: readonly string[], lines: readonly string[]) {
  const experiment = parseExperiment(textOf(keys, lines), 'x.yaml');
  const runs = Array.from({ length: countRuns(experiment) }, (_, i) => runKeyAt(experiment, i)).map(
    ({ setting, seed }) =>
      measureRun(setting, openRun(parseScenario(settingAt(experiment, setting).text, 'x.yaml'), { seed })),
  );

  const summary = summarize(experiment, runs);
  const table = tabulateLines(summary);
  return {
    summary,
    answer: formatAnswer(summary, mainMeasurement(summary)),
    cells: Object.fromEntries(table.rows.map(({ text, cells }) => [text, cells.map((cell) => cell.text)])),
    remarks: listRemarks(summary).map(({ text }) => text),
    print: (outWidth: number) => formatLineTable(summary, table, { ...memoryTerminal({ out: '', err: '' }), outWidth }),
  };
}

describe('without anything to measure', () => {
  test('the answer has the error, and neither a quorum nor elections', () => {
    const lines = [
      'a: create -c /j',
      'a: create /j/a',
      'a: delete /j/a',
      'wait: $idle',
      '{ a: create /j/b, expect: ok }',
    ];

    const { answer, remarks, summary, print } = ask(
      ['vary: { idle: [5s, 90s] }', 'seeds: 1..2', 'clients: [a]'],
      lines,
    );

    expect(answer).toBe('With idle=90s, "a: create /j/b" returned NONODE.');
    expect(remarks).toEqual(['Invariants held in all 4 runs.', 'All 2 seeds fail with idle=90s.']);
    expect(tabulateAsked(summary)).toBeNull();
    expect(formatCsv(summary)).toMatch(/^idle,seed,elections,passed,/);
    expect(print(80)).toMatch(
      /^ +seeds 1 to 2 +idle=5s +idle=90s\n✓ until: all serving +\d+ ms .*\n {2}wait: \$idle\n✗ a: create \/j\/b +2 ok +2 NONODE\n$/s,
    );

    expect(print(30)).toMatch(/✗ a: create \/j\/b\n +idle=5s +2 ok\n +idle=90s +2 NONODE\n$/);
  });

  test('an error that only some settings get is a result, with its cause and without advice, and a lost quorum has a row', () => {
    const keys = ['vary: { size: [3, 5] }', 'ensemble: { servers: $size }', 'clients: [{ name: a, timeout: 40s }]'];
    const lost = ask(keys, ['a: create /a', 'kill: s1, s2', 'wait: 12s', 'a: create /b']);
    expect(lost.cells).toMatchObject({ 'a: create /b': ['CONNECTIONLOSS', 'ok'], 'quorum at the end': ['no', 'yes'] });
    expect(lost.remarks).toEqual(['Invariants held in all 2 runs.']);
    const ttl = ask(
      ['vary: { on: [true, false] }', 'ensemble: { extendedTypesEnabled: $on }', 'clients: [a]'],
      ['a: create -t 5000 /t'],
    );

    expect(ttl.answer).toBe(
      '"a: create -t 5000 /t" returned ok with on=true, and UNIMPLEMENTED with on=false, because a TTL needs extendedTypesEnabled.',
    );

    expect(ask(['seeds: 1..2', 'clients: [a]'], ['a: get /none']).remarks[0]).toMatch(/^Warning: /);
  });

  test.for([
    [['a: create /k $v', 'a: get /k'], /^"a: get \/k" returned "1" with v=1, and "20" with v=20\.$/],
    [
      ['a: create /k $v', '{ a: get /k, expect: "1" }'],
      /^With v=20, "a: get \/k" returned "20" \(version 0\) instead of 1\.$/,
    ],
    [['a: create /k $v', 'check: /k = 1 on leader'], /^With v=20, "check: \/k = 1 on leader" failed \(.*20.*\)\.$/],
    [
      ['say: $v', '{ kill: s1, for: 5s }', '{ until: s1 serving, within: 1s }'],
      /^In every run, "until: s1 serving" timed out \(.*down.*\)\.$/,
    ],
    [
      ['pause: leader', 'wait: ${v}s', 'until: new leader'],
      /the wait for "until: new leader" ranges from 0\.00 ms \(v=20\) to 9\.\d s \(v=1\)/,
    ],
    [['a: get -w /', 'a: set / $v', 'a: set / 2'], /^The client "a" received NodeDataChanged in every run\.$/],
    [
      ['a: addWatch /', '{ repeat: $v, do: { a: set / x } }'],
      /received NodeDataChanged with v=1, and NodeDataChanged ×20 with v=20\.$/,
    ],
    [['say: $v', '{ a: get /none, expect: NONODE }'], /^Every expectation was met in every run\.$/],
  ] as const)('%j is answered from its lines', ([lines, expected]) => {
    expect(ask(['vary: { v: [1, 20] }', 'clients: [a]'], lines).answer).toMatch(expected);
  });

  test("a cell counts the replies of every seed, turn, and group member, and the editor's margin shows the first that fails", async () => {
    await fc.assert(
      fc.property(fc.subarray([1, 2, 3]), fc.integer({ min: 1, max: 2 }), (created, seeds) => {
        const keys = [`seeds: 1..${seeds}`, 'clients: [a, { name: g, count: 2 }]'];
        const lines = [...created.map((n) => `a: create /${n}`), 'wait: 1s', '{ repeat: 3, do: { g: get /$it } }'];
        const counts = Object.entries({ ok: 2 * seeds * created.length, NONODE: 2 * seeds * (3 - created.length) });
        const expected = counts.flatMap(([text, count]) => (count === 0 ? [] : `${count} ${text}`)).join(', ');
        expect(ask(keys, lines).cells['g: get /$it']).toEqual([expected]);
        const margin = startLineTrial(openRun(parseScenario(textOf(keys, lines), 'x.yaml')))(Infinity).results;
        expect(margin.at(-1)!.status).toBe(created.length === 3 ? 'done' : 'rejected');
      }),
      { numRuns: 6 },
    );
  });

  test('with many settings, only the lines that fail or differ get a row', () => {
    const { cells, print } = ask(
      ['vary: { i: [1, 2, 3, 4, 5] }', 'clients: [a]'],
      ['a: create /1', 'a: create /2', 'a: get /$i'],
    );
    expect(Object.keys(cells)).toEqual(['a: get /$i']);
    expect(print(200)).toMatch(
      /lines that fail or differ.*\n! a: get \/\$i\n +i=1 or 2 +ok\n +i=3 or 4 or 5 +NONODE\n$/,
    );
  });
});

test('a reply that takes long is answered with its wait, and settings that no value describes are the others', () => {
  const lock = ask(['clients: [a, b]'], ['a: create /l', 'a: lock /l', 'kill: a', 'b: lock /l']);
  expect(lock.answer).toMatch(/the wait for "b: lock \/l" is 1\d\.\d s\.$/);
  const { print } = ask(['vary: { x: [1, 2, 3], y: [1, 4] }', 'clients: [a]'], ['a: create /$x', 'a: get /$y']);
  expect(print(200)).toMatch(/\n +x=1, y=1 +ok\n +other settings +NONODE\n$/);
});

describe('with measurements', () => {
  const LOAD = 'workload: { clients: a, as: load, do: get /, rate: 2/s }';

  test('show keeps its table, and adds only the lines that fail', () => {
    const { summary, cells } = ask(
      ['vary: { p: [/, /x] }', 'show: [elections]', 'clients: [a]'],
      ['a: ls /', '{ a: ls $p, expect: ok }'],
    );
    expect([tabulateAsked(summary)![0], Object.keys(cells)]).toEqual([['p', 'elections'], ['a: ls $p']]);
  });

  test('elections get a column only if the file asks about them', () => {
    const header = (...keys: string[]): string[] =>
      tabulateAsked(ask(['clients: [a]', ...keys], [LOAD, 'wait: 2s']).summary)![0]!;
    expect([header(), header('expect: [elections below 1]')].map((names) => names.includes('elections'))).toEqual([
      false,
      true,
    ]);
  });

  test.for([
    ['show: [load p50]', false],
    ['show: [load outage]', true],
    ['show: [load p50]\nexpect: [load has outage below 1h]', true],
    ['show: [load outage]\nexpect: [may-miss: load has outage below 1s]', false],
  ] as const)('an unfinished figure gets advice only if it could change the result: %s', ([key, hasAdvice]) => {
    const { remarks } = ask(['clients: [a]', key], [LOAD, 'wait: 2s', 'kill: all', 'wait: 3s']);
    expect(remarks.some((text) => text.startsWith('Unfinished'))).toBe(hasAdvice);
  });

  test(
    "a violation is blamed on the release's bug, after the expectation that was met",
    { tags: ['release'] },
    async () => {
      const lines = ['app: create /$client', 'workload: { clients: app, do: set /$client $n, rate: 10/s }'];
      const turn = '{ repeat: all, do: [stop: $it, wait: 2s, start: $it, until: all serving, wait: 3s] }';
      const keys = ['preset: 3.8.0', 'clients: [{ name: app, count: 3 }]', 'expect: [app has outage below 5s]'];
      const { answer, ok } = await runExperiment(textOf(keys, [...lines, turn]));
      expect(answer).toMatch(
        /^Every expectation was met, but an invariant .* The run with seed 1 hit ZOOKEEPER-4394, a bug of 3\.8\.0\./,
      );

      expect(ok).toBe(false);
    },
  );
});

test.for([
  [
    '3.8.0',
    false,
    'kill: all',
    /is 0\. Another client .* for app\. The Java client of 3\.8\.0 keeps trying, as all do before 3\.9\.3/,
  ],
  [
    '3.9.5',
    false,
    'kill: all',
    /is 1\. Another client .* for app\. The Java client of 3\.9\.5 gives up .*, but clients before 3\.9\.3 keep trying\.$/,
  ],
  ['3.8.0', true, 'kill: all', /is 1\. Another client .* for app\. Curator gives up/],
  ['3.9.5', false, 'pause: app', /is 1\.$/],
] as const)(
  'an expiry names its client only if it depends on it (%s, curator: %s, %s)',
  ([preset, curator, fault, expected]) => {
    const keys = [
      `preset: ${preset}`,
      'show: [app expired]',
      `clients: [{ name: app, timeout: 4s, curator: ${curator} }]`,
    ];
    expect(ask(keys, ['wait: 3s', fault, 'wait: 9s', 'recover: all', 'wait: 12s']).answer).toMatch(expected);
  },
);

test('a table that is too wide gets a column for each setting, and no longer wait is advised without a quorum', () => {
  const lines = ['workload: { clients: a, do: set / x, rate: 2/s }', 'wait: 2s', 'kill: $who', 'wait: 8s'];
  const { summary } = ask(['clients: [a]', 'vary: { who: [leader, all] }', 'seeds: 1..2'], lines);
  const table = tabulateAsked(summary)!;
  const swapped = orientTable(table, Infinity);
  expect([swapped[0], fitsWidth(swapped, Infinity), orientTable(table, 1000)]).toEqual([
    ['who', 'leader', 'all'],
    true,
    table,
  ]);

  expect(listRemarks(summary).map(({ text }) => text)).toContain('Unfinished: a outage (no quorum at the end)');
});

test("the margin says what a failed request's line expected", () => {
  const run = openRun(
    parseScenario(textOf(['clients: [a]'], ['a: create /k 1', '{ a: get /k, expect: 2 }']), 'x.yaml'),
  );
  expect(startLineTrial(run)(10_000).results.at(-1)?.problem).toBe('expected 2, but got 1');
});

test("the answer gives all of the last line's replies, and leaves out a partition that the script never ended", () => {
  const clients = 'clients: [{ name: reader, timeout: 30s }, { name: writer, timeout: 30s }]';
  const moves = [
    '{ pick: leader, as: old }',
    'move: { client: reader, to: old }',
    'move: { client: writer, to: follower }',
  ];

  const split = ['partition: [[old, reader]]', 'until: leader is not old', 'until: writer is connected'];
  const lines = [
    'writer: create /k old',
    'until: reader is connected',
    ...moves,
    ...split,
    'writer: set /k new',
    'reader: sync /k',
  ];

  const { answer } = ask([clients, 'preset: 3.9.5', 'timing: simple', 'seeds: 1..4'], [...lines, 'reader: get /k']);
  expect(answer).toMatch(/^"reader: get \/k" returned (?=[^.]*"old" )(?=[^.]*CONNECTIONLOSS )/);
  expect(answer).not.toContain('outside the quorum');
});
