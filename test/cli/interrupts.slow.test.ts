// Every long command stops on a signal, leaves nothing behind, and checks its output paths before it starts.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, expect, test } from 'vitest';
import { solutionOf } from '../lab/solutions.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode, startNode } from '../support/node-process.ts';
import { IS_SOAK, sampleWhere } from '../support/sample.ts';

const LAUNCHER = 'src/cli/zablab.mjs';
const folder = newFolder();
const at = (name: string): string => join(folder, name);

beforeAll(() => {
  runNode([LAUNCHER, '--version']); // Rebuilds the bundle if it's out of date.
  writeFileSync(at('endless.yaml'), 'name: Endless\nmode: coarse\nuntil: 900h\n');
  writeFileSync(
    at('expecting.yaml'),
    'name: Endless\nseed: 1\nmode: coarse\nuntil: 900h\nexpect: [violates: I-LOSS]\n',
  );

  writeFileSync(at('small.yaml'), 'name: Small\nensemble: { servers: 1 }\nclients: [alice]\n');

  writeFileSync(
    at('loop.mjs'),
    `export default { id: 'loop', edits: [{ layer: 'zab', set: 'voteBeats', to: () => { for (;;); } }] };`,
  );

  writeFileSync(at('never-loads.mjs'), 'for (;;);');
  for (const student of ['vote', 'log']) mkdirSync(join(folder, student, 'ann'), { recursive: true });
  writeFileSync(at('vote/ann/vote.ts'), solutionOf('vote'));
  writeFileSync(at('log/ann/log.ts'), 'setInterval(() => {}, 1000);\n');
});

const ENDLESS = at('endless.yaml');

/** The default hunt takes many seconds to stop, so CI hunts a small ensemble. */
const HUNTED = IS_SOAK ? [] : [at('small.yaml'), '--strategy', 'episodes'];

/** Commands that would run for hours. Those that read stdin wait for input that never comes. */
const LONG: Readonly<Record<string, readonly string[]>> = {
  run: ['run', ENDLESS, '--json'],
  'run from stdin': ['run', '-'],
  replay: ['replay', at('expecting.yaml')],
  hunt: ['hunt', ...HUNTED, '--budget', '10h', '--jobs', '2'],
  shrink: ['shrink', at('expecting.yaml')],
  explain: ['explain', ENDLESS, '--bug', 'take-when-read'],
  'explain --against': ['explain', ENDLESS, '--against', '.'],
  explore: ['explore', 'models/one-write', '--crashes', '3', '--restarts', '3', '--waits', '30'],
  report: ['report', ENDLESS, '--out', at('report')],
  bench: ['bench'],
  serve: ['serve', '--port', '0', '--control-port', '0', '--data', at('data')],
  logs: ['logs', '-'],
  'a bug file that never loads': ['run', ENDLESS, '--bug', at('never-loads.mjs')],
  'an experiment with an endless rule': ['run', ENDLESS, '--seeds', '1..2', '--jobs', '1', '--bug', at('loop.mjs')],
  'lab grade': ['lab', 'grade', at('vote'), '--runs', '10000', '--budget', '10h'],
  'lab grade of a program': ['lab', 'grade', at('log/ann'), '--budget', '10h'],
};

/** Lists the processes that inherited this temporary directory. Only Linux can tell. */
function survivors(temporary: string): string[] {
  return spawnSync('sh', ['-c', 'grep -lszx "TMPDIR=$1" /proc/[0-9]*/environ', 'sh', temporary], { encoding: 'utf8' })
    .stdout.split('\n')
    .slice(0, -1);
}

/**
 * One command for each way of working: in this thread, on threads, with sockets, in users' code, and with child
 * processes.
 */
const SAMPLE = [
  'run',
  'run from stdin',
  'hunt',
  'serve',
  'a bug file that never loads',
  'an experiment with an endless rule',
  'lab grade of a program',
];
const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGTERM'] as const;
const SIGNALED = Object.entries(LONG).map(
  ([name, argv], i) => [name, SIGNALS[i % SIGNALS.length] ?? 'SIGINT', argv] as const,
);

test.concurrent.for(sampleWhere(SIGNALED, ([name]) => SAMPLE.includes(name)))(
  '%s stops on %s and leaves no process or temporary file',
  { tags: ['release'] },
  async ([, signal, argv], { expect, onTestFinished }) => {
    const temporary = newFolder();
    const child = startNode([LAUNCHER, ...argv], {
      env: { ...process.env, TMPDIR: temporary },
      stdio: ['pipe', 'ignore', 'pipe'],
    });

    onTestFinished(() => void child.kill('SIGKILL'));
    let err = '';
    child.stderr.on('data', (chunk) => (err += String(chunk)));
    const exited = once(child, 'exit');

    // The signal must work at any moment, so this only gives the command a chance to get going.
    await pause(4000);
    expect(child.exitCode, err).toBeNull();
    child.kill(signal);
    const [code, killedBy] = await exited;
    expect([130, signal], err).toContain(code ?? killedBy);
    await expect.poll(() => survivors(temporary)).toEqual([]);
    expect(readdirSync(temporary).filter((name) => name !== 'node-compile-cache')).toEqual([]);
  },
);

test("Ctrl-C doesn't wait for a benchmark's measurement to end", { tags: ['release'] }, async ({ onTestFinished }) => {
  const child = startNode([LAUNCHER, 'bench', '--json'], { stdio: ['ignore', 'pipe', 'pipe'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = Promise.all([text(child.stdout), once(child, 'exit')]);

  // The first measurement begins right after the first line, with three seconds of warming up.
  await once(child.stderr, 'data');
  await pause(1000);
  child.kill('SIGINT');

  const [out, [code]] = await ended;
  expect([code, JSON.parse(out)]).toMatchObject([130, { complete: false, figures: [] }]);
});

test.concurrent.for([
  ['run', ENDLESS],
  ['explore', 'models/one-write'],
  ['serve', '--port', '0', '--control-port', '0', '--data', at('looping')],
])("%s ends by itself when a rule in the user's file doesn't return", async (argv, { expect, onTestFinished }) => {
  const child = startNode([LAUNCHER, ...argv, '--bug', at('loop.mjs')], { stdio: ['ignore', 'ignore', 'pipe'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const [err, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  expect({ code, err }).toEqual({
    code: 2,
    err: expect.stringMatching(/^zablab: .*loop\.mjs: voteBeats doesn't return\..*\n$/),
  });
});

/** A path below a file, so that nothing can be created there. */
const NOWHERE = join(ENDLESS, 'out');

test.for([
  ['run', ENDLESS, '--trace', NOWHERE],
  ['run', ENDLESS, '--junit', NOWHERE],
  ['hunt', '--budget', '10h', '--out', NOWHERE],
  ['hunt', '--budget', '10h', '--junit', NOWHERE],
  ['shrink', ENDLESS, '--out', NOWHERE],
  ['report', ENDLESS, '--out', NOWHERE],
  ['serve', '--port', '0', '--control-port', '0', '--record', NOWHERE],
  ['serve', '--port', '0', '--control-port', '0', '--data', NOWHERE],
  ['page', '--out', NOWHERE],
  ['confirm', 'failures/leader-crash', '--real', 's1', '--record', NOWHERE],
  ['confirm', 'failures/leader-crash', '--real', 's1', '--out', NOWHERE],
  ['lab', 'grade', at('vote'), '--runs', '10000', '--csv', NOWHERE],
])('an unusable output path is refused before the work: %s %s %s', async (argv) => {
  expect(await zablab(argv)).toMatchObject({ code: 2, err: expect.stringContaining(NOWHERE) });
});
