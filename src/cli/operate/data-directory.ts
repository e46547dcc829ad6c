/** Finds and reads the data directories of real servers. It never writes to them. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import { joinFirstFew } from '../../base/english.ts';
import { readDataDirectory, type DirectoryFile } from '../../datadir/directory.ts';
import { withReadProgress } from '../../datadir/read-progress.ts';
import {
  belongsToServer,
  isDataFile,
  pairDataAndLogDirectories,
  parseMyid,
  type ScannedDirectory,
} from '../../datadir/server-directories.ts';
import { describeHeapLimit, heapLimitBytes, isHeapFull, withoutReserve } from '../../gateway/heap-usage.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { OpenedDirectory } from '../../simulation/data-directory-report.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import { readFilePart, readChunks } from './read-chunks.ts';
import { withoutRepeats } from './repeated-paths.ts';

const VERSION_DIRECTORY = 'version-2';
/** Deep enough to find zk1/zookeeper/data from zk1. */
const DEPTH_MAX = 2;

export interface ReadLimit {
  readonly bytes: number;
  readonly onProgress?: (done: number, total: number) => void;
}

/** Loaded transactions take several times their size on disk, and the simulated start needs room too. */
export function defaultReadLimitBytes(): number {
  return Math.max(10e6, (getHeapStatistics().heap_size_limit - 200e6) / 10);
}

/** Opens one server: its dataDir and dataLogDir, a parent of both, or a single file. */
export function openDataDirectory(path: string, logPath?: string): OpenedDirectory {
  const [only, ...more] = openDataDirectories(logPath === undefined ? [path] : [path, logPath]);
  if (only !== undefined && more.length === 0) return only;
  throw new InputError(wholeFileLocation(path), `this isn't a dataDir whose transaction logs are in ${logPath}.`);
}

/** `onSkipped` gets a note about whatever is in or among `paths`, but isn't used. */
export function openDataDirectories(
  paths: readonly string[],
  limit?: ReadLimit,
  onSkipped: (note: string) => void = () => undefined,
): OpenedDirectory[] {
  const found = paths.flatMap((path) => withReadErrors(path, () => directoriesAt(path)));
  const servers = pairDataAndLogDirectories(withoutRepeats(found, ({ path }) => path, onSkipped));
  const used = found.map(({ path }) => resolve(path));
  const unused = [...new Set(paths.flatMap((path) => withReadErrors(path, () => unusedDirectoriesIn(path, used))))];
  if (unused.length > 0) {
    onSkipped(`skipped ${joinFirstFew(unused)}. To inspect a directory that holds a server's data, name it`);
  }

  const metered = meterReads(
    servers.flatMap(({ files }) => files),
    limit ?? { bytes: Infinity },
  );

  return servers.map((server) => {
    const directory = withReadErrors(server.path, () =>
      readDataDirectory(server.files.map((file) => metered(file, server.path))),
    );
    if (!belongsToServer(server, servers)) {
      throw new InputError(
        wholeFileLocation(server.path),
        'this directory has no log.* or snapshot.* files. If the server has a separate dataLogDir, name that too.',
      );
    }
    return { ...server, directory };
  });
}

function withReadErrors<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError || !(error instanceof Error) || !('code' in error)) throw error;
    throw new InputError(
      wholeFileLocation(path),
      error.code === 'ENOENT'
        ? "no such data directory. Pass the dataDir path from the server's zoo.cfg."
        : `couldn't read this data directory (${error.message}).`,
    );
  }
}

function directoriesAt(path: string): ScannedDirectory[] {
  if (!statSync(path).isDirectory()) {
    if (/^(?:log|snapshot)\./.test(basename(path)) && isDataFile(basename(path))) {
      return [{ path, sid: null, files: [fileAt(path)] }];
    }
    const hint = /\.(?:tgz|tar|tar\.\w+|zip)$/.test(path)
      ? 'Extract the archive first.'
      : "To read a server's text log, use `zablab logs`.";
    throw new InputError(
      wholeFileLocation(path),
      `this isn't a data directory, a transaction log (log.*), or a snapshot (snapshot.*). ${hint}`,
    );
  }

  const found = directoriesIn(path, DEPTH_MAX);
  const paired = pairDataAndLogDirectories(found);
  const servers = paired.map((server) => server.path);

  // Servers under one path count as one ensemble only if each has its own myid. Otherwise they may be copies, or
  // unrelated.
  if (servers.length > 1 && new Set(paired.flatMap(({ sid }) => sid ?? [])).size < servers.length) {
    throw new InputError(
      wholeFileLocation(path),
      `this holds several data directories. Name the ones to inspect: ${servers.join(' ')}`,
    );
  }

  if (found.length > 0) return found;
  throw new InputError(
    wholeFileLocation(path),
    "this isn't a data directory, because it has no log.* or snapshot.* files. Pass the dataDir path from the server's zoo.cfg.",
  );
}

function directoriesIn(path: string, depth: number): ScannedDirectory[] {
  const kindOf = (file: string) => statSync(file, { throwIfNoEntry: false });
  const inside = (directory: string): string[] =>
    readdirSync(directory)
      .sort()
      .map((name) => join(directory, name));

  const versioned =
    kindOf(join(path, VERSION_DIRECTORY))?.isDirectory() === true ? join(path, VERSION_DIRECTORY) : path;
  const files = inside(versioned)
    .filter((file) => kindOf(file)?.isFile() === true && basename(file) !== 'myid')
    .map(fileAt);
  const home = basename(path) === VERSION_DIRECTORY ? dirname(path) : path;
  const myid = join(home, 'myid');
  const sid =
    kindOf(myid)?.isFile() === true && statSync(myid).size <= 20 ? parseMyid(readFileSync(myid, 'utf8')) : null;
  const own =
    files.some(({ name }) => isDataFile(name)) || (sid !== null && versioned !== path)
      ? [{ path: home, sid, files }]
      : [];

  const wiped = sid === null ? [] : [{ path: home, sid, files: [] }];
  if (depth === 0 || files.some(({ name }) => name.startsWith('log.'))) return own.length > 0 ? own : wiped;

  const children = inside(path).filter(
    (child) => child !== versioned && basename(child) !== 'lost+found' && kindOf(child)?.isDirectory() === true,
  );
  const below = children.flatMap((child) => directoriesIn(child, depth - 1));
  if (own.length + below.length === 0) return wiped;

  // Below a dataDir, only its dataLogDir is of interest. Anything else there is a backup.
  return own.length === 0
    ? below
    : [...own, ...below.filter((each) => pairDataAndLogDirectories([...own, each]).length === 1).slice(0, 1)];
}

function unusedDirectoriesIn(path: string, used: readonly string[]): string[] {
  if (!statSync(path).isDirectory()) return [];
  return readdirSync(path, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== VERSION_DIRECTORY && entry.name !== 'lost+found')
    .map(({ name }) => join(path, name))
    .toSorted()
    .flatMap((child) =>
      used.some((each) => `${each}${sep}`.startsWith(`${resolve(child)}${sep}`))
        ? unusedDirectoriesIn(child, used)
        : child,
    );
}

function fileAt(path: string): DirectoryFile {
  return {
    name: basename(path),
    size: statSync(path).size,
    pieces: () => readChunks(path),
    slice: (at, count) => readFilePart(path, at, count),
    onUnpacked: () => assertHeapHasRoom(path),
  };
}

/** The limit on reads can only estimate how much a compressed snapshot holds. */
function assertHeapHasRoom(path: string): void {
  const limitBytes = heapLimitBytes();
  if (!isHeapFull(withoutReserve(limitBytes))) return;
  const { mb, remedy } = describeHeapLimit(limitBytes);
  throw new InputError(
    wholeFileLocation(path),
    `this snapshot doesn't fit in ${mb} MB of memory once it's unpacked. ${remedy}`,
  );
}

/** Wraps files so that reading them reports progress and stops at the limit. */
function meterReads(
  files: readonly DirectoryFile[],
  { bytes, onProgress }: ReadLimit,
): (file: DirectoryFile, path: string) => DirectoryFile {
  const total = files.reduce((sum, { name, size }) => sum + (isDataFile(name) ? size : 0), 0);
  let done = 0;
  let loaded = 0;
  return (file, path) =>
    withReadProgress(file, (read, content) => {
      [done, loaded] = [done + read, loaded + content];
      if (loaded > bytes) throw tooLargeError(path, bytes);
      onProgress?.(done, total);
    });
}

function tooLargeError(path: string, bytes: number): InputError {
  return new InputError(
    wholeFileLocation(path),
    `there's more than ${Math.round(bytes / 1e6)} MB of data, which may not fit in memory.`,
    [
      'Inspect a copy with only the newest snapshot, the last log that starts before it, and all later logs.',
      'Or raise the limit with --max-size, and the heap with NODE_OPTIONS=--max-old-space-size=16000.',
    ],
  );
}
