// `zablab serve --data` as its users run it.

import { spawnSync } from 'node:child_process';
import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { memoryTerminal, runInTerminal } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { tcpClient, type Call } from '../../support/tcp-client.ts';

async function serve(dir: string, ensemble = '{ servers: 3 }') {
  const printed = { out: '', err: '' };
  const interrupt = new AbortController();
  const interrupted = new Promise<void>((resolve) => interrupt.signal.addEventListener('abort', () => resolve()));
  const terminal = memoryTerminal(printed, { interrupt: interrupted, stdin: `name: data\nensemble: ${ensemble}\n` });
  const ended = runInTerminal(
    ['serve', '-', '--port', '0', '--control-port', '0', '--fast-start', '--data', dir],
    terminal,
  );
  const stop = (): Promise<number> => (interrupt.abort(), ended);
  onTestFinished(async () => void (await stop()));
  while (printed.out === '' && (await Promise.race([ended, pause(5, null)])) === null);
  const control = /control (\S+)\)/.exec(printed.out)?.[1] ?? '';
  const ports = async (): Promise<number[]> =>
    ((await (await fetch(`${control}/status`)).json()) as { servers: { port: number }[] }).servers.map(
      ({ port }) => port,
    );

  const call = async (server: number, operation: Call) => {
    const port = (await ports())[server - 1] ?? 0;
    for (; ; await pause(50)) {
      const client = await tcpClient(port);
      const closed = client.ended.then(() => null);
      // A server that's between two leaders closes new connections.
      if ((await Promise.race([client.handshake(), closed])) === null) continue;

      const reply = await Promise.race([client.call(operation), closed]);
      client.socket.destroy();
      return reply;
    }
  };

  return {
    printed,
    ended,
    stop,
    ports,
    call,
    fault: (script: string) =>
      fetch(`${control}/fault`, { method: 'POST', body: script }).then((response) => response.json()),
    create: (server: number, path: string) =>
      call(server, { op: 'create', path, data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' }),
    list: async (server: number) =>
      JSON.stringify((await call(server, { op: 'getChildren', path: '/', watch: false }))?.result),
  };
}

async function written(ensemble?: string): Promise<string> {
  const dir = newFolder();
  const first = await serve(dir, ensemble);
  await first.create(1, '/kept');
  await first.stop();
  return dir;
}

async function refusal(dir: string, ensemble?: string): Promise<string> {
  const { ended, printed } = await serve(dir, ensemble);
  expect(printed.out).toBe('');
  expect(await ended).toBe(2);
  return printed.err;
}

const RECONFIG = '{ servers: 3, reconfigEnabled: true, skipACL: true }';

test('a second serve is refused while the first runs, and no lock is left afterward', async () => {
  const dir = newFolder();
  const first = await serve(dir);
  expect(await refusal(dir)).toContain('already being served');
  await first.stop();
  expect(readdirSync(dir).sort()).toEqual(['s1', 's2', 's3', 'servers.json']);
});

test("the lock of a live process or another host is respected, and a dead process's lock is taken over", async () => {
  const dir = await written();
  const host = hostname().replace(/[^\w.-]/g, '_');
  for (const [lock, words] of [
    [`.lock.${process.ppid}.0.${host}`, `process ${process.ppid}`],
    ['.lock.1.0.elsewhere', 'on elsewhere'],
  ] as const) {
    writeFileSync(join(dir, lock), '');
    expect(await refusal(dir)).toContain(words);
    rmSync(join(dir, lock));
  }

  writeFileSync(join(dir, `.lock.${spawnSync(process.execPath, ['-e', '']).pid}.0.${host}`), '');
  expect(await (await serve(dir)).list(1)).toContain('kept');
});

test.for([
  ['holds its kernel lock', ' flock', true, 'in use by another `zablab serve` (in another container)'],
  ['has no kernel lock to check', '', false, 'has stopped, delete'],
  ['has died', ' flock', false, null],
] as const)(
  'the lock of a process in another container with the same host name, which %s',
  async ([, mark, isHeld, words]) => {
    const dir = await written();
    // In that container, the process has the same ID as this one.
    const path = join(dir, `.lock.${process.pid}.1.${hostname().replace(/[^\w.-]/g, '_')}`);
    writeFileSync(path, `pid:[1]${mark}`);
    const handle = openSync(path, 'r');
    onTestFinished(() => closeSync(handle));
    if (isHeld) {
      expect(spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', handle] }).status).toBe(0);
    }

    if (words === null) expect(await (await serve(dir)).list(1)).toContain('kept');
    else expect(await refusal(dir)).toContain(words);
  },
);

test.for([
  [['s2'], 'The other servers have a quorum'],
  [['s1', 's2', 's3'], 'from a backup'],
] as const)('damaged logs on %j are named, with a remedy', async ([names, remedy]) => {
  const dir = await written();
  const logs = names.map((name) => join(dir, name, 'version-2', 'log.100000001'));
  for (const path of logs) writeFileSync(path, readFileSync(path, 'latin1').replace('/kept', '/kepd'), 'latin1');
  const { printed } = await serve(dir);
  expect(printed.err.match(/s\d(?= fails to start)/g)).toEqual(names);
  for (const path of logs) expect(printed.err).toContain(path);
  expect(printed.err).toContain(remedy);
});

test('an ensemble that has moved to added servers comes back on them', async () => {
  const dir = newFolder();
  const first = await serve(dir, RECONFIG);
  await first.fault('[add: s4, add: s5, until: all serving]');
  const ports = await first.ports();
  const members = [4, 5]
    .map((sid) => `server.${sid}=s${sid}:2888:3888:participant;127.0.0.1:${ports[sid - 1]}`)
    .join(',');
  await first.call(4, {
    op: 'reconfig',
    joiningServers: members,
    leavingServers: null,
    newMembers: null,
    curConfigId: -1,
  });

  await first.fault('[wait: 1s, until: all serving]');
  await first.call(4, {
    op: 'reconfig',
    joiningServers: null,
    leavingServers: '1,2,3',
    newMembers: null,
    curConfigId: -1,
  });

  await first.fault('[wait: 1s, remove: s1, kill: s2, kill: s3, until: s4 serving]');
  expect(await first.create(4, '/after-the-move')).toMatchObject({ error: 'OK' });
  await first.stop();
  expect(readFileSync(join(dir, 's4', 'zoo.cfg.dynamic'), 'utf8')).toMatch(
    /^server\.4=.*\nserver\.5=.*\nversion=\w+\n$/,
  );

  const second = await serve(dir, RECONFIG);
  expect(await second.list(5)).toContain('after-the-move');
  expect(await second.list(4)).toContain('after-the-move');
  await second.stop();
  expect(await refusal(dir)).toContain('reconfigEnabled');
});

test('with --port 0, an added server gets another port if the next one is taken', async () => {
  const { ports, fault, list } = await serve(newFolder(), RECONFIG);
  const next = (await ports())[2]! + 1;
  const other = createServer();
  onTestFinished(() => void other.close());
  await new Promise((resolve) => other.on('listening', resolve).on('error', resolve).listen(next, '127.0.0.1'));
  await fault('[add: s4, until: all serving]');
  expect(other.listening && (await ports())[3] === next).toBe(false);
  expect(await list(4)).toContain('zookeeper');
});

test('directories of servers outside the ensemble are refused if they hold newer writes', async () => {
  const dir = await written();
  cpSync(join(dir, 's1'), join(dir, 's4'), { recursive: true });
  const same = await serve(dir);
  await same.stop();
  expect(same.printed.err).toContain(`ignoring ${join(dir, 's4')}`);
  for (const name of ['s1', 's2', 's3']) rmSync(join(dir, name), { recursive: true });
  expect(await refusal(dir)).toContain(join(dir, 's4'));
});

test("wipe deletes a real server's compressed snapshots too", async () => {
  const dir = newFolder();
  cpSync('test/datadir/fixtures/3.9.5-gz', join(dir, 's1'), { recursive: true });
  const first = await serve(dir, '{ servers: 1 }');
  await first.fault('[kill: s1, wipe: s1, wait: 100ms]');
  expect(readdirSync(join(dir, 's1', 'version-2'))).toEqual([]);
  await first.fault('[start: s1, until: all serving]');
  await first.create(1, '/new');
  const served = await first.list(1);
  await first.stop();
  expect(await (await serve(dir, '{ servers: 1 }')).list(1)).toBe(served);
});

test("another server's myid and a bare dataDir are refused and left as they are", async () => {
  const dir = await written();
  expect(await refusal(join(dir, 's1'))).toContain("single server's data directory");
  writeFileSync(join(dir, 's1', 'myid'), '11\n');
  expect(await refusal(dir)).toContain('says "11"');
  expect(readFileSync(join(dir, 's1', 'myid'), 'utf8')).toBe('11\n');
});

test('a failed write stops serve with one error and leaves nothing that a real server would read', async () => {
  const dir = await written();
  const served = await serve(dir);
  const before = readdirSync(join(dir, 's1', 'version-2'));
  mkdirSync(join(dir, 's1', 'version-2', 'log.200000001', 'in-the-way'), { recursive: true });
  served.create(1, '/unsaved').catch(() => undefined);
  expect(await served.ended).toBe(2);
  expect(served.printed.err.match(/can't write/g)).toHaveLength(1);
  expect(readdirSync(join(dir, 's1'))).toEqual(['myid', 'version-2']);
  expect(readdirSync(join(dir, 's1', 'version-2')).filter((name) => !before.includes(name))).toEqual(['log.200000001']);
});

test('a directory of version 0.2.0 opens, and its unfinished temporary file is removed', async () => {
  const dir = newFolder();
  cpSync('test/kept/serve-data', dir, { recursive: true });
  const unfinished = join(dir, 's1', 'version-2', 'log.200000001.new');
  writeFileSync(unfinished, '');
  expect(await (await serve(dir)).list(1)).toContain('kept');
  expect(existsSync(unfinished)).toBe(false);
});

test('a directory of version 0.3.0 opens with the server that its servers.json adds', async () => {
  const dir = newFolder();
  cpSync('test/kept/serve-data-0.3.0', dir, { recursive: true });
  const served = await serve(dir, RECONFIG);
  expect(await served.ports()).toHaveLength(4);
  expect(await served.list(4)).toContain('kept');
});

test('a directory of version 0.4.0 opens', async () => {
  const dir = newFolder();
  cpSync('test/kept/serve-data-0.4.0', dir, { recursive: true });
  expect(await (await serve(dir)).list(1)).toContain('kept');
});
