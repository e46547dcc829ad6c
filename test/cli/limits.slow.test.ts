// Oversized input is refused before it fills the memory.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode, startNode } from '../support/node-process.ts';
import { everyNth } from '../support/sample.ts';

const LAUNCHER = 'src/cli/zablab.mjs';

beforeAll(() => void runNode([LAUNCHER, '--version'])); // Rebuilds the bundle if it's out of date.

/**
 * Reports the peak memory, because a heap limit doesn't cover buffers. On Linux, maxRSS starts at the size of the
 * parent process, but VmHWM doesn't.
 */
const PEAK = `data:text/javascript,${encodeURIComponent(String.raw`
  import { readFileSync } from 'node:fs';
  const peakKb = () =>
    process.platform === 'linux' ? /VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1] : process.resourceUsage().maxRSS;
  process.on('exit', () => console.log(Math.round(peakKb() / 1024)));
`)}`;

async function capped(
  argv: readonly string[],
  input: Iterable<string>,
): Promise<{ code: unknown; err: string; peakMb: number }> {
  const child = startNode(['--max-old-space-size=128', '--import', PEAK, LAUNCHER, ...argv]);
  child.stdin.on('error', () => undefined);
  Readable.from(input).pipe(child.stdin);
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  return { code, err, peakMb: Number(out) };
}

function* endless(start: string): Generator<string> {
  yield start;
  for (;;) yield '# padding\n'.repeat(10_000);
}

function embedding(servers: number, megabytes: number): string {
  const packed = gzipSync(Buffer.alloc(megabytes * 2 ** 20)).toString('base64');
  const listed = Array.from({ length: servers }, (_, i) => `    - { name: s${i + 1}, data: { other: ${packed} } }\n`);
  return `name: packed\nensemble:\n  servers:\n${listed.join('')}`;
}

test.for([
  ['run', 'name: a\n'],
  ['serve', 'tickTime=2000\n'],
])('%s refuses endless input on stdin', async ([command = '', start = '']) => {
  const { code, err, peakMb } = await capped([command, '-'], endless(start));
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('<stdin>') });
  expect(peakMb).toBeLessThan(300);
});

test("the limit on embedded files covers all of a scenario's servers together", { tags: ['release'] }, async () => {
  const { code, err, peakMb } = await capped(['run', '-'], [embedding(12, 50)]);
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('--max-size') });
  expect(peakMb).toBeLessThan(300);
});

test('--max-size sets that limit', async () => {
  const stdin = embedding(3, 1);
  expect(await zablab(['run', '-', '--max-size', '2'], { stdin })).toMatchObject({ code: 2 });
  expect(await zablab(['run', '-', '--max-size', '3'], { stdin })).toMatchObject({ code: 0 });
});

// CI tries one command that makes a single run, and one that hunts.
test.for(everyNth(['run -', 'explain -', 'hunt - --sweep', 'hunt - --from-script --runs 1'], 3))(
  '%s stops with a message when it fills the heap',
  { tags: ['release'] },
  async (command) => {
    const workload = 'workload: { clients: app, do: set / $n, size: 900KB, outstanding: 10 }';
    const { code, err } = await capped(command.split(' '), [
      `name: Large\nclients: [app]\nscript:\n  - ${workload}\n  - wait: 30s\n`,
    ]);
    expect([code, err]).toEqual([2, expect.stringContaining('filled its 128 MB of memory')]);
  },
);

test('inspect refuses a small snapshot that fills the heap once it is unpacked', { tags: ['release'] }, async () => {
  const int = (n: number): Buffer => Buffer.from(n.toString(16).padStart(8, '0'), 'hex');
  const sized = (value: string): Buffer[] => [int(value.length), Buffer.from(value)];
  const znode = (path: string): Buffer[] => [
    ...sized(path),
    ...sized(path.padEnd(100_000)),
    Buffer.alloc(8, 0xff),
    Buffer.alloc(60),
  ];

  const znodes = Array.from({ length: 1500 }, (_, i) => znode(i === 0 ? '' : `/n${i}`));
  const file = join(newFolder(), 'snapshot.1.gz');
  writeFileSync(
    file,
    gzipSync(Buffer.concat([Buffer.from('ZKSN'), int(2), Buffer.alloc(16), ...znodes.flat()]), { level: 1 }),
  );

  expect(await capped(['inspect', file], [])).toMatchObject({
    code: 2,
    err: expect.stringContaining("doesn't fit in 128 MB") as string,
  });
});
