// The command as a separate process: exit codes, signals and pipes.

import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { expectTexts } from '../support/messages.ts';
import { runNode, startNode } from '../support/node-process.ts';

const launcher = join('src', 'cli', 'zablab.mjs');
let endless: string;

beforeAll(() => {
  zablab('', '--version'); // Rebuilds the bundle if it is out of date.
  endless = join(newFolder(), 'endless.yaml');
  writeFileSync(endless, 'name: Endless\nmode: coarse\nuntil: 900h\n');
});

function zablab(input: string, ...args: string[]): { status: number | null; stdout: string; stderr: string } {
  return runNode([launcher, ...args], { input });
}

/** Runs a scenario from a shell in `cwd`, where no file can grow beyond `blocks`. */
function runWithFileLimit(cwd: string, blocks: number | 'unlimited', words: string) {
  const script = `trap '' XFSZ; ulimit -f ${blocks}; "$0" "$1" run basics/first-steps ${words}`;
  return spawnSync('sh', ['-c', script, process.execPath, resolve(launcher)], { cwd, encoding: 'utf8' });
}

test.for(['--json > out.json', '> /dev/full'])('stdout that is cut short exits with 2: %s', (words) => {
  const { status, stderr } = runWithFileLimit(newFolder(), 1, words);
  expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining('the output is incomplete') });
});

test('a failed write leaves the earlier file whole', () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'r.xml'), '<testsuites/>');
  expect(runWithFileLimit(folder, 0, '--junit r.xml')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('EFBIG'),
  });
  expect(readdirSync(folder)).toEqual(['r.xml']);
  expect(readFileSync(join(folder, 'r.xml'), 'utf8')).toBe('<testsuites/>');
});

test('an output to a redirected /dev/stdout shares the file with what is printed', () => {
  const folder = newFolder();
  expect(runWithFileLimit(folder, 'unlimited', '--junit /dev/stdout > out').status).toBe(0);
  expect(readFileSync(join(folder, 'out'), 'utf8')).toMatch(/^<\?xml[^]*<\/testsuites>\n1 passed/);
});

test('a passing run exits with 0, narrates on stdout, and leaves stderr empty', () => {
  const { status, stdout, stderr } = zablab('', 'run', 'failures/leader-crash');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toContain('\nOK  ');
});

test('a scenario from stdin exits with 1 when an expectation is not met', () => {
  expect(zablab('name: x\nexpect:\n  - s1 is LEADING\n', 'run', '-')).toMatchObject({ status: 1, stderr: '' });
});

test('bad input exits with 2 and is reported on stderr', () => {
  expect(zablab('nme: x\n', 'run', '-')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: 'zablab: <stdin>:1:1: unknown key "nme". Did you mean name?\n  For example: name: x\n',
  });
});

test('a command with a progress line also exits on bad input', async () => {
  const { status, stderr } = zablab('', 'confirm', 'bugs/zookeeper-4643', '--real', 's1', '--out', '.');
  expect(status).toBe(2);
  await expectTexts('cli/confirm-keep.txt', { 'confirm --out .': stderr });
});

test('Ctrl-C stops a run with partial results and exit code 130', async () => {
  const trace = join(newFolder(), 'trace.ndjson');
  const child = startNode([launcher, 'run', endless, '--trace', trace]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const closed = once(child, 'close');
  let out = '';
  child.stdout.on('data', (text: Buffer) => void (out += text.toString()));

  // The run prints nothing until it has a verdict, but its trace shows that it has begun.
  await expect.poll(() => statSync(trace, { throwIfNoEntry: false })?.size ?? 0).toBeGreaterThan(10_000);
  child.kill('SIGINT');
  const [status] = await closed;
  expect(status).toBe(130);
  expect(out).toMatch(/\nINTERRUPTED  .*, trace [0-9a-f]{16}\nTo rerun: zablab run .*\n$/);
});

test('Ctrl-C kills a command that cannot check for interrupts', { tags: ['release'] }, async () => {
  const child = startNode([launcher, 'explain', endless, '--bug', 'take-when-read']);
  onTestFinished(() => void child.kill('SIGKILL'));
  // It prints nothing before its answer. On a slow machine the signal may come during startup, which ends it too.
  setTimeout(() => child.kill('SIGINT'), 2000);
  const [status, signal] = await once(child, 'close');
  expect([130, 'SIGINT']).toContain(status ?? signal);
});

test('zablab exits cleanly when its output pipe closes early', () => {
  const command = `"${process.execPath}" ${launcher} run failures/leader-crash --level detail; echo "exit $?" >&2`;
  const { stdout, stderr } = spawnSync('sh', ['-c', `{ ${command}; } | head -n 1`], { encoding: 'utf8' });
  expect(stdout).toMatch(/^OK: .*\n$/);
  expect(stderr).toBe('exit 0\n');
});
