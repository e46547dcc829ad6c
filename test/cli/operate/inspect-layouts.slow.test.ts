// Data directories as operators really have them: split in two, incomplete, or from ZooKeeper 3.4.

import { cpSync, globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inspectJson } from '../../../src/cli/operate/inspect-json.ts';
import { readTxnLog, encodeTxnLog } from '../../../src/datadir/log-file.ts';
import { bodyOf } from '../../../src/zookeeper/server/tree/txn-body.ts';
import { fixtures } from '../../datadir/files.ts';
import { zablab } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';

const zk1 = `${fixtures}3.8.0-separate-logs`;
const NAMES = ['s1', 's2', 's3'];
const inspect = async (...args: readonly string[]) =>
  inspectJson.parse(JSON.parse((await zablab(['inspect', ...args, '--json'])).out));

/** Copies three servers into `top`, with the logs wherever `logsOf` says. */
function split(top: string, logsOf: (name: string) => string): void {
  for (const name of NAMES) {
    const from = `${fixtures}3.8.0-leader-killed/${name}`;
    cpSync(from, join(top, name, 'data'), { recursive: true, filter: (path) => !/\/log\.\w+$/.test(path) });
    cpSync(from, join(top, logsOf(name)), { recursive: true, filter: (path) => !/snapshot\.\w+$|Epoch$/.test(path) });
  }
}

test.for([[`${zk1}/data`, `${zk1}/datalog`], [`${zk1}/datalog/`, `${zk1}/data/version-2`], [zk1]])(
  'a dataDir and its dataLogDir are one server (%#)',
  async (paths) => {
    expect(await inspect(...paths)).toMatchObject({
      warnings: [],
      servers: [{ name: 's1', start: { replayed: 11, lastZxid: '200000002' } }],
    });
  },
);

test('a server with swapped directories stays down, and the others elect a leader', async () => {
  const top = newFolder();
  split(top, (name) => `${name}/datalog`);
  rmSync(join(top, 's3/data/myid'), { force: true });
  writeFileSync(join(top, 's3/datalog/myid'), '3');
  const { leader, servers } = await inspect(...NAMES.map((name) => join(top, name)));
  expect([leader, servers[2]?.start.refusal]).toEqual([
    's2',
    expect.stringContaining('Log directory has snapshot files'),
  ]);

  expect(await inspect(join(top, 's3/datalog'), join(top, 's3/data'))).toMatchObject({
    leader: null,
    servers: [{ name: 's3' }],
  });
});

function copyOfThree(): string {
  const top = newFolder();
  cpSync('test/kept/serve-data', top, { recursive: true });
  return top;
}

test.for(['s3/version-2', 's3/version-2/*'])('a server without %s starts empty, and still votes', async (gone) => {
  const top = copyOfThree();
  rmSync(join(top, 's3/version-2'), { recursive: true });
  if (gone.endsWith('*')) mkdirSync(join(top, 's3/version-2'));
  expect(await inspect(top)).toMatchObject({
    leader: 's2',
    warnings: ['s3 has no data, so it starts empty.'],
    servers: { length: 3 },
  });

  expect(await zablab(['inspect', join(top, 's3')])).toMatchObject({ code: 2 });
});

test('a directory that is named twice is one server, and two with the same myid get a warning', async () => {
  const top = copyOfThree();
  const { out, err } = await zablab(['inspect', top, join(top, 's1', 'version-2'), '--json']);
  expect([inspectJson.parse(JSON.parse(out)).servers.length, err]).toEqual([
    3,
    expect.stringContaining('s1 is named twice'),
  ]);

  writeFileSync(join(top, 's2/myid'), '1');
  expect((await inspect(join(top, 's1'), join(top, 's2'))).warnings).toEqual([
    expect.stringContaining('has the same myid as s1'),
  ]);
});

test("the directories that inspect doesn't use are named", async () => {
  const top = copyOfThree();
  cpSync(join(top, 's2/version-2'), join(top, 's1/backup/version-2'), { recursive: true });
  mkdirSync(join(top, 's4'));
  expect((await zablab(['inspect', top])).err).toContain(`skipped ${join(top, 's1/backup')} and ${join(top, 's4')}.`);
});

test('logs that were left in the dataDir are reported', async () => {
  const top = newFolder();
  cpSync(zk1, top, { recursive: true });
  cpSync(join(top, 'datalog/version-2/log.100000001'), join(top, 'data/version-2/log.100000001'));
  renameSync(join(top, 'datalog/version-2/log.100000001'), join(top, 'datalog/version-2/log.300000001'));
  expect((await inspect(top)).servers).toMatchObject([
    { start: { refusal: expect.stringContaining('Snapshot directory has log files') } },
  ]);
});

test('half of a server gets a warning that asks for the other half', async () => {
  expect((await zablab(['inspect', `${zk1}/data`])).out).toMatch(/Warning: s1 has reached epoch 2[^]*dataLogDir/);
  expect((await inspect(`${zk1}/datalog`)).warnings[0]).toContain('add its dataDir');
});

test('three split servers elect the same leader as the same files in one directory each', async () => {
  const [siblings, apart] = [newFolder(), newFolder()];
  split(siblings, (name) => `${name}/datalog`);
  split(apart, (name) => `logs/${name}`);
  expect(await inspect(...NAMES.map((name) => join(siblings, name)))).toMatchObject({ leader: 's3', warnings: [] });
  expect(
    await inspect(...NAMES.map((name) => join(apart, name, 'data')), ...NAMES.map((name) => join(apart, 'logs', name))),
  ).toMatchObject({ leader: 's3', warnings: [] });

  expect((await inspect(...NAMES.map((name) => join(siblings, name, 'data')))).warnings).toHaveLength(3);
});

test.for([
  ['notes.txt', 'zablab logs'],
  ['backup.tgz', 'Extract'],
  ['zookeeper.log', 'zablab logs'],
])('%s is rejected', async ([name = '', hint = '']) => {
  const path = join(newFolder(), name);
  writeFileSync(path, 'text');
  expect(await zablab(['inspect', path])).toMatchObject({ code: 2, out: '', err: expect.stringContaining(hint) });
});

test('servers from 3.4 without a snapshot start, with a warning about upgrading', async () => {
  const top = newFolder();
  for (const name of NAMES) {
    const home = join(top, name, 'version-2');
    cpSync(`${fixtures}3.4.14/version-2`, home, {
      recursive: true,
      filter: (path) => name === 's1' || !path.includes('snapshot.'),
    });
    for (const file of ['currentEpoch', 'acceptedEpoch']) writeFileSync(join(home, file), '0');
  }
  const { preset, leader, warnings } = await inspect(...NAMES.map((name) => join(top, name)));
  expect([preset, leader, warnings]).toEqual([
    '3.4.14',
    's3',
    [expect.stringMatching(/s2, s3 have no snapshot.*snapshot\.trust\.empty/)],
  ]);
});

test('a gap in a log is named by the transactions on both sides of it', async () => {
  const top = newFolder();
  cpSync(zk1, top, { recursive: true });
  const log = join(top, 'datalog/version-2/log.100000001');
  const { txns } = readTxnLog([readFileSync(log)].values());
  writeFileSync(log, encodeTxnLog(txns.filter((_, i) => i !== 2 && i !== 3)));
  expect((await inspect(top, '--preset', '3.9.4')).servers[0]?.start.refusal).toContain('between 1.2 and 1.5');
  writeFileSync(log, encodeTxnLog(txns.slice(4)));
  expect((await inspect(top)).warnings).toEqual([expect.stringContaining('between 0.0 and 1.5')]);
});

test('data beyond the limit is refused, and --max-size raises it', async () => {
  expect(await zablab(['inspect', zk1, '--max-size', '0.001'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('--max-size'),
  });
  expect(await zablab(['inspect', zk1, '--max-size', '1'])).toMatchObject({ code: 0 });
});

test('a scenario starts from split directories, and its conditions can name their znodes', async () => {
  const top = newFolder();
  split(top, (name) => (name === 's3' ? 'elsewhere' : `${name}/datalog`));
  const { txns } = readTxnLog([readFileSync(join(top, 's1/datalog/version-2/log.100000001'))].values());
  const [path] = txns
    .map(bodyOf)
    .flatMap((body) => (body.type === 'create' || body.type === 'create2' ? [body.path] : []));
  const servers = '[{ name: s1, data: s1 }, { name: s2, data: s2 }, { name: s3, data: s3/data, dataLog: elsewhere }]';
  writeFileSync(
    join(top, 'run.yaml'),
    `name: Split\nensemble: { servers: ${servers} }\nscript:\n  - until: all serving\n  - until: ${path} exists on all\n`,
  );

  expect(await zablab(['run', join(top, 'run.yaml')])).toMatchObject({ code: 0, err: '' });
  rmSync(join(top, 's2/datalog'), { recursive: true });
  mkdirSync(join(top, 's2/datalog'));
  expect((await zablab(['run', join(top, 'run.yaml')])).err).toMatch(/warning: s2 .* no transaction logs/);
});

test.for([[['s1']], [NAMES]])(
  'servers with only their epochs get a warning and a prediction: %j',
  async ([bare = []]) => {
    const top = copyOfThree();
    for (const name of bare) {
      for (const file of globSync(join(top, name, 'version-2/{log,snapshot}.*'))) rmSync(file);
    }

    const { leader, warnings } = await inspect(...NAMES.map((name) => join(top, name)));
    expect(leader).not.toBeNull();
    expect(warnings).toEqual(bare.map((name) => expect.stringMatching(`^${name} .* no transaction logs`)));
  },
);

test("a standalone server's next start has no leader and no epoch", async () => {
  const { out } = await zablab(['inspect', `${fixtures}3.5.10`]);
  expect(out).toContain('s1 starts in standalone mode');
  expect(out).not.toMatch(/leader|epoch/);
});
