/**
 * Keeps a second process out of a data directory. Each process announces itself with a file and then looks for other
 * announcements, so two that start together can't both miss each other. A file left by a process that has died is
 * removed.
 *
 * A process ID means nothing in another container, so each process also holds a kernel lock on its file, which ends
 * when the process does.
 */

import { spawnSync } from 'node:child_process';
import {
  closeSync,
  constants,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { dataDirectoryError } from './errors.ts';

/** Process ID, start time, and host. The start time tells a live process from a later one with the same ID. */
const LOCK_FILE_NAME = /^\.lock\.(\d+)\.(\d+)\.(.*)$/;
const HOST = hostname().replace(/[^\w.-]/g, '_');
/** Identifies the set of processes whose IDs this one can see; '' where there are no containers. */
const PID_NAMESPACE = readPidNamespace();
/** Suffix of a lock file's content, which says that its process also holds a kernel lock (flock) on the file. */
const KERNEL_LOCK_MARK = ' flock';

/** Lock files of this process. After a restart in a container, a stale file can have this process's own ID. */
const ownLockFiles = new Set<string>();

/** Takes the lock and returns the function that releases it. Throws InputError if another process has it. */
export function lockDirectory(dir: string): () => void {
  const name = `.lock.${process.pid}.${readProcessStartTime(process.pid) ?? 0}.${HOST}`;
  const path = join(dir, name);
  if (ownLockFiles.has(path)) throw dataDirectoryError(`${dir} is already being served by this process.`);

  // Windows can't truncate a file that was opened for appending.
  const handle = openSync(path, constants.O_RDWR | constants.O_CREAT);
  const lock = tryKernelLock(handle);
  if (lock === 'busy') {
    closeSync(handle);
    throw inUseError(dir, 'in another container');
  }

  ftruncateSync(handle);
  writeSync(handle, PID_NAMESPACE + (lock === 'taken' ? KERNEL_LOCK_MARK : ''));
  ownLockFiles.add(path);
  let isReleased = false;
  const release = (): void => {
    if (isReleased) return;
    isReleased = true;
    ownLockFiles.delete(path);
    process.off('exit', release);
    rmSync(path, { force: true });
    closeSync(handle);
  };

  process.once('exit', release);
  try {
    for (const other of readdirSync(dir)) if (other !== name) removeIfStale(dir, other);
  } catch (error) {
    release();
    throw error;
  }

  return release;
}

function removeIfStale(dir: string, name: string): void {
  const [, pid, started, host] = LOCK_FILE_NAME.exec(name) ?? [];
  if (pid === undefined) return;

  const path = join(dir, name);
  const cannotTell = (where: string): Error =>
    dataDirectoryError(
      `${dir} is locked by process ${pid} ${where}. If that \`zablab serve\` has stopped, delete ${path}.`,
    );
  if (host !== HOST) throw cannotTell(`on ${host}`);

  const other = inspectLockFile(path);
  if (other === null) return;

  const isElsewhere = other.namespace !== '' && other.namespace !== PID_NAMESPACE;
  if (other.lock === 'busy') throw inUseError(dir, isElsewhere ? 'in another container' : `process ${pid}`);
  if (isElsewhere && other.lock === 'unsupported') throw cannotTell('in another container');

  if (!isElsewhere && Number(pid) !== process.pid && isRunning(Number(pid), Number(started))) {
    throw inUseError(dir, `process ${pid}`);
  }

  rmSync(path, { force: true });
}

function inUseError(dir: string, where: string): Error {
  return dataDirectoryError(
    `${dir} is in use by another \`zablab serve\` (${where}). Stop that one, or choose another directory.`,
  );
}

type KernelLock = 'taken' | 'busy' | 'unsupported';

/** Returns null if the file has just been removed. */
function inspectLockFile(path: string): { readonly namespace: string; readonly lock: KernelLock } | null {
  let handle: number;
  try {
    handle = openSync(path, 'r+');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null;
    throw error;
  }
  try {
    const lock = tryKernelLock(handle);
    const content = readFileSync(handle, 'utf8');
    const wasLocked = content.endsWith(KERNEL_LOCK_MARK);
    return {
      namespace: content.replace(KERNEL_LOCK_MARK, ''),
      lock: lock === 'taken' && !wasLocked ? 'unsupported' : lock,
    };
  } finally {
    closeSync(handle);
  }
}

/**
 * Node can't call flock(2), so this runs the flock command. The lock belongs to the open file, so it remains after the
 * command exits.
 */
function tryKernelLock(handle: number): KernelLock {
  const { status, stderr } = spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'pipe', handle] });
  return status === 0 ? 'taken' : status === 1 && stderr.length === 0 ? 'busy' : 'unsupported';
}

function readPidNamespace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid');
  } catch {
    return '';
  }
}

function isRunning(pid: number, started: number): boolean {
  const now = started === 0 ? null : readProcessStartTime(pid);
  if (now !== null) return now === started;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}

/**
 * Returns a process's start time in clock ticks: -1 if it has exited but wasn't reaped yet, and null if /proc doesn't
 * say.
 */
function readProcessStartTime(pid: number): number | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? -1 : Number(fields[19]);
  } catch {
    return null;
  }
}
