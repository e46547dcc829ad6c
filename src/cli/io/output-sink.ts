/**
 * Gets an output's bytes to their path. A regular file is written under another name and then renamed, so that a full
 * disk leaves the earlier one whole. Devices, pipes, and inherited descriptors are written directly.
 */

import { randomUUID } from 'node:crypto';
import {
  chmodSync,
  closeSync,
  lstatSync,
  openSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';

export interface OutputSink {
  /** Unlike `writeSync`, it throws if only a part fits. */
  readonly write: (content: string | Uint8Array) => void;
  readonly finish: () => void;
  /** Cleans up after `write` or `finish` has thrown. */
  readonly discard: () => void;
}

/** Errors that leave a file writable in place: its directory is read-only, or it's mounted into a container. */
const CANT_RENAME = /^(EACCES|EPERM|EROFS|EBUSY)$/;

/** Whether writing to `path` replaces what's there, as it doesn't for a device, a pipe, or /dev/stdout. */
export function isReplaced(path: string): boolean {
  const there = statSync(path, { throwIfNoEntry: false });
  return there === undefined || (there.isFile() && inheritedDescriptor(path) === null);
}

/** `mode` is for a new file. One that's replaced keeps its own. */
export function openOutputSink(path: string, mode?: number): OutputSink {
  const there = statSync(path, { throwIfNoEntry: false });
  if (there?.isFile() === false) return openInPlace(path);

  // Opening a redirected stdout again would erase what has been printed to it.
  const inherited = inheritedDescriptor(path);
  if (inherited !== null) {
    return { write: (content) => writeFileSync(inherited, content), finish: () => {}, discard: () => {} };
  }

  try {
    return openReplacement(followLinks(path), there?.mode ?? mode);
  } catch (error) {
    if (!rulesOutRenaming(error)) throw error;
    return openInPlace(path);
  }
}

export function openInPlace(path: string, mode?: number): OutputSink {
  const handle = openSync(path, 'w', mode);
  let isOpen = true;
  const close = (): void => {
    if (!isOpen) return;
    isOpen = false;
    closeSync(handle);
  };
  return { write: (content) => writeFileSync(handle, content), finish: close, discard: close };
}

function openReplacement(target: string, mode: number | undefined): OutputSink {
  const temporary = join(dirname(target), `.zablab-${randomUUID()}.tmp`);
  const file = openInPlace(temporary, mode);
  const discard = (): void => {
    process.off('exit', discard);
    file.discard();
    rmSync(temporary, { force: true });
  };
  process.on('exit', discard);

  const finish = (): void => {
    file.finish();
    try {
      if (mode !== undefined) chmodSync(temporary, mode);
      renameSync(temporary, target);
    } catch (error) {
      if (!rulesOutRenaming(error)) throw error;
      writeFileSync(target, readFileSync(temporary));
    }
    discard();
  };
  return { write: file.write, finish, discard };
}

function rulesOutRenaming(error: unknown): boolean {
  return error instanceof Error && 'code' in error && CANT_RENAME.test(String(error.code));
}

function inheritedDescriptor(path: string): number | null {
  if (path === '/dev/stdout') return 1;
  if (path === '/dev/stderr') return 2;

  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return number === undefined ? null : Number(number);
}

/** Returns the file that a symbolic link leads to, even if it doesn't exist yet. */
export function followLinks(path: string): string {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  return followLinks(resolve(realpathSync(dirname(path)), readlinkSync(path)));
}
