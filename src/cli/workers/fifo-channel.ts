/**
 * Reaches a program through named pipes, where the system has them. That's faster than a relay, and lets it open
 * /dev/stdin.
 */

import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, existsSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { TICK_MS, wrapperScript, type ProgramLaunch, type StudentChannel } from './student-channel.ts';
import { addProcessGroup, killProcessGroup } from './student-workspace.ts';

/**
 * State shared with the watchdog: process id (0 while idle), ticks that are left, a cell to wait on, and 1 after a
 * kill.
 */
const watchdogState = new Int32Array(new SharedArrayBuffer(16));
/**
 * Code of the watchdog thread, which kills a program that runs out of ticks. The main thread cannot do so while it
 * blocks on the answer.
 */
const WATCHDOG_SOURCE = `const { workerData: w } = require('node:worker_threads');
for (;;) {
  Atomics.wait(w, 2, 0, ${TICK_MS});
  const pid = Atomics.load(w, 0);
  if (pid === 0 || Atomics.sub(w, 1, 1) > 0) continue;
  Atomics.store(w, 3, 1);
  Atomics.store(w, 0, 0);
  try { process.kill(-pid, 'SIGKILL'); } catch {}
}`;

let watchdog: Worker | null = null;

/** Number of pairs of pipes to create at once. Each call of mkfifo starts a process. */
const PIPE_BATCH_SIZE = 20;

/** Creates pairs of named pipes, NAME.in and NAME.out, and yields each name. It ends if the system can't make them. */
export function* createFifos(folder: string): Generator<string, undefined> {
  while (process.platform !== 'win32' && existsSync('/bin/sh')) {
    const names = Array.from({ length: PIPE_BATCH_SIZE }, () => join(folder, randomUUID()));
    const pipes = names.flatMap((name) => [`${name}.in`, `${name}.out`]);
    if (spawnSync('mkfifo', pipes).status !== 0) return;
    yield* names;
  }
}

export function openFifoChannel({ argv, around, env, workspace, errors }: ProgramLaunch, name: string): StudentChannel {
  watchdog ??= new Worker(WATCHDOG_SOURCE, { eval: true, workerData: watchdogState, execArgv: [] });
  watchdog.unref();
  const [to, from] = [`${name}.in`, `${name}.out`];
  const errorFile = openSync(errors, 'w');

  // The first line opens the pipes, so the grader never waits for a shell that fails on the second.
  const script = `exec < "$1" > "$2"; shift 2\n${wrapperScript(around)}`;
  const child = spawn('/bin/sh', ['-c', script, 'sh', to, from, ...argv], {
    stdio: ['ignore', 'ignore', errorFile],
    env,
    cwd: workspace.folder,
    detached: true, // its own process group, so that its children can be killed with it
  });

  addProcessGroup(workspace, child.pid ?? 0);
  child.on('error', () => {});
  child.unref();
  closeSync(errorFile);
  const pipes = { to: openSync(to, 'w'), from: openSync(from, 'r') };
  for (const pipe of [to, from]) rmSync(pipe); // both ends are open, so the names are not needed
  const buffer = Buffer.allocUnsafe(1 << 16);
  let isLate = false;
  /** Returns the number of bytes that `transfer` has moved, which is 0 if the program is gone. */
  const watched = (transfer: () => number): number => {
    Atomics.store(watchdogState, 0, child.pid ?? 0);
    try {
      return transfer();
    } catch {
      return 0;
    } finally {
      Atomics.store(watchdogState, 0, 0);
      if (Atomics.exchange(watchdogState, 3, 0) === 1) isLate = true;
    }
  };

  return {
    write: (text, patienceMs) => {
      Atomics.store(watchdogState, 1, Math.ceil(patienceMs / TICK_MS));
      watched(() => writeSync(pipes.to, text));
    },
    read: () => {
      const size = watched(() => readSync(pipes.from, buffer, 0, buffer.length, null));
      if (size > 0) return { bytes: buffer.toString('latin1', 0, size) };
      return isLate ? 'late' : 'exited';
    },
    close: () => {
      closeSync(pipes.to);
      closeSync(pipes.from);
      killProcessGroup(workspace, child.pid ?? 0);
    },
  };
}
