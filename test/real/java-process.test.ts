// The process of a real server ends with the command that started it. A program that only sleeps takes the place of
// Java.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { newFolder } from '../support/folder.ts';
import { startNode } from '../support/node-process.ts';

/** A zombie has ended. It keeps its pid where nothing reaps orphans, as in some containers. */
function isAlive(pid: number): boolean {
  const state = spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).stdout.trim();
  return state !== '' && !state.startsWith('Z');
}

test.for([
  ['while it runs', ''],
  ['in the moment of its start', 'kill -9 $PPID'],
])('`kill -9` on the command ends the real server too, and deletes its folder: %s', async ([, atStart]) => {
  const folder = newFolder();
  const pidFile = join(folder, 'pid');
  writeFileSync(
    join(folder, 'java'),
    `#!/bin/sh\nfor last; do :; done\n[ "$last" = --short ] && echo 3.8.0 && exit 0\necho "$last" > "${folder}/cfg"\necho $$ > "${pidFile}"\n${atStart}\nexec sleep 60\n`,
    { mode: 0o755 },
  );

  writeFileSync(join(folder, 'zookeeper.jar'), '');
  const argv = [
    join('src', 'cli', 'zablab.mjs'),
    'serve',
    '--real',
    's1',
    '--jar',
    folder,
    '--port',
    '0',
    '--control-port',
    '0',
  ];

  const command = startNode(argv, {
    env: { ...process.env, JAVA_HOME: '', PATH: `${folder}:${process.env['PATH']}` },
    stdio: 'ignore',
  });

  await vi.waitFor(() => expect(existsSync(pidFile) && readFileSync(pidFile, 'utf8')).toMatch(/^\d+\n$/), 50_000);
  const server = Number(readFileSync(pidFile, 'utf8'));
  if (atStart === '') expect(isAlive(server)).toBe(true);
  command.kill('SIGKILL');
  await vi.waitFor(() => expect(isAlive(server)).toBe(false), 30_000);
  await vi.waitFor(() => expect(existsSync(readFileSync(join(folder, 'cfg'), 'utf8').trim())).toBe(false), 30_000);
});
