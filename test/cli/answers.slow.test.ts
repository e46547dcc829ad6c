// Every command opens with its answer, prints only that with --quiet, and fits the terminal.

import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { skipPacking } from '../lab/skip-packing.ts';
import { solutionOf } from '../lab/solutions.ts';
import { allCommands, memoryTerminal, zablab, runInTerminal } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';
import { sampleOf, sampleWhere } from '../support/sample.ts';
import { withoutStalls } from '../support/stalls.ts';

/** Runs a command in a terminal, and returns its output without colors. NEW stands for a path that doesn't exist yet. */
async function runLine(line: string, columns = 60): Promise<{ code: number; text: string }> {
  const argv = line.split(' ').map((word) => (word === 'NEW' ? join(newFolder(), 'new') : word));
  const { code, out, err } = await zablab(argv, { isTerminal: true, columns });
  return { code, text: stripVTControlCharacters(out === '' ? err : out) };
}

function runBuilt(line: string): { code: number | null; text: string } {
  const { status, stdout } = runNode(['src/cli/zablab.mjs', ...line.split(' '), '--jobs', '1']);
  return { code: status, text: stdout };
}

const shown = async (line: string, columns?: number): Promise<string> => (await runLine(line, columns)).text;

const tooWide = (text: string, columns: number): string[] =>
  text
    .split('\n')
    .filter(
      (line) => line.length > columns && /\S\s+\S/.test(line) && !/^\s*(?:[\w ]+: )?(?:npx )?zablab [a-z]/.test(line),
    );

const served = { out: '', err: '' };
const ctrlC = new AbortController();
const interrupt = once(ctrlC.signal, 'abort').then(() => undefined);
const serving = runInTerminal(
  'serve --port 0 --control-port 0 --quiet'.split(' '),
  memoryTerminal(served, { interrupt }),
);
afterAll(async () => {
  ctrlC.abort();
  await serving;
});
while (served.out + withoutStalls(served.err) === '') await pause(20);

const CLASS = newFolder();
for (const student of ['ann', 'ben']) writeFileSync(join(CLASS, `${student}_vote.ts`), solutionOf('vote'));
const CONFIG = join(newFolder(), 'zoo.cfg');
writeFileSync(CONFIG, 'dataDir=/var/zk\nclientPort=2181\ntickTme=1000\n');

const ANSWERS: readonly (readonly [line: string, code: number, answer: RegExp])[] = [
  ['run failures/leader-crash', 0, /^OK: every expectation was met/],
  [
    'run failures/leader-crash --bug commit-with-minority --until 1ms',
    1,
    /^FAILED: \d+ of \d+ expectations, on lines /,
  ],
  ['run bugs/ZOOKEEPER-2332', 0, /^Reproduced I-BOOT/],
  ['replay ZOOKEEPER-2332', 0, /^Reproduced I-BOOT/],
  ['replay test/kept/session.ndjson', 1, /^The replay had diverged/],
  ['explain zookeeper-2332', 0, /^A server can't restart/],
  ['report ZOOKEEPER-2332 --no-onset --out NEW', 0, /^A server can't restart/],
  ['explore models/one-write --states 20', 0, /^Search incomplete/],
  ['releases 3.8.0 3.9.4', 0, /^Of the modeled bugs, upgrading from 3.8.0 to 3.9.4 fixes/],
  ['releases', 0, /^Zablab models \d+ bugs in 3\.10\.0 that can lose data/],
  ['releases 3.8.0', 0, /^Zablab models \d+ bugs in 3\.8\.0 that can lose data/],
  ['inspect test/kept/serve-data', 0, /^Next start .* s3 becomes the leader/],
  ['facts', 0, /^[\d,]+ behaviors/],
  ['run failures/leader-crash ZOOKEEPER-2332', 0, /^2 passed, 0 failed\n/],
  [
    'run experiments/failover --set tick=2s --set fault=kill --seeds 1..2',
    0,
    /^How long.*\nThe median "app outage" is \d/,
  ],
  ['hunt --runs 2 --jobs 1', 0, /^No violations/],
  ['shrink ZOOKEEPER-2332 --out NEW', 0, /^Minimized from/],
  [
    'logs test/serverlog/samples/wiped-server/s1.txt',
    0,
    /^Likely root cause: s1 can't start because it has\s+transaction\s+logs\s+but\s+no\s+snapshot/,
  ],
  ['list', 0, /^scenarios +\d+/],
  ['lab list', 0, /^( +0 +)?happen/],
  ['lab start vote NEW', 0, /^Created/],
  ['lab sheet winners --seeds 1..2 --out NEW', 0, /^Wrote 2 variants of 1 problem/],
  [`lab grade ${CLASS} --runs 1`, 0, /^2 graded, 2 with full points \(2 partial grades/],
  [`fault --control ${/control (\S+)\)/.exec(served.out)?.[1]}`, 0, /^s\d is the leader/],
  ['bench scale --quick', 0, /^-?[\d,.]+ /],
];

/** These need a real server, Redis, or the built web UI, or run until Ctrl-C, so other files test their output. */
const TESTED_ELSEWHERE = ['page', 'serve', 'work', 'confirm'];

test('every command has --quiet, and a row in the table of answers', () => {
  const commands = allCommands();
  expect(
    commands.filter(({ command }) => !command.options.some(({ long }) => long === '--quiet')).map(({ name }) => name),
  ).toEqual([]);
  const untested = commands.filter(({ name }) => !ANSWERS.some(([line]) => `${line} `.startsWith(`${name} `)));
  expect(untested.map(({ name }) => name)).toEqual(TESTED_ELSEWHERE);
});

test('serve opens with its addresses, and serve --check --quiet prints only the verdict', async () => {
  expect(served.out).toMatch(/^serving 3 servers at .*\n$/);
  expect(withoutStalls(served.err)).toBe('');
  expect((await zablab(['serve', '--check', CONFIG])).err).toContain('tickTme');
  expect(await zablab(['serve', '--check', CONFIG, '--quiet'])).toMatchObject({
    out: expect.stringMatching(/: starts.*\n$/),
    err: '',
  });
});

let listed: Promise<string> | undefined;
const listCounts = (): Promise<string> => (listed ??= shown('list', 100));

test('list --quiet prints one name per line', { tags: ['release'] }, async () => {
  const counts = await listCounts();
  for (const kind of ['verbs', 'presets', 'invariants', 'rules', 'settings']) {
    const names = (await zablab(['list', kind, '--quiet'])).out.match(/^\S+$/gm);
    expect(counts).toMatch(new RegExp(`^${kind} +${names?.length} `, 'm'));
  }
});

test('a long run opens with its verdict too, and loses no line of its narration', { tags: ['release'] }, async () => {
  const script = '[{ until: all serving }, { alice: create /a }, { repeat: 3000, do: [{ alice: set /a x }] }]';
  const stdin = `name: a\nmode: coarse\nclients: [alice]\nscript: ${script}\n`;
  const { out, err } = await zablab(['run', '-', '--level', 'story'], { stdin });
  expect(err + out).toMatch(/^OK: /);
  expect(out.match(/(?<=ok \(version )\d+/g)?.map(Number)).toEqual(Array.from({ length: 3000 }, (_, i) => i + 1));
});

// A benchmark takes seconds, even with --quick.
test.for(sampleWhere(ANSWERS, ([line]) => !line.startsWith('bench')))(
  '%s opens with its answer, and --quiet keeps only that',
  async ([line, code, answer]) => {
    skipPacking();
    // An experiment's worker threads exist only in the built command, which doesn't wrap what it prints to a pipe.
    const isBuilt = line.includes('experiments/');
    const run = isBuilt ? runBuilt : runLine;

    const { code: wholeCode, text: whole } = await run(line);
    const { code: quietCode, text: quiet } = await run(`${line} --quiet`);
    expect([wholeCode, quietCode]).toEqual([code, code]);
    expect(whole).toMatch(answer);
    expect(quiet).toMatch(answer);
    expect(quiet.split('\n').length).toBeLessThanOrEqual(10);
    expect(quiet.length).toBeLessThan(whole.length);
    if (!isBuilt) expect(tooWide(whole, 60)).toEqual([]);
  },
);

const LONG_HISTORY = newFolder();
cpSync('test/kept/serve-data/s1', LONG_HISTORY, { recursive: true });
for (let zxid = 1; zxid < 50; zxid++) {
  cpSync(join(LONG_HISTORY, 'version-2/snapshot.0'), join(LONG_HISTORY, `version-2/snapshot.${zxid}`));
}

test.for([
  'facts',
  'list presets',
  'list --search leader',
  `logs ${['s1', 's2', 's3'].map((name) => `test/serverlog/samples/wiped-server/${name}.txt`).join(' ')}`,
  `inspect ${LONG_HISTORY}`,
])('%s is shortened to fit a screen, unless it has --level or goes to a pipe', async (line) => {
  const countLines = (text: string): number => text.split('\n').length;
  const short = await shown(line, 100);
  expect(countLines(short)).toBeLessThanOrEqual(45);
  const [flag = ''] = /--level \w+/.exec(short) ?? [];
  const [whole, piped] = [
    await zablab(`${line} ${flag}`.split(' '), { isTerminal: true, columns: 100 }),
    await zablab(line.split(' ')),
  ];

  expect(whole.out.length).toBeGreaterThan(2 * short.length);
  expect(piped.out).not.toContain('--level');
});

test('no help, list, or error is wider than the terminal', async () => {
  const lists = ['verbs', 'presets', 'invariants', 'rules', 'settings'].map((kind) => `list ${kind}`);
  const lines = [
    '--help',
    'help drop',
    'runn',
    'run nope',
    'run - --preset 9',
    ...lists,
    ...allCommands().map(({ name }) => `${name} --help`),
  ];
  for (const columns of sampleOf([40, 80], 1)) {
    for (const line of lines) expect(tooWide(await shown(line, columns), columns), line).toEqual([]);
  }
});

test('every command that ends by itself has --json', () => {
  const without = allCommands().filter(({ command }) => !command.options.some(({ long }) => long === '--json'));
  expect(without.map(({ name }) => name)).toEqual(['page', 'serve', 'work']);
});

test.for([
  ['`replay` of a recording', 'replay test/kept/session.ndjson'],
  ['`report`', `report ZOOKEEPER-2332 --no-onset --out ${newFolder()}`],
  ['`lab list`', 'lab list'],
  ['`lab start`', `lab start vote ${join(newFolder(), 'vote')}`],
])('the JSON of %s has the fields that docs/json.md names', async ([row, line]) => {
  skipPacking();
  const named = readFileSync('docs/json.md', 'utf8')
    .split(`| ${row} |`)[1]
    ?.split('\n')[0]
    ?.match(/(?<=`)\w+(?=`)/g);
  const { out } = await zablab(`${line} --json`.split(' '));
  expect(Object.keys(JSON.parse(out))).toEqual(expect.arrayContaining(['formatVersion', ...(named ?? ['a row'])]));
});

test('list without a kind counts each kind', async () => {
  expect((await listCounts()).match(/^\w+(?= +\d+ )/gm)).toEqual([
    'scenarios',
    'verbs',
    'presets',
    'bugs',
    'invariants',
    'rules',
    'settings',
  ]);
});

test('releases sorts each listed bug by what the upgrade does to it', async () => {
  const { out } = await zablab(['releases', '3.8.0', '3.9.4', '--level', 'detail']);
  const [upgrade] = JSON.parse((await zablab(['releases', '3.8.0', '3.9.4', '--json'])).out).upgrades;
  const sections = out.split(/^(?:Fixed by this upgrade|Still present|New|Known but not modeled)$/m).slice(1, 4);
  const ids = sections.map((section) => section.match(/(?<=^ {2})[\w-]+(?=: )/gm)?.toSorted());
  expect(ids).toEqual([upgrade.repairs.toSorted(), upgrade.keeps.toSorted(), upgrade.brings.toSorted()]);
});

test('run folds a start only if nothing happens in it, and only at the default level', async () => {
  const narrate = async (script: string, ...flags: string[]): Promise<string> =>
    (await zablab(['run', '-', ...flags], { stdin: `name: a\nscript: [${script}]\n` })).out;
  const quiet = '{ until: leader elected }, { kill: s1 }';
  expect(await narrate(quiet)).toMatch(
    /mode\n\n +\S+ +s3 +is now the leader of epoch 1, after s1, s2, and s3 start with no data\n/,
  );

  expect(await narrate(quiet, '--level', 'detail')).not.toContain('start with no data');
  expect(await narrate(`{ kill: s2, at: 100ms }, ${quiet}`)).toContain('wins the election');
});

test('run narrates the bug where it strikes', async () => {
  expect(await shown('run ZOOKEEPER-4643 --level story', 100)).toMatch(
    /DIFF.*\n +1\.765 +s1 +saves its epoch before its log\n.*\n +Bug: write epoch.*\n.*\n +1\.766 +s1 +is killed/,
  );
});

test('a mistyped ID gets a suggestion', async () => {
  expect(await shown('explain ZOOKEPER-4643', 200)).toContain('did you mean ZOOKEEPER-4643?');
});

test.for([
  'explain ZOOKEEPER-706',
  'run bugs/zookeeper-706',
  'explain 706',
  'hunt --bug ZK-706',
  'list --search ZOOKEEPER-706',
])("%s says that the ticket isn't modeled, and names no other", async (command) => {
  const text = await shown(command, 200);
  expect(text).toContain("ZOOKEEPER-706 isn't modeled");
  expect(text).not.toMatch(/ZOOKEEPER-(?!706)/);
});

test.for(['--runs 5 --seeds 1..5', '--seed 1 --runs 5', '--seed 1..5', '--runs 0'])(
  'hunt refuses %s',
  async (flags) => {
    expect(await zablab(['hunt', ...flags.split(' ')])).toMatchObject({ code: 2, out: '' });
  },
);

test('a scenario means the same with any line ends, and with no-break spaces in its structure', async () => {
  const text = '# a comment\nname:_a\u00A0b\nclients:_[alice]\nscript:\n__-_alice:_create /a\n____async:_true\n';
  const wanted = parseScenario(text.replaceAll('_', ' '), 'a').document;
  expect(wanted.name).toBe('a\u00A0b');
  await fc.assert(
    fc.property(
      fc.constantFrom('\n', '\r', '\r\n'),
      fc.iterator(fc.constantFrom(' ', '\u00A0', '\u202F'), { minLength: Infinity }),
      (end, spaces) => {
        const written = text.replaceAll('\n', end).replaceAll('_', () => spaces.next().value!);
        expect(parseScenario(written, 'a').document).toEqual(wanted);
      },
    ),
  );
});
