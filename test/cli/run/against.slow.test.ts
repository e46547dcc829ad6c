// The verdict on a change: `--against` for `run`, `hunt`, and `explain`.

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import type { Terminal } from '../../../src/cli/io/terminal.ts';
import { compareChecks, compareMeasurements } from '../../../src/cli/run/against/compare.ts';
import { changeJson } from '../../../src/cli/run/against/json.ts';
import { formatChange } from '../../../src/cli/run/against/report.ts';
import { CRASHED_RUN, type SideRun } from '../../../src/cli/run/against/side.ts';
import { describeCredit } from '../../../src/search/effect/effect-text.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const scenarioWith = (servers: number) => `name: two acks
ensemble: { servers: ${servers} }
clients: [{ name: alice, servers: s4 }]
check: [I-SPEC]
script: [until: all serving, alice: create /k 0, isolate: s1, isolate: s2, { alice: set /k 1, expect: ok }]`;

function save(name: string, text: string): string {
  const file = join(newFolder(), name);
  writeFileSync(file, text);
  return file;
}

const twoAcks = () => ['--bug', save('two-acks.mjs', 'export const commits = (isQuorum, acks) => acks.length >= 2;')];

test('two acks are durable with four servers but not with five, and each command opens its run', async () => {
  const [four, five] = [save('4.yaml', scenarioWith(4)), save('5.yaml', scenarioWith(5))];
  const words = ['run', four, ...twoAcks(), '--against', 'original'];
  const { code, out } = await zablab([...words, five, '--json']);
  const { checks } = changeJson.parse(JSON.parse(out));
  expect(code).toBe(1);
  expect(checks.map(({ verdict, file, name }) => `${verdict} ${basename(file, '.yaml')} ${name}`)).toEqual([
    'now fails 5 I-DUR',
    'departs from Zab 4 I-SPEC',
    'departs from Zab 5 I-SPEC',
    'now passes 4 alice: set /k 1 returns ok',
  ]);

  const open = async (row: number) => (await zablab(checks[row]!.command.split(' ').slice(1))).out;
  expect(await open(0)).toContain('I-DUR');
  expect(await open(3)).toMatch(/Your change: Yes[^]*Client alice sees something else/);
  expect(await zablab(words)).toMatchObject({ code: 0, out: expect.stringContaining("doesn't make your change safe") });
  expect((await zablab([...words, five])).out).not.toContain('safe');
});

const WRITING = `name: writing
ensemble: { servers: 5 }
clients: [app]
script: [until: all serving, { app: create /k 0, async: true }, workload: { clients: app, do: set /k x, rate: 5/s }, wait: 2s]`;

test('a change that commits nothing is named first, although no check fails', async () => {
  const never = save('never.mjs', 'export const commits = () => false;');
  const { out } = await zablab(['run', save('a.yaml', WRITING), '--bug', never, '--against', 'original']);
  expect(out.split('\n')[0]).toMatch(/^With your change, .*throughput falls to zero\./);
});

test("a throughput that the original didn't measure can't fall to zero", async () => {
  const never = save('never.mjs', 'export const commits = () => false;');
  const { out } = await zablab(['run', save('a.yaml', WRITING), '--bug', never, '--against', 'original', '--json']);
  const json = changeJson.parse(JSON.parse(out));
  const terminal = { colors: { bold: String, red: String } } as unknown as Terminal;
  expect(formatChange(json, terminal).answer).toContain('falls to zero');

  for (const { original } of json.measurements) Object.assign(original.lowest, { value: null });
  expect(formatChange(json, terminal).answer).not.toContain('falls to zero');
});

test("a measurement's command checks durability if its run violates that", async () => {
  const { out } = await zablab(['run', save('a.yaml', WRITING), ...twoAcks(), '--against', 'original', '--json']);
  const { measurements } = changeJson.parse(JSON.parse(out));
  expect(measurements[0]?.command).toContain('--invariant I-DUR');
});

test('a typo in "original" gets a suggestion', async () => {
  const { err } = await zablab(['run', 'basics/first-steps', '--against', 'orignal']);
  expect(err).toContain('Did you mean original?');
});

test('explain says where the runs diverge, even if both pass', async () => {
  const five = save(
    '5.yaml',
    'name: five\nensemble: { servers: 5 }\nclients: [{ name: alice }]\nscript: [until: all serving, alice: create /k 0]',
  );
  const { out } = await zablab(['explain', five, ...twoAcks(), '--against', 'original']);
  expect(out).toMatch(/identical through event \d+\.\n.*vent \d+ [^]*Outcome/);
});

test(
  "another checkout gets a built-in scenario's text, and an identical one can't be told apart",
  { tags: ['release'] },
  async () => {
    const { code, out } = await zablab(['run', 'failures/stale-sync', '--against', '.']);
    expect([code, out]).toEqual([0, expect.stringContaining("can't tell them apart")]);
  },
);

test("a violation that the scenario expects now fails if the original doesn't have it", async () => {
  const { code, out } = await zablab(['run', 'bugs/two-acks-suffice', ...twoAcks(), '--against', 'original']);
  expect([code, out]).toEqual([1, expect.stringMatching(/now fails +I-DUR/)]);
});

test.for(['run', 'explain', 'hunt'])('%s refuses the original of no change', async (command) => {
  expect(await zablab([command, 'failures/leader-crash', '--against', 'original'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('needs a change'),
  });
});

const runWith = (fields: Partial<SideRun>): SideRun => ({ ...CRASHED_RUN, seed: '1', isCrashed: false, ...fields });

test.for<[string, Partial<SideRun>, Partial<SideRun>, string[]]>([
  ['a fix gets credit', { violated: ['I-SYNC'] }, {}, ['now passes']],
  ['a failure on both sides is no difference', { unmet: ['a'] }, { unmet: ['a'] }, []],
  ['a new failure may hide the old one', { violated: ['I-SYNC'] }, { unmet: ['a'] }, ['now fails']],
  ['a crash fails', { unmet: ['a'] }, { isCrashed: true }, ['now fails']],
  ["a fixed bug's lines don't count", {}, { missed: ['I-SYNC'], unmet: ['a'] }, ['no longer reproduces']],
])('%s', ([, original, changed, verdicts]) => {
  const rows = compareChecks([{ original: runWith(original), changed: runWith(changed) }]);
  expect(rows.map(({ verdict }) => verdict)).toEqual(verdicts);
});

test.for<[string, number[]]>([
  ['higher', [6, 7, 8]],
  ['lower', [1, 2, 3]],
  ['unclear', [4, 6, 7]],
  ['same', [5, 5, 5]],
])('a measurement is %s', ([verdict, values]) => {
  const original = runWith({ measurements: { p50: 5 } });
  const pairs = values.map((p50) => ({ original, changed: runWith({ measurements: { p50 } }) }));
  expect(compareMeasurements(pairs, { p50: 'ms' })).toMatchObject([
    { verdict, changed: { median: { value: values[1] } } },
  ]);
});

const hunt = (...words: string[]) => zablab(['hunt', '--jobs', '1', '--no-shrink', ...words]);

test.for(['1..3', '1001..1003', '50001..50003'])('a hunt for stale reads finds one in seeds %s', async (seeds) => {
  const { out } = await hunt('--invariant', 'sync-reads', '--seeds', seeds, '--json');
  expect(JSON.parse(out)).toMatchObject({ strategy: 'syncs', found: [{ property: 'I-SYNC' }] });
});

test('a hunt gives no credit if the original passes too', async () => {
  const junit = join(newFolder(), 'hunt.xml');
  const words = ['--against', 'original', '--invariant', 'I-LEAD', '--runs', '1', '--junit', junit];
  const { code, out } = await hunt(...twoAcks(), ...words);
  expect(readFileSync(junit, 'utf8')).toMatch(/<skipped[^]*tell them apart/);
  expect([code, out]).toEqual([0, expect.stringMatching(/^Inconclusive: neither [^]*tell\s+them\s+apart/)]);
  expect(describeCredit({ runs: 9, differed: 2, firstSeed: 4 }, ['I-SYNC'])).toBe(
    'The original violates I-SYNC in 2 of 9 runs (first at seed 4), and your change in none.',
  );
});

test("a hunt from a lone client's script can't tell a change from the original by its stale reads", async () => {
  const one = save(
    'one.yaml',
    'name: one\nclients: [{ name: alice }]\nscript: [until: all serving, alice: create /k 0]',
  );
  const words = ['--from-script', '--against', 'original', '--invariant', 'sync-reads', '--runs', '1'];
  expect((await hunt(one, ...twoAcks(), ...words)).out).toMatch(/Inconclusive: neither [^]*tell\s+them\s+apart/);
});

test('a hunt calls a broken rule of the specification a departure', async () => {
  const four = save('four.yaml', 'name: four\nensemble: { servers: 4 }');
  const { out } = await hunt(four, ...twoAcks(), '--against', 'original', '--runs', '1', '--invariant', 'I-SPEC');
  expect(out).toMatch(/^Your change departs from Zab's specification \(I-SPEC\)[^]*The original doesn't violate/);
});
