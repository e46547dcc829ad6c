// The results that `explore` lists across a crash or a partition.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { exploreJson } from '../../../src/cli/explain/explore-json.ts';
import { readLink } from '../../../src/cli/io/link.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { repeats } from '../../support/sample.ts';

const SETUP = [{ until: 'all serving' }, { alice: 'create /x old' }, { bob: 'sync /' }, { wait: '10ms' }];
const BOB_ON_LEADER = [{ move: { client: 'bob', to: 's3' } }, { until: 'bob is connected to s3' }, { wait: '10ms' }];
const CUT_LEADER = { cut: ['s3 <> s1', 's3 <> s2'] };
const WRITE = [{ alice: 'set /x new' }, { until: 'alice is idle' }];
const SYNC_AND_READ = [{ bob: 'sync /x' }, { bob: 'get /x' }];
const THREE_ROWS = ['CONNECTIONLOSS, ok, "new"', 'CONNECTIONLOSS, ok, "old"', 'ok, ok, "new"'];

function question(
  race: object[],
  bounds = {},
  { setup = [], ...rest }: { setup?: object[]; clients?: unknown[]; seed?: number } = {},
) {
  const script = [...SETUP, ...setup, { say: 'Start' }, ...race];
  return JSON.stringify({
    mode: 'coarse',
    clients: ['alice', 'bob'],
    script,
    explore: { from: 'Start', ...bounds },
    ...rest,
  });
}

const replyOf = (text: string) => /→ (\S+)/.exec(text)?.[1] ?? text;

/** `--states 1` ends the search for violations at once, and leaves the list alone. */
async function list(stdin: string, ...flags: string[]) {
  const { code, out, err } = await zablab(['explore', '-', '--json', '--states', '1', ...flags], { stdin });
  expect({ code, err }).toEqual({ code: 0, err: '' });

  const results = exploreJson.parse(JSON.parse(out)).results!;
  const replies = results.rows.map(({ clients }) => clients.flatMap(({ sees }) => sees.map(replyOf)).join(', '));
  return { ...results, replies };
}

const BOB_ANYWHERE = { name: 'bob', servers: ['s1', 's2', 's3'] };
const QUESTIONS = {
  crash: question([...WRITE, ...SYNC_AND_READ], { crashes: 1, on: 'leader' }),
  partition: question(
    [CUT_LEADER, ...WRITE, ...SYNC_AND_READ],
    {},
    { setup: BOB_ON_LEADER, clients: ['alice', BOB_ANYWHERE] },
  ),
};

test.for(['crash', 'partition'] as const)(
  'a %s during a write has three results, each saved as a run with the same replies',
  { tags: ['release'] },
  async (name) => {
    const { replies, rows, complete, recovery } = await list(QUESTIONS[name], '--out', join(newFolder(), 'run.yaml'));
    expect(replies).toEqual(THREE_ROWS);
    expect({ complete, recovery }).toMatchObject({ complete: false, recovery: { timings: 1, finished: true } });

    for (const { clients, file, link } of rows) {
      const played = await zablab(['run', file!, '--level', 'story']);
      expect(played.code).toBe(0);
      for (const seen of clients.flatMap(({ sees }) => sees)) expect(played.out).toContain(seen);

      const text = readFileSync(file!, 'utf8');
      expect((await readLink(link!)).link.scenario).toEqual({ text });

      // A crash is noticed at once, and a partition after syncLimit.
      const waitedMs = parse(text).schedule.reduce(
        (sum: number, entry: { wait?: string }) => sum + Number.parseFloat(entry.wait ?? '0'),
        0,
      );

      expect(waitedMs).toBeLessThan(name === 'crash' ? 4000 : 16_000);
    }
  },
);

test.for([
  ['crash', { kill: 's3' }],
  ['partition', CUT_LEADER],
] as const)(
  'ordinary runs with a %s at a random time show only listed results',
  { tags: ['release'] },
  async ([name, fault]) => {
    const race = [...WRITE, ...SYNC_AND_READ];
    const bounds = name === 'crash' ? { crashes: 1, on: 's3' } : {};
    const { replies } = await list(question(name === 'crash' ? race : [fault, ...race], bounds));
    const seen = new Set<string>();

    // Any 40 consecutive seeds try every delay of the fault.
    for (let seed = 1; seed <= repeats(1000, 40); seed++) {
      const write = [
        { alice: 'set /x new', async: true },
        { wait: `${(seed * 7) % 40}ms` },
        fault,
        { until: 'alice is idle' },
      ];

      // Bob repeats his requests once the servers have recovered, in case the first ones lost their connection.
      const read = [{ until: 'bob is connected' }, ...SYNC_AND_READ];
      const script = [...SETUP, ...write, ...read, { wait: '15s' }, ...read];
      const stdin = JSON.stringify({ seed, clients: ['alice', 'bob'], network: { latency: '1ms..8ms' }, script });
      const { out } = await zablab(['run', '-', '--level', 'story'], { stdin });

      const [written] = out.match(/set \/x new → \S+/g)!.map(replyOf);
      const reads = out.match(/(?:sync|get) \/x → \S+/g)!.map(replyOf);
      const [synced, value] = reads.slice(0, 2).includes('CONNECTIONLOSS') ? reads.slice(2) : reads;
      seen.add([written, synced, value].join(', '));
    }

    // Whether a session outlasts a partition depends on the recovery's timing, as the manual says.
    const comparable = [...seen].filter((row) => name === 'crash' || !row.includes('SESSIONEXPIRED'));
    expect(replies).toEqual(expect.arrayContaining(comparable));
    expect([...seen]).toEqual(expect.arrayContaining(THREE_ROWS));
  },
);

test('a cut-off leader with a slow clock answers a sync with an old value', async () => {
  const setup = [...BOB_ON_LEADER, { clock: { server: 's3', speed: '50%' } }];
  const clients = [{ name: 'alice', servers: ['s1', 's2'] }, BOB_ANYWHERE];
  const { replies } = await list(question([CUT_LEADER, ...WRITE, ...SYNC_AND_READ], {}, { setup, clients }));
  expect(replies).toContain('ok, ok, "old"');
});

test('a read that loses its connection is repeated, and a write is not', { tags: ['release'] }, async () => {
  const { replies } = await list(
    question([{ alice: 'set -v 0 /x new' }, { alice: 'get /x' }], { crashes: 1, on: 'leader' }),
  );
  expect(replies).toEqual(['CONNECTIONLOSS, "new"', 'CONNECTIONLOSS, "old"', 'ok, "new"']);
});

test('clients are tried on each server although a fault is allowed', { tags: ['release'] }, async () => {
  // Seed 4 connects both clients to s2, where Bob can't miss Alice's write.
  const stdin = question([...WRITE, { bob: 'get /x' }], { crashes: 1, on: 's2' }, { seed: 4 });
  expect((await list(stdin)).replies).toContain('ok, "old"');
});

test('"on: leader" means the leader at the start, and needs one', async () => {
  const race = [{ alice: 'set /x new' }];
  const options = {
    setup: [{ kill: 's3' }, { until: 's2 is leader' }, { until: 'alice is connected to s1' }],
    clients: [{ name: 'alice', servers: 's1' }, 'bob'],
  };

  expect((await list(question(race, { crashes: 1, on: 's3' }, options))).replies).toEqual(['ok']);
  expect((await list(question(race, { crashes: 1, on: 'leader' }, options))).replies).toContain('CONNECTIONLOSS');

  const stdin = JSON.stringify({ explore: { crashes: 1, on: 'leader' } });
  expect(await zablab(['explore', '-'], { stdin })).toMatchObject({
    code: 2,
    err: expect.stringContaining('there is no leader'),
  });
});

test(
  'the list prints first and names its one timing, and the search for violations follows',
  { tags: ['release'] },
  async () => {
    const { out } = await zablab(['explore', 'models/leader-crashes', '--states', '50']);
    expect(out).toMatch(/^With one timing of the recovery, clients can see these 3 results:[^]*\nSearch incomplete/);
  },
);

test('a list that stops early in fine mode suggests coarse mode', async () => {
  const stdin = question([{ alice: 'set /x new' }], { crashes: 1, on: 'leader', depth: 1 });
  expect((await list(stdin, '--mode', 'fine')).warnings).toEqual([expect.stringContaining('--mode coarse')]);
  expect((await list(stdin)).warnings).toEqual(['The list stopped early.']);
});

test('a question that names no mode is listed in coarse mode', async () => {
  const { mode: _, ...plain } = JSON.parse(question([{ alice: 'set /x new' }], { crashes: 1, on: 'leader' }));
  const { replies, assumptions } = await list(JSON.stringify(plain));
  expect(replies).toEqual(['CONNECTIONLOSS', 'ok']);
  expect(assumptions).toContain('coarse mode');
});
