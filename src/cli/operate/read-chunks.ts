/** Reads files of any size in pieces. */

import { closeSync, openSync, readSync } from 'node:fs';

const CHUNK_BYTES = 0x10_0000;

export function* readChunks(path: string): Generator<Uint8Array> {
  const handle = openSync(path, 'r');
  try {
    for (;;) {
      const bytes = new Uint8Array(CHUNK_BYTES);
      const read = readSync(handle, bytes, 0, CHUNK_BYTES, null);
      if (read === 0) return;
      yield bytes.subarray(0, read);
    }
  } finally {
    closeSync(handle);
  }
}

/** Reads `count` bytes from offset `at`, or fewer at the end of the file. */
export function readFilePart(path: string, at: number, count: number): Uint8Array {
  const handle = openSync(path, 'r');
  try {
    const bytes = new Uint8Array(count);
    return bytes.subarray(0, readSync(handle, bytes, 0, count, at));
  } finally {
    closeSync(handle);
  }
}
