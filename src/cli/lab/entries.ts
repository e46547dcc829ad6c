/**
 * Shows directories and zip archives as one tree. Whatever can't be read stays in the tree with the reason, so that it
 * can be reported.
 */

import { isUtf8 } from 'node:buffer';
import { closeSync, existsSync, lstatSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { compareText } from '../../base/text.ts';
import { listZip, ZipError, type ByteSource, type ZippedFile } from './zip.ts';

export interface TreeEntry {
  readonly name: string;
  /** The path to show. It continues through an archive as if that were a directory. */
  readonly path: string;
  readonly isArchive: boolean;
  /** Lists a directory or an archive, or says why it can't. It's null for anything else. */
  readonly list: (() => TreeEntry[] | string) | null;
  /** Reads a file, or says why it can't. */
  readonly read: () => Buffer | string;
}

const FILE_MB_MAX = 2;
/** An archive on disk can have any size, but one inside another has to be unpacked in memory. */
const INNER_ARCHIVE_MB_MAX = 1000;
/**
 * A course system's download is an archive that holds the students' archives, and it may be zipped again with other
 * sections.
 */
const NESTED_ARCHIVES_MAX = 4;

/** The last unpacked file at each level of nesting. Keeping every student's archive would fill the memory. */
const unpacked = new Map<number, { readonly file: ZippedFile; readonly data: Buffer }>();

const isArchiveName = (name: string): boolean => /.\.zip$/is.test(name);
const decodeName = (bytes: Buffer): string => bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1');
const byName = (a: TreeEntry, b: TreeEntry): number => compareText(a.name, b.name);

export function openEntry(path: string): TreeEntry {
  return findEntry(path) ?? unreadable(basename(path), path, 'no such file');
}

/** The path may continue through archives, like those that reports show. */
export function findEntry(path: string): TreeEntry | undefined {
  if (existsSync(path)) return diskEntry(Buffer.from(path), path, basename(resolve(path)), 0);
  const siblings = dirname(path) === path ? undefined : findEntry(dirname(path))?.list?.();
  return typeof siblings === 'string' ? undefined : siblings?.find(({ name }) => name === basename(path));
}

/** `bytes` is the real path, which may not be valid UTF-8. */
function diskEntry(bytes: Buffer, path: string, name: string, depth: number): TreeEntry {
  const stats = attempt(() => statSync(bytes));
  if (typeof stats === 'string') return unreadable(name, path, stats);
  if (stats.isFile()) return fileEntry(name, path, diskSource(bytes, stats.size), 0);
  if (!stats.isDirectory()) return unreadable(name, path, 'not a regular file');

  // An instructor may link to the students' directories, but a student's own link could lead anywhere.
  if (depth > 1 && lstatSync(bytes).isSymbolicLink()) return unreadable(name, path, 'a link to a directory');
  const child = (each: Buffer): TreeEntry =>
    diskEntry(
      Buffer.concat([bytes, Buffer.from(sep), each]),
      join(path, decodeName(each)),
      decodeName(each),
      depth + 1,
    );

  return directoryEntry(name, path, () => attempt(() => readdirSync(bytes, 'buffer').map(child).sort(byName)));
}

function diskSource(path: Buffer, size: number): ByteSource {
  const read = (offset: number, length: number): Buffer => {
    const data = Buffer.alloc(Math.min(length, size - offset));
    const file = openSync(path, 'r');
    try {
      return data.subarray(0, readSync(file, data, 0, data.length, offset));
    } finally {
      closeSync(file);
    }
  };
  return { size, read };
}

function zippedSource(file: ZippedFile, level: number): ByteSource {
  const read = (offset: number, length: number): Buffer => {
    const last = unpacked.get(level);
    const data = last?.file === file ? last.data : file.read();
    unpacked.set(level, { file, data });
    return Buffer.from(data.subarray(offset, offset + length));
  };
  return { size: file.bytes, read };
}

function fileEntry(name: string, path: string, source: ByteSource, archives: number): TreeEntry {
  const upTo = <T>(mb: number, work: () => T): T | string =>
    source.size > mb * 2 ** 20 ? `larger than ${mb} MB` : attempt(work);
  if (!isArchiveName(name)) {
    return {
      name,
      path,
      isArchive: false,
      list: null,
      read: () => upTo(FILE_MB_MAX, () => source.read(0, source.size)),
    };
  }

  if (archives === NESTED_ARCHIVES_MAX) return unreadable(name, path, `inside ${archives} other archives`);
  const list = (): TreeEntry[] | string =>
    upTo(archives === 0 ? Infinity : INNER_ARCHIVE_MB_MAX, () =>
      zippedEntries(listZip(source).map(locate), path, archives + 1),
    );

  return { ...directoryEntry(name, path, list), isArchive: true };
}

interface LocatedFile {
  readonly file: ZippedFile;
  /** The rest of its path. A directory's own record ends with an empty part. */
  readonly parts: readonly string[];
}

function locate(file: ZippedFile): LocatedFile {
  const name = decodeName(file.name);
  const parts = name.split(/[/\\]/).filter((part, i, all) => part !== '.' && (part !== '' || i === all.length - 1));
  if (parts.includes('..') || /^([/\\]|[a-z]:[/\\])/i.test(name)) {
    throw new ZipError('an archive with a path that leads out of it');
  }
  return { file, parts };
}

function zippedEntries(files: readonly LocatedFile[], parent: string, archives: number): TreeEntry[] {
  const entries: TreeEntry[] = [];
  const directories = new Map<string, LocatedFile[]>();
  for (const { file, parts } of files) {
    const [name = '', ...rest] = parts;
    const path = join(parent, name);
    if (name === '') continue;
    if (rest.length === 0) {
      entries.push(
        file.isLink
          ? unreadable(name, path, 'a link in an archive')
          : fileEntry(name, path, zippedSource(file, archives), archives),
      );
    } else if (directories.get(name)?.push({ file, parts: rest }) === undefined) {
      directories.set(name, [{ file, parts: rest }]);
    }
  }

  for (const [name, inner] of directories) {
    entries.push(directoryEntry(name, join(parent, name), () => zippedEntries(inner, join(parent, name), archives)));
  }

  return entries.sort(byName);
}

function directoryEntry(name: string, path: string, list: () => TreeEntry[] | string): TreeEntry {
  let listed: TreeEntry[] | string | undefined;
  return { name, path, isArchive: false, list: () => (listed ??= list()), read: () => 'a directory' };
}

function unreadable(name: string, path: string, why: string): TreeEntry {
  return { name, path, isArchive: false, list: () => why, read: () => why };
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'a broken link',
  ELOOP: 'a broken link',
  EACCES: 'no permission to read it',
};

function attempt<T>(work: () => T): T | string {
  try {
    return work();
  } catch (error) {
    if (error instanceof ZipError) return error.message;
    if (!(error instanceof Error && 'code' in error)) throw error;
    return REASONS[String(error.code)] ?? `unreadable: ${String(error.code)}`;
  }
}
