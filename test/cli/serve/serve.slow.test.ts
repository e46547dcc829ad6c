import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { bytesOfUtf8 } from '../../../src/base/bytes.ts';
import { OPEN_ACL_UNSAFE } from '../../../src/zookeeper/server/protocol.ts';
import { memoryTerminal, zablab, type Ran, runInTerminal } from '../../support/command-line.ts';
import { newFolder } from '../../support/folder.ts';
import { expectAnswers, type Answered } from '../../support/messages.ts';
import { withoutStalls } from '../../support/stalls.ts';
import { tcpClient } from '../../support/tcp-client.ts';

const folder = newFolder();

function fileOf(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

interface Command {
  readonly ports: readonly number[];
  readonly control: string;
  readonly printed: { readonly out: string; readonly err: string };
  /** Sends Ctrl-C, and resolves to the output and exit code. */
  readonly stop: () => Promise<Ran>;
}

/** Starts `zablab serve` on free ports and waits until it is ready. */
async function serve(...argv: string[]): Promise<Command> {
  const printed = { out: '', err: '' };
  const { promise: interrupted, resolve: interrupt } = Promise.withResolvers<void>();
  const command = runInTerminal(
    ['serve', '--port', '0', '--control-port', '0', ...argv],
    memoryTerminal(printed, { interrupt: interrupted }),
  );

  const ended = command.then((code) => code);
  while (printed.out === '' && (await Promise.race([ended, pause(5, null)])) === null);
  return {
    printed,
    ports: [...printed.out.matchAll(/127\.0\.0\.1:(\d+)[, ]/g)].map(([, port]) => Number(port)),
    control: /control (\S+)\)/.exec(printed.out)?.[1] ?? '',
    stop: async () => {
      interrupt();
      return { code: await command, out: printed.out, err: withoutStalls(printed.err) };
    },
  };
}

async function writeOn(port: number): Promise<string> {
  const client = await tcpClient(port);
  await client.handshake();
  const data = bytesOfUtf8('x');
  const { error } = await client.call({
    op: 'create',
    path: '/a',
    data,
    acl: OPEN_ACL_UNSAFE,
    mode: 'PERSISTENT_SEQUENTIAL',
  });

  client.socket.destroy();
  return error;
}

describe('zablab serve', () => {
  test('announces three ready servers in one line, serves clients, and stops on Ctrl-C', async () => {
    const command = await serve();
    expect(command.printed.out).toMatch(
      /^.* (127\.0\.0\.1:\d+,?){3} \(leader s3, control http:\/\/127\.0\.0\.1:\d+\)\n$/,
    );

    expect(await writeOn(command.ports[0] ?? 0)).toBe('OK');
    expect(await command.stop()).toMatchObject({ code: 130, err: '' });
    await expect(tcpClient(command.ports[0] ?? 0)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });

  test('serves what a zoo.cfg describes, and warns of an unknown setting', async () => {
    const cfg = fileOf(
      'zoo.cfg',
      'tickTime=500\ninitLimit=5\nsyncLimit=5\nserver.4=a:1:2\nserver.5=b:1:2\nserver.6=c:1:2\nnonsense=1\n',
    );

    const command = await serve(cfg, '-Dzookeeper.skipACL=yes');
    expect(command.printed.out).toContain('(leader s6, ');
    expect(command.printed.err).toContain(`zablab: ${cfg}:7: nonsense `);
    expect(await writeOn(command.ports[1] ?? 0)).toBe('OK');
    await command.stop();
  });

  test("runs a scenario's script while clients are connected", async () => {
    const scenario = fileOf(
      'play.yaml',
      'name: play\nscript:\n  - until: leader elected\n  - kill: leader\n  - until: leader elected\n  - say: over\n',
    );

    const command = await serve(scenario);
    await until(async () => (await zablab(['fault', '--control', command.control])).out.startsWith('s2 is the leader'));
    expect(await writeOn(command.ports[1] ?? 0)).toBe('OK');
    await command.stop();
  });

  test('exits with 2 when its port is in use', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => void other.listen(0, '127.0.0.1', resolve));
    const { port } = other.address() as AddressInfo;
    const { code, err } = await zablab(['serve', '--port', String(port), '--control-port', '0']);
    expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(`port ${port}: `) });
    other.close();
  });
});

describe('zablab fault', () => {
  test('shows server status and executes a script line', async () => {
    const command = await serve();
    const fault = (...words: string[]): Promise<Ran> => zablab(['fault', ...words, '--control', command.control]);
    const answers: Answered[] = [];
    const say = async (line: string, code: number): Promise<void> => {
      const ran = await fault(line);
      expect({ line, code: ran.code }).toEqual({ line, code });
      answers.push({ what: `zablab fault '${line}'`, answer: ran.out + ran.err });
    };

    const { out } = await fault('status');
    expect(out).toMatch(
      /^s3 is the leader, 0 connections\n(  s\d  127\.0\.0\.1:\d+ +\w+ +epoch 1 +zxid \d+\.\d+\n){3}$/,
    );

    expect(await fault('kill:', 'leader')).toMatchObject({ code: 0, err: '' });
    await say('kill: s3', 0);
    await until(async () => (await fault()).out.startsWith('s2 is the leader'));
    expect((await fault()).out).toMatch(/\n  s3  127\.0\.0\.1:\d+  down /);
    await say('start: s3', 0);
    await say('start: s3', 0);
    expect(JSON.parse((await fault('start: s3', '--json')).out)).toMatchObject({
      applied: false,
      already: true,
    });

    await say('kill: lader', 2);
    await say('kill: outside', 2);
    await say('partition: [[s1, outside], [s2, s3]]', 0);
    await say('heal: all', 0);
    expect(JSON.parse((await fault('status', '--json')).out)).toMatchObject({
      formatVersion: 1,
      servers: [{ name: 's1' }, {}, {}],
    });

    await command.stop();
    await expectAnswers('cli/fault.txt', answers);
  });
});

describe('the control endpoint', () => {
  test('rejects cross-origin and malformed requests', async () => {
    const command = await serve();
    const ask = async (path: string, init: RequestInit): Promise<number> =>
      (await fetch(new URL(path, command.control), init)).status;
    expect(await ask('/fault', { method: 'POST', body: 'kill: s1', headers: { origin: 'http://example.org' } })).toBe(
      403,
    );

    expect(await ask('/fault', { method: 'GET' })).toBe(405);
    expect(await ask('/fault', { method: 'POST', body: '' })).toBe(400);
    expect(await ask('/fault', { method: 'POST', body: `kill: ${'s'.repeat(100_000)}` })).toBe(413);
    expect(await ask('/nothing', {})).toBe(404);
    expect(await ask('/fault', { method: 'POST', body: '{"kill":"s1"}' })).toBe(200);
    await command.stop();
  });
});

describe('POST /reset', () => {
  interface Reset {
    readonly recording: string;
    readonly connectString: string;
    readonly apps: Record<string, string>;
    readonly error?: string;
  }

  const reset = async ({ control }: Command): Promise<Reset> =>
    (await (await fetch(`${control}/reset`, { method: 'POST' })).json()) as Reset;
  const firstPort = (hosts = ''): number => Number(/:(\d+)/.exec(hosts)?.[1]);

  test('ends the recording, and drops data, sessions, and faults', async () => {
    const file = join(folder, 'reset.ndjson');
    const command = await serve('--record', file, '--app', 'shop');
    const old = await tcpClient(command.ports[0] ?? 0);
    const session = await old.handshake();
    await old.call({ op: 'create', path: '/old', data: null, acl: OPEN_ACL_UNSAFE, mode: 'PERSISTENT' });
    await zablab(['fault', '[kill: s2, kill: s3, cut-off: shop]', '--control', command.control]);
    const [first, second] = await Promise.all([reset(command), reset(command)]);
    await old.ended;
    expect([first.recording, second.recording].toSorted()).toEqual([join(folder, 'reset.2.ndjson'), file]);
    expect((await zablab(['replay', file])).out).toContain('The replay matches the recording.');

    const { apps, connectString } = await reset(command);
    const fresh = await tcpClient(firstPort(apps['shop']));
    expect((await fresh.handshake()).session).not.toBe(session.session);
    expect(await fresh.call({ op: 'exists', path: '/old', watch: false })).toMatchObject({ error: 'NONODE' });
    expect(await writeOn(firstPort(connectString))).toBe('OK');
    await command.stop();
    await fresh.ended;
    expect((await zablab(['run', join(folder, 'reset.4.ndjson'), '--client', 'shop'])).out).toContain(
      'shop: 1 session, 1 request',
    );
  });

  test('refuses to drop stored data', async () => {
    const command = await serve('--data', join(folder, 'kept-data'));
    expect((await reset(command)).error).toContain("--data can't be reset");
    expect(await writeOn(command.ports[0] ?? 0)).toBe('OK');
    await command.stop();
  });
});

test('replay of a served session reports whether the run is the same', async () => {
  const file = join(folder, 'session.ndjson');
  const command = await serve('--record', file);
  expect(await writeOn(command.ports[0] ?? 0)).toBe('OK');
  await zablab(['fault', 'kill: leader', '--control', command.control]);
  await command.stop();
  const again = await zablab(['replay', file]);
  expect(again).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^The replay matches the recording\.\n[^]*trace [0-9a-f]{16}\n$/),
  });

  const json = JSON.parse((await zablab(['replay', file, '--json'])).out);
  expect(json).toMatchObject({ formatVersion: 1, same: true, traceHash: json.expectedTraceHash });
  const unfinished = fileOf('unfinished.ndjson', readFileSync(file, 'utf8').replace(/^\{"events":.*\n/m, ''));
  expect(await zablab(['replay', unfinished, '--json'])).toMatchObject({
    code: 0,
    out: expect.stringContaining('"same": null'),
  });

  const changed = fileOf('changed.ndjson', readFileSync(file, 'utf8').replace(json.traceHash, '0123456789abcdef'));
  expect(await zablab(['replay', changed])).toMatchObject({
    code: 1,
    out: expect.stringMatching(/had diverged .* 0123/),
  });
});

async function until(holds: () => Promise<boolean>): Promise<void> {
  while (!(await holds())) await pause(20);
}
