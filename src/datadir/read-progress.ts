/** Lets a caller follow how much of a file has been read, to show progress and to stop before the memory runs out. */

import { compressionOf } from './compression.ts';
import type { DirectoryFile } from './directory.ts';

/** Typical compression ratio of a snapshot. */
const COMPRESSION_RATIO = 5;

/**
 * `onPiece` gets the bytes read, and an estimate of the content in them. The zeros that a server preallocates aren't
 * content.
 */
export function withReadProgress(file: DirectoryFile, onPiece: (read: number, content: number) => void): DirectoryFile {
  const ratio = compressionOf(file.name) === 'none' ? 1 : COMPRESSION_RATIO;
  return {
    ...file,
    *pieces() {
      const pieces = file.pieces();
      for (let next = pieces.next(); next.done !== true; next = pieces.next()) {
        onPiece(next.value.length, (next.value.findLastIndex((byte) => byte !== 0) + 1) * ratio);
        yield next.value;
      }
    },
  };
}
