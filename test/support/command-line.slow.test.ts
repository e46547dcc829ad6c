// An internal error fails a test of a command, even one that ignores the exit code.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zablab } from './command-line.ts';
import { newFolder } from './folder.ts';
import { runNode, startNode } from './node-process.ts';

const CRASH = ['-e', 'console.error("planted"); process.exit(3)'];

test("an internal error in the test's process is thrown with the command's output", async () => {
  const unreadable = new Proxy(new Uint8Array(1), {
    get: () => {
      throw new TypeError('planted');
    },
  });
  await expect(zablab(['run', '-'], { stdin: unreadable })).rejects.toThrow(/zablab run - had an internal error[^]*planted/);
});

test('bad input is no internal error', async () => {
  expect((await zablab(['run', '--nope'])).code).toBe(2);
});

test('an internal error in another process is thrown too', () => {
  expect(() => runNode(CRASH)).toThrow(/internal error:\nplanted/);
});

test('a hunt that survives an internal error in its runs fails the test too', async () => {
  const bug = join(newFolder(), 'planted.mjs');
  writeFileSync(bug, "export default { id: 'planted', edits: [{ layer: 'zab', set: 'voteBeats', to: () => null.x }] };");
  await expect(zablab(['hunt', '--bug', bug, '--runs', '1', '--jobs', '1'])).rejects.toThrow(/internal error[^]*Crash: TypeError/);
});

test('a process that crashes in the background fails its test', { fails: true }, async () => {
  await new Promise((resolve) => startNode(CRASH).on('exit', resolve));
});
