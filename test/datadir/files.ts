// In-memory files of data directories, intact or damaged.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readDataDirectory, type DataDirectory, type DirectoryFile } from '../../src/datadir/directory.ts';

export const fixtures = fileURLToPath(new URL('fixtures/', import.meta.url));

export function filesOf(directory: string): Map<string, Uint8Array> {
  const dir = join(fixtures, directory, 'version-2');
  return new Map(readdirSync(dir).map((name) => [name, Uint8Array.from(readFileSync(join(dir, name)))]));
}

/** Splits the bytes into small pieces, so that records extend across their boundaries. */
export function* cut(bytes: Uint8Array, piece = 100): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += piece) yield bytes.subarray(at, at + piece);
}

export function folderOf(files: ReadonlyMap<string, Uint8Array>): DataDirectory {
  return readDataDirectory(
    [...files].map(([name, bytes]): DirectoryFile => ({
      name,
      size: bytes.length,
      pieces: () => cut(bytes),
      slice: (at, count) => bytes.subarray(at, at + count),
    })),
  );
}
