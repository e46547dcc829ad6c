// An ensemble that exceeds the memory of its process. It warns first, then exits with the cause and the remedy instead
// of the engine's stack trace.

import { type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bytesOfUtf8 } from '../../src/base/bytes.ts';
import { own } from '../../src/base/parts.ts';
import { makeEnsemble } from '../../src/ensemble/ensemble.ts';
import { makeEnsembleSpec } from '../../src/ensemble/spec.ts';
import { watchResourceLimits } from '../../src/gateway/limits.ts';
import { OPEN_ACL_UNSAFE } from '../../src/zookeeper/server/protocol.ts';
import { newFolder } from '../support/folder.ts';
import { runNode, startNode } from '../support/node-process.ts';
import { tcpClient, type Call } from '../support/tcp-client.ts';

/** Each value differs, because equal ones share their memory when a directory is opened again. */
const createLarge = (n: number): Call => ({
  op: 'create',
  path: '/large-',
  data: bytesOfUtf8(String(n).padEnd(100_000, 'x')),
  acl: OPEN_ACL_UNSAFE,
  mode: 'PERSISTENT_SEQUENTIAL',
});
const MEMORY_MB = 64;

interface Ended {
  readonly acknowledged: number;
  readonly code: number | null;
  readonly err: string;
}

/** Creates znodes through the first port that the process prints, until the connection is lost. */
async function outgrow(...argv: string[]): Promise<Ended> {
  const child = startNode([`--max-old-space-size=${MEMORY_MB}`, ...argv], { stdio: ['ignore', 'pipe', 'pipe'] });
  let err = '';
  child.stderr.on('data', (chunk) => (err += String(chunk)));
  const exit = once(child, 'exit');
  const client = await tcpClient(await portOf(child));
  const lost = client.ended.then(() => null);
  await client.handshake();
  let acknowledged = 0;
  while ((await Promise.race([client.call(createLarge(acknowledged)), lost])) !== null) acknowledged += 1;
  const [code] = (await exit) as [number | null];
  return { acknowledged, code, err };
}

async function portOf({ stdout }: ChildProcess): Promise<number> {
  let out = '';
  for await (const chunk of stdout ?? []) {
    out += String(chunk);
    const port = /127\.0\.0\.1:(\d+)/.exec(out)?.[1];
    if (port !== undefined) return Number(port);
  }
  throw new Error(`the process ended: ${out}`);
}

const WARNING = /^(zablab: )?memory: this process has used most of its 64 MB.* start with \S+=128$/m;
const END = /^(zablab: )?memory: this process has used all of its 64 MB.* start with \S+=128$/m;

test('zablab serve warns and then exits before it runs out of memory', { tags: ['release'] }, async () => {
  const { acknowledged, code, err } = await outgrow(
    join('src', 'cli', 'zablab.mjs'),
    'serve',
    '--port',
    '0',
    '--control-port',
    '0',
  );

  expect(acknowledged).toBeGreaterThan(100);
  expect(err).toMatch(WARNING);
  expect(err).toMatch(END);
  expect(err).not.toMatch(/bug|FATAL/);
  expect(code).toBe(2);
});

test(
  'serve --data reopens a directory that it filled up to its limit, and refuses it with less memory',
  { tags: ['release'] },
  async () => {
    const argv = [
      join('src', 'cli', 'zablab.mjs'),
      'serve',
      '--port',
      '0',
      '--control-port',
      '0',
      '--data',
      newFolder(),
    ];
    const { acknowledged, err } = await outgrow(...argv);
    expect(err).toMatch(END);
    const child = startNode([`--max-old-space-size=${MEMORY_MB}`, ...argv], { stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    const client = await tcpClient(await portOf(child));
    await client.handshake();
    const listed = JSON.stringify(await client.call({ op: 'getChildren', path: '/', watch: false }));
    expect(listed.match(/large-/g)?.length).toBeGreaterThanOrEqual(acknowledged);
    child.kill('SIGKILL');
    await once(child, 'exit');
    const smaller = runNode([`--max-old-space-size=${MEMORY_MB / 2}`, ...argv], {
      timeout: 60_000,
    });
    expect(smaller.stderr).toContain("doesn't fit into this process's 32 MB");
    expect(smaller.status).toBe(2);
  },
);

test(
  'serve --data refuses a directory whose logs fit in memory until the servers replay them',
  { tags: ['release'] },
  async () => {
    const argv = [
      join('src', 'cli', 'zablab.mjs'),
      'serve',
      '--port',
      '0',
      '--control-port',
      '0',
      '--fast-start',
      '--data',
      newFolder(),
    ];

    const child = startNode(argv, { stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    const client = await tcpClient(await portOf(child));
    await client.handshake();
    const create = {
      op: 'create',
      path: '/n',
      data: null,
      acl: OPEN_ACL_UNSAFE,
      mode: 'PERSISTENT_SEQUENTIAL',
    } as const;
    for (let i = 0; i < 140; i++) await client.call({ op: 'multi', ops: Array.from({ length: 500 }, () => create) });
    child.kill('SIGKILL');
    await once(child, 'exit');

    // Servers that are down replay their logs too, in the check for damaged files.
    const stopped = join(newFolder(), 'stopped.yaml');
    writeFileSync(stopped, 'name: stopped\nstart: none\n');
    for (const scenario of [[], [stopped]]) {
      const { status, stderr } = runNode([`--max-old-space-size=${MEMORY_MB}`, ...argv, ...scenario], {
        timeout: 120_000,
      });
      expect([status, stderr]).toEqual([2, expect.stringContaining("doesn't fit into this process's 64 MB")]);
    }
  },
);

test(
  'a library ensemble stops at the memory limit and says why, without killing its process',
  { tags: ['release'] },
  async () => {
    const program = `
    import { startEnsemble } from './dist/cli/gateway.js';
    const ensemble = await startEnsemble({ log: (line) => console.error(line) });
    console.log(ensemble.connectString);
    for (let reason = null; reason === null; await new Promise((resolve) => setTimeout(resolve, 20)))
      await ensemble.untilServing().catch((error) => { reason = error; console.error('rejected: ' + error.name); });
    await ensemble.stop();`;

    const { code, err } = await outgrow('--input-type=module', '--eval', program);
    expect(err).toMatch(WARNING);
    expect(err).toMatch(END);
    expect(err).toMatch(/^rejected: InputError$/m);
    expect(err).not.toMatch(/bug|FATAL/);
    expect(code).toBe(0);
  },
);

test('an ensemble warns and then stops when it has too many znodes for an exact digest', () => {
  const ensemble = makeEnsemble(makeEnsembleSpec({}));
  const warnings: string[] = [];
  const { check, stop } = watchResourceLimits(ensemble, (line) => warnings.push(line));
  const grow = (nodeCount: number): void =>
    void (own(ensemble.world.parts, ensemble.servers[1]!.refs.tree).nodeCount = nodeCount);
  grow(3_199_999);
  check();
  expect(warnings).toEqual([]);
  grow(4_000_000 - 1);
  check();
  check();
  expect(warnings).toEqual([expect.stringMatching(/^znodes: .* 80% .* 4000000 /)]);
  grow(4_000_000);
  expect(check).toThrow('4000000 znodes and has stopped');
  stop();
});
