/**
 * Embeds a data directory in a scenario as text: each file by name, gzipped and in base64. That way, a run that starts
 * from real data can be shared as one file.
 */

import { gzipSync } from 'fflate';
import { base64OfBytes, bytesOfBase64 } from '../base/base64.ts';
import { arrayOfBytes, bytesOfArray } from '../base/bytes.ts';
import { WireError } from '../zookeeper/wire/reader.ts';
import { concatChunks } from './byte-stream.ts';
import { decompress } from './compression.ts';
import { readDataDirectory, parseZxidFromFileName, type DataDirectory, type DirectoryFile } from './directory.ts';

export type PackedDirectory = Readonly<Record<string, string>>;

export interface InMemoryFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** Default limit for all of a scenario's files together, in megabytes. A short text could otherwise unpack to gigabytes. */
export const UNPACKED_MB_MAX = 128;

export function packDirectory(files: readonly InMemoryFile[]): PackedDirectory {
  return Object.fromEntries(
    files.map(({ name, bytes }) => [
      name,
      base64OfBytes(bytesOfArray(gzipSync(trimLogPadding(name, bytes), { mtime: 0 }))),
    ]),
  );
}

/** Removes the preallocated zeros at the end of a log. */
function trimLogPadding(name: string, bytes: Uint8Array): Uint8Array {
  if (parseZxidFromFileName(name, 'log') === null) return bytes;
  return bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);
}

/**
 * Whether the directories unpack to at most `bytesMax` in total. Keeps nothing in memory. Throws a WireError for
 * invalid text.
 */
export function fitsWhenUnpacked(directories: readonly PackedDirectory[], bytesMax: number): boolean {
  let length = 0;
  for (const [name, text] of directories.flatMap((directory) => Object.entries(directory))) {
    for (const piece of unpackChunks(name, text)) {
      length += piece.length;
      if (length > bytesMax) return false;
    }
  }
  return true;
}

/** Unpacks and reads a directory. Check its size with `fitsWhenUnpacked` first. Throws a WireError for invalid text. */
export function readPackedDirectory(directory: PackedDirectory): DataDirectory {
  return readDataDirectory(
    Object.entries(directory).map(([name, text]) => directoryFile(name, concatChunks([...unpackChunks(name, text)]))),
  );
}

function* unpackChunks(name: string, text: string): Generator<Uint8Array> {
  const bytes = bytesOfBase64(text);
  if (bytes === null) throw new WireError(`${name} isn't valid base64`);

  const packed = arrayOfBytes(bytes);
  if (packed[0] !== 0x1f || packed[1] !== 0x8b) throw new WireError(`${name} isn't compressed with gzip`);

  const content = decompress([packed].values(), 'gz');
  for (let next = content.next(); next.done !== true; next = content.next()) yield next.value;
}

export function directoryFile(name: string, bytes: Uint8Array): DirectoryFile {
  return {
    name,
    size: bytes.length,
    pieces: () => [bytes].values(),
    slice: (at, count) => bytes.subarray(at, at + count),
  };
}

/** Complete content of a file. */
export function readAllBytes({ pieces }: DirectoryFile): Uint8Array {
  return concatChunks([...{ [Symbol.iterator]: pieces }].filter((piece) => piece instanceof Uint8Array));
}
