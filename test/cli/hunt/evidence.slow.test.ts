// What a hunt says about the strength of its evidence, and which bugs it blames.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { huntJson, type HuntJson } from '../../../src/cli/hunt/json.ts';
import { nextSeedLines } from '../../../src/cli/hunt/scope.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { sampleOf } from '../../support/sample.ts';

async function hunt(folder: string, flags: string): Promise<HuntJson> {
  return huntJson.parse(
    JSON.parse((await zablab(['hunt', ...flags.split(' '), '--jobs', '1', '--json', '--out', folder])).out),
  );
}

/** Returns the report of a saved hunt, after changing its hunt.json. */
async function report(folder: string, change: (json: HuntJson) => Partial<HuntJson> = () => ({})): Promise<string> {
  const copy = newFolder();
  cpSync(folder, copy, { recursive: true });
  const json = huntJson.parse(JSON.parse(readFileSync(join(copy, 'hunt.json'), 'utf8')));
  writeFileSync(join(copy, 'hunt.json'), JSON.stringify({ ...json, ...change(json) }));
  return (await zablab(['hunt', '--merge', copy, '--level', 'detail'])).out.replaceAll(/\s+/g, ' ');
}

const EARLY_ACK = '--bug ack-before-fsync --strategy mixed --seeds 500..520';

const RULE_BREAKERS = [
  { bug: 'commit-with-minority', brokenRule: 'I-DUR', flags: '--bug commit-with-minority --runs 9' },
  { bug: 'ack-before-fsync', brokenRule: 'I-SPEC', flags: EARLY_ACK },
];

test.for(sampleOf(RULE_BREAKERS, 1))(
  'a hunt extends the rule that $bug breaks into harm, and says so',
  { tags: ['release'] },
  async ({ bug, brokenRule, flags }) => {
    const folder = newFolder();
    const [found] = (await hunt(folder, flags)).found;
    expect(found).toMatchObject({ property: 'I-LOSS', brokenRule, mutations: [bug], shrunk: true });
    const replayed = await zablab(['replay', '-'], { stdin: found?.repro ?? '' });
    expect(replayed.out.replaceAll(/\s+/g, ' ')).toContain(`: ${found?.sentence}`);
    expect(found?.sentence).toContain('without committed transaction');
    expect(await report(folder)).toContain(`(I-LOSS) ${found?.sentence}. Cause: ${bug}`);
    expect(await report(folder)).toContain(`That run violated ${brokenRule}`);
  },
);

test('a hunt says when it has only a broken rule, and that an unknown violation may be a false alarm', async () => {
  const folder = newFolder();
  await hunt(folder, `${EARLY_ACK} --no-shrink`);
  const plain = await report(folder);
  expect(plain).toMatch(/ breaks the condition .* A server broke a rule, but the hunt didn't search for harm/);
  expect(plain).not.toContain('false alarm');
  const unknown = await report(folder, ({ found }) => ({
    found: found.map((each) => ({ ...each, mutations: [], mutation: null, harmlessRuns: 101 })),
  }));
  expect(unknown).toMatch(
    /101 more runs showed no harm to a client\. Other runs might\. No known bug explains it\. If you edited the source.* may be a false alarm/,
  );

  expect(
    await report(folder, ({ found }) => ({
      mutations: [],
      found: found.map((each) => ({ ...each, mutations: [], seed: 5, harmlessRuns: 1101 })),
    })),
  ).toContain('To search longer, hunt with `--seeds 1006..2005`');

  const sync = await report(folder, ({ found }) => ({
    found: found.map((each) => ({ ...each, mutations: [], property: 'I-SYNC' })),
  }));
  expect([sync.includes('failures/stale-sync'), sync.includes('false alarm')]).toEqual([true, false]);
});

test("a hunt doesn't turn off a bug that only changes a seed's timing", async () => {
  const folder = newFolder();
  const { found, chunks, missed } = await hunt(
    folder,
    '--preset 3.9.4 --strategy mixed --seeds 941000015..941000016 --no-shrink',
  );

  expect(found[0]?.mutations).toHaveLength(1);
  expect(chunks.flatMap(({ without }) => without)).toEqual(found[0]?.mutations);

  // Earlier versions saved such hunts.
  const [off = ''] = missed ?? [];
  const text = await report(folder, (json) => ({ chunks: json.chunks.map((chunk) => ({ ...chunk, without: [off] })) }));
  expect(text.slice(text.indexOf(off) - 42)).toMatch(/^Not found, but turned off for some seeds: /);
});

test('a hunt without --seeds says which seeds it ran and how to continue', async () => {
  const folder = newFolder();
  const { runs } = await hunt(folder, '--budget 1ms --strategy episodes');
  expect(await report(folder)).toContain(
    `Ran seeds 1..${runs}. To continue with new ones, add \`--seeds ${runs + 1}..${runs + 1000}\`.`,
  );
  expect(await report(folder, () => ({ seeds: { first: 1, last: runs } }))).not.toContain('To continue');
});

test.for([
  ['a chunk that stopped early', '1..3 17..32', {}, 4],
  ['a chunk that never reported', '1..16 33..48', {}, 17],
  ["a shard's chunks", '1..16 33..48', { shard: '1/2' }, 65],
  ["a shard's chunk that stopped early", '1..16 33..35 65..70', { shard: '1/2' }, 33],
  ["a later shard's", '17..32 49..51', { shard: '2/2' }, 33],
] as const)('the advice to continue skips no seed after %s', ([, ranges, request, next]) => {
  const chunks = ranges.split(' ').map((range) => ({ first: parseInt(range), last: Number(range.split('..')[1]) }));
  const runs = chunks.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const adviceFor = (strategy: string) =>
    nextSeedLines({ runs, chunks, strategy, found: [], seeds: null, mutations: [] } as unknown as HuntJson, request)[0];

  const shards = 'shard' in request ? 2 : 1;
  const wording = next > chunks.at(-1)!.last ? 'with new ones' : 'without a gap';
  expect(adviceFor('thorough')).toContain(
    `To continue ${wording}, add \`--seeds ${next}..${next + shards * 1000 - 1}\``,
  );
  expect(adviceFor('application')).toContain(`--seeds ${next}..${next + shards * 32 - 1}\``);
});

test("a release's count leaves out exactly the bugs that its list marks as not expected in production", async () => {
  const folder = newFolder();
  await hunt(folder, `${EARLY_ACK} --no-shrink`);
  const ids = ['ZOOKEEPER-2003', 'trunc-snapshot-not-fsynced', 'truncation-across-epochs', 'log-kept-beyond-snapshot'];
  const text = await report(folder, ({ found: [one] }) => ({
    preset: '3.9.5',
    mutations: [],
    found: ids.map((id) => ({ ...one!, mutation: id, mutations: [id] })),
  }));

  expect(text).toMatch(
    /^Found 2 of the \d+ known bugs in 3.9.5\. The hunt also found 2 bugs that aren't expected in production\./,
  );

  expect(text.split('Cause:')[0]!.match(/\(not expected in production/g)).toHaveLength(2);
});
