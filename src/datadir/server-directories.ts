/** Works out which directories belong to the same server. With a separate dataLogDir, each server has two. */

import { parseZxidFromFileName, type DirectoryFile } from './directory.ts';
import { EPOCH_FILE_NAMES } from './epoch-file-names.ts';

export interface ScannedDirectory {
  /** Path without the trailing version-2. */
  readonly path: string;
  /** Content of the myid file; null if there is none. */
  readonly sid: number | null;
  readonly files: readonly DirectoryFile[];
}

export interface ServerDirectory extends ScannedDirectory {
  /** Path of the separate dataLogDir; null if there is none. */
  readonly logPath: string | null;
  /** The kind of file that is in the wrong one of the two directories; null if none is. The myid file marks the dataDir. */
  readonly misplaced: 'snapshots' | 'logs' | null;
}

const isLog = (name: string): boolean => parseZxidFromFileName(name, 'log') !== null;
const isSnapshot = (name: string): boolean => parseZxidFromFileName(name, 'snapshot') !== null;

export function isDataFile(name: string): boolean {
  return isLog(name) || isSnapshot(name) || EPOCH_FILE_NAMES.some((each) => each === name);
}

/** Whether the directory is a server's. A wiped one has only its myid, but still takes part in the others' election. */
export function belongsToServer({ sid, files }: ScannedDirectory, all: readonly ScannedDirectory[]): boolean {
  const candidates = sid === null ? files : all.flatMap((each) => each.files);
  return candidates.some(({ name }) => isDataFile(name));
}

export function parseMyid(text: string): number | null {
  return /^\d{1,3}$/.test(text.trim()) ? Number(text) : null;
}

/**
 * Pairs each directory that has only logs with one that has none. Siblings are paired first, and the rest in the order
 * given.
 */
export function pairDataAndLogDirectories(all: readonly ScannedDirectory[]): ServerDirectory[] {
  const logDirs = all.filter(
    ({ files }) => files.some(({ name }) => isLog(name)) && files.every(({ name }) => isLog(name) || !isDataFile(name)),
  );
  const dataDirs = all.filter(({ files }) => !files.some(({ name }) => isLog(name)));
  const partners = new Map<ScannedDirectory, ScannedDirectory>();
  const isTaken = (directory: ScannedDirectory): boolean => [...partners.values()].includes(directory);
  const pairUp = (belongs: (directory: ScannedDirectory) => boolean): void => {
    const data = dataDirs.filter((each) => belongs(each) && !partners.has(each));
    const logs = logDirs.filter((each) => belongs(each) && !isTaken(each));
    if (data.length !== logs.length) return;
    for (const [i, one] of data.entries()) {
      const other = logs[i];
      if (other !== undefined && (one.sid ?? other.sid) === (other.sid ?? one.sid)) partners.set(one, other);
    }
  };

  for (const { path } of logDirs) {
    pairUp((each) => parentOf(each.path) === parentOf(path) || each.path === parentOf(path));
  }

  pairUp(() => true);
  // A dataDir keeps its old logs if a dataLogDir is added later.
  for (const logs of logDirs.filter((each) => each.sid === null && !isTaken(each))) {
    const [home, ...more] = all.filter((each) => each !== logs && parentOf(each.path) === parentOf(logs.path));
    if (home !== undefined && more.length === 0 && home.sid !== null && !partners.has(home) && !isTaken(home)) {
      partners.set(home, logs);
    }
  }

  return all
    .filter((directory) => !isTaken(directory))
    .map((directory) => {
      const logs = partners.get(directory);
      const isSwapped =
        logs !== undefined &&
        logs.sid !== null &&
        directory.sid === null &&
        directory.files.some(({ name }) => isSnapshot(name));
      const hasOldLogs = logs !== undefined && directory.files.some(({ name }) => isLog(name));
      return {
        path: isSwapped ? logs.path : directory.path,
        sid: directory.sid ?? logs?.sid ?? null,
        files: [...directory.files, ...(logs?.files ?? [])],
        logPath: isSwapped ? directory.path : (logs?.path ?? null),
        misplaced: isSwapped ? 'snapshots' : hasOldLogs ? 'logs' : null,
      };
    });
}

function parentOf(path: string): string {
  return path.replace(/[^/\\]*[/\\]*$/, '').replace(/[/\\]$/, '');
}
