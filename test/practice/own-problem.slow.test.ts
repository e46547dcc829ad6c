import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { problemJson } from '../../src/cli/run/problem-json.ts';
import { runJson, runsJson } from '../../src/cli/run/run-json.ts';
import { readProblemVariants } from '../../src/practice/own-problem.ts';
import { listMisconceptions } from '../../src/practice/problem.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder, savedAs } from '../support/folder.ts';
import { listFlaws, play } from './oracles.ts';

const FIVE_LOGS = `ensemble:
  servers:
    - { name: s1, log: [1.1, 1.2, 2.1] }
    - { name: s2, log: [1.1, 1.2, 2.1, 2.2] }
    - { name: s3, log: [1.1, 1.2], epoch: 2 }
    - { name: s4, log: [1.1, 1.2, 1.3, 1.4, 1.5] }
    - { name: s5, log: [1.1, 1.2, 1.3] }
`;

const requests = (kind: string, ...lines: string[]): string =>
  `problem: ${kind}\nclients: [alice, bob, carol]\nscript:\n${lines.map((line) => `  - ${line}\n`).join('')}`;

const SETUP = ['alice: create /a 0', 'alice: create /b 0', 'bob: sync /', 'carol: sync /'];
const TWO_READERS = `vary: { reader: [carol, bob] }\n${requests(
  'reads',
  ...SETUP,
  'alice: set /a 1',
  'alice: set /b 2',
  '{ $reader: get /b, expect: 2 }',
  'bob: get /b',
  'bob: get /a',
)}`;

const problemsIn = (text: string) => readProblemVariants(text, 'own.yaml').map(({ problem }) => problem);
const keysOf = (text: string) =>
  problemsIn(text).map(({ choices }) => choices.filter(({ can }) => can).map(({ label }) => label));

test.for([
  [`problem: winners\n${FIVE_LOGS}`, [['s1', 's2', 's3']]],
  [`problem: { kind: winners, down: s4 }\n${FIVE_LOGS}`, [['s1', 's2']]],
  [`problem: { kind: winners, down: s4 }\n${FIVE_LOGS}start: none\nscript: [start: [s1, s2, s3]]`, [['s1', 's2']]],
  [
    requests('reads', ...SETUP, 'alice: delete /b', 'alice: set /a 1', 'bob: get /a', 'bob: get /b'),
    [['0, 0', '0, NONODE', '1, NONODE']],
  ],
  [requests('reads', ...SETUP, 'bob: delete /a', 'alice: delete /a', 'bob: create /a 1', 'bob: get /a'), [['1']]],
  [`problem: entries\n${FIVE_LOGS}`, [['1.1', '1.2', '2.1', '2.2']]],
  [TWO_READERS, [['0, 0', '0, 1', '2, 1'], ['2, 1']]],
  [requests('reads', 'until: all serving', 'alice: create /a "<b> 1"', 'bob: get /a'), [['<b> 1', 'NONODE']]],
  [requests('reads', 'alice: set /a 1', 'alice: create /a 2', 'bob: create -- /a -3', 'bob: get /a'), [['2']]],
  [
    requests('reads', 'alice: create -e /a 1', 'bob: sync /', 'expire: alice', 'alice: set /a 2', 'bob: get /a'),
    [['1', 'NONODE']],
  ],
  [
    requests('reads', ...SETUP, 'alice: set /a 1', 'carol: get /a', 'alice: set /a 2', 'bob: get /a', 'carol: sync /'),
    [['0, 0', '0, 1', '0, 2', '1, 0', '1, 1', '1, 2']],
  ],
] as const)('marks problem %#, and has a run for each answer', ([text, keys]) => {
  expect(keysOf(text)).toEqual(keys);

  const runs = problemsIn(text).flatMap(({ choices }) =>
    choices.flatMap(({ run }) => (run === undefined ? [] : [run])),
  );
  expect(runs.flatMap((run) => listFlaws(run))).toEqual([]);
});

test('in a history, a request that begins at the end of another comes after it', () => {
  const history = (at: string) =>
    requests(
      'history',
      'alice: create /x 0',
      '{ alice: set /x 1, at: 1s, within: 1s }',
      `{ bob: get /x, at: ${at}, within: 1s }`,
    );
  expect(keysOf(history('2s'))).toEqual([['1']]);
  expect(keysOf(history('1999ms'))).toEqual([['0', '1']]);
});

test("a history's lines can come in any order", () => {
  const lines = [
    'alice: create /x 0',
    '{ alice: set /x 1, at: 1s, within: 9s }',
    '{ bob: get /x, at: 6s, within: 1s, expect: 0 }',
    '{ carol: get /x, at: 2s, within: 1s }',
  ];
  expect(keysOf(requests('history', ...lines))).toEqual([['0']]);
  expect(problemsIn(requests('history', ...lines.toReversed()))).toEqual(problemsIn(requests('history', ...lines)));
});

test('no client of a run is on the leader, as the premise says', () => {
  const [problem] = problemsIn(TWO_READERS);
  expect(problem!.setup).toContain('on a follower');

  for (const { run } of problem!.choices.filter(({ can }) => can)) {
    const leader = play(run!).servers.find(({ state }) => state === 'LEADING')!.name;
    expect((run!['clients'] as { servers: string }[]).map(({ servers }) => servers)).not.toContain(leader);
  }
});

test('names the pair of servers that a wrong rule ranks the wrong way', () => {
  const [problem] = problemsIn(`problem: winners\n${FIVE_LOGS}`);
  expect(problem && listMisconceptions(problem, [true, true, false, true, false])[0]?.text).toMatch(
    /only the last zxids\. But s3 beats s4, because its current epoch is 2 rather than 1\./,
  );
});

const IMPOSSIBLE_LOGS =
  'ensemble: { servers: [{ name: s1, log: [1.1, 2.1] }, { name: s2, log: [1.1] }, { name: s3, log: [1.1] }] }';
const WRITE = '{ alice: set /x 1, at: 1s, within: 1s }';

test.for([
  ['problem: winner', 'winners'],
  ['problem: winners', 'needs several servers with logs'],
  [`problem: { kind: winners, down: s9 }\n${FIVE_LOGS}`, 's9'],
  [`problem: { kind: winners, down: [s1, s2, s3] }\n${FIVE_LOGS}`, 'no majority'],
  [`problem: winners\nmutations: vote-without-epoch\n${FIVE_LOGS}`, 'correct Zab'],
  [`problem: winners\n${FIVE_LOGS}    - { name: s6, observer: true }`, 'remove its observers'],
  [requests('reads', ...SETUP), 'asks nothing'],
  [requests('reads', 'kill: s1'), `can't use "kill"`],
  [requests('reads', 'alice: ls /'), 'only has create'],
  [requests('reads', ...SETUP, 'bob: get /a').replace('bob,', '{ name: bob, servers: s1 },'), `can't have "servers"`],
  [`problem: winners\n${FIVE_LOGS}    - { name: s6, preset: 3.4.14 }`, `server's "preset"`],
  [`problem: winners\n${IMPOSSIBLE_LOGS}`, "can't leave these logs"],
  [`problem: { kind: winners, down: s2 }\n${FIVE_LOGS}start: none\nscript: [start: all]`, 'would start s2'],
  [requests('reads', 'alice: create /a 0', 'alice: set -v 3 /a 1'), 'without other options'],
  [requests('reads', '{ alice: create /a 0, async: true }'), `can't have "async"`],
  [requests('reads', 'alice: create /a'), 'needs a value'],
  [requests('reads', 'alice: create /a 0', 'alice: create /a/b 0'), 'directly under the root'],
  [requests('reads', ...SETUP, 'expire: bob', 'bob: get /a'), 'can only try to write'],
  [requests('reads', ...SETUP, '{ bob: create /a 1, expect: ok }'), 'result is NODEEXISTS'],
  [requests('reads', ...SETUP, 'bob: set /a 1', '{ bob: get /a, expect: 0 }'), "Bob's own write"],
  [requests('reads', ...SETUP, 'alice: set /a 1', ...Array.from({ length: 30 }, () => 'bob: get /a')), 'at most 16'],
  [`${requests('reads', ...SETUP, 'bob: get /a')}expect: [leader elected]`, `can't use "expect"`],
  [requests('history', WRITE), 'starts with a create'],
  [requests('history', 'alice: create /x 0', 'bob: get /x'), 'needs "at"'],
  [requests('history', 'alice: create /x 0', WRITE), 'exactly one get'],
  [requests('history', 'alice: create /x 0', WRITE, WRITE), 'overlaps another'],
  [
    requests(
      'history',
      'alice: create /x 0',
      '{ bob: get /x, at: 1s, within: 1s, expect: 1 }',
      '{ carol: get /x, at: 1s, within: 1s }',
    ),
    "isn't linearizable",
  ],
] as const)('refuses mistake %#, and says why', ([text, message]) => {
  expect(() => problemsIn(text)).toThrow(message);
});

test("run prints each variant's key, and --set picks one", async () => {
  const file = savedAs('own.yaml', TWO_READERS);
  const { code, out } = await zablab(['run', file]);
  expect(code).toBe(0);
  expect(out).toMatch(/\(--set reader=bob\)\n {2}can't {2}0, 0 {2}The read in step 7 shows/);

  const all = problemJson.parse(JSON.parse((await zablab(['run', file, '--json'])).out));
  const one = problemJson.parse(JSON.parse((await zablab(['run', file, '--json', '--set', 'reader=bob'])).out));
  expect(all.variants?.[1]).toEqual({ values: { reader: 'bob' }, problem: one.problem });
  expect(one.problem.choices).toContainEqual({ label: '2, 1', can: true });

  expect(runsJson.parse(JSON.parse((await zablab(['run', dirname(file), '--json'])).out)).problems).toEqual([all]);
  expect((await zablab(['run', file, '--seeds', '1..3'])).err).toContain('only works for a run');
});

test("run also runs a problem's own script", async () => {
  const file = savedAs(
    'own.yaml',
    `problem: winners\n${FIVE_LOGS}script: [until: all serving]\nexpect: [leader is s5]`,
  );
  const json = runJson.parse(JSON.parse((await zablab(['run', file, '--json'])).out));
  expect(json).toMatchObject({ ok: false, problem: { kind: 'winners' } });
  expect((await zablab(['run', file])).out).toMatch(/^Which servers can win.*FAILED/s);
});

test("run checks each variant's own script, and a sheet refuses one that fails", async () => {
  const text = `problem: winners\nvary: { value: [exists, missing] }\n${FIVE_LOGS}expect: [/1.1 $value on all]`;
  const file = savedAs('own.yaml', text);

  const { code, out } = await zablab(['run', file]);
  expect([code, out.match(/✗.*/g)]).toEqual([1, [expect.stringContaining('"/1.1 missing on all" failed')]]);
  expect((await zablab(['run', dirname(file)])).code).toBe(1);
  expect((await zablab(['run', file, '--set', 'value=exists'])).code).toBe(0);
  expect((await zablab(['lab', 'sheet', file, '--out', newFolder()])).err).toContain('"/1.1 missing on all" failed');
});
