/** Reads a file from beginning to end in chunks. Only the current chunk stays in memory, however long the file is. */

import type { Reader } from '../zookeeper/wire/reader.ts';
import { adler32 } from './adler32.ts';

/** Successive chunks of a file, or of its decompressed content. */
export type ByteChunks = Iterator<Uint8Array, unknown>;

/**
 * A read position in a file. The wire protocol's codecs read from it after `hasBytes` has loaded the bytes that they
 * need.
 */
export interface ByteStream extends Reader {
  bytes: Uint8Array;
  /** Offset in the file of the first byte of `bytes`. */
  base: number;
  readonly pieces: ByteChunks;
  isOver: boolean;
  /** Adler-32 of the file up to index `summedTo` of `bytes`. */
  sum: number;
  summedTo: number;
  /** Whether the checksum is maintained. */
  readonly sums: boolean;
}

/** Opens a stream at its first byte. Set `sums` to use `checksumSoFar` later. */
export function openByteStream(pieces: ByteChunks, sums = false): ByteStream {
  return { bytes: new Uint8Array(0), at: 0, base: 0, pieces, isOver: false, sum: 1, summedTo: 0, sums };
}

/** Offset in the file of the next byte to read. */
export function streamOffset({ base, at }: Readonly<ByteStream>): number {
  return base + at;
}

/** Whether at least `count` more bytes follow. Loads them, and discards the bytes that were already read. */
export function hasBytes(from: ByteStream, count: number): boolean {
  if (from.bytes.length - from.at >= count) return true;
  if (from.isOver) return false;

  if (from.sums) checksumSoFar(from);
  const chunks = [from.bytes.subarray(from.at)];
  let length = chunks[0]?.length ?? 0;
  while (length < count && !from.isOver) {
    const { done = false, value } = from.pieces.next();
    if (done || !(value instanceof Uint8Array)) {
      from.isOver = true;
    } else {
      chunks.push(value);
      length += value.length;
    }
  }

  from.base += from.at;
  from.at = 0;
  from.summedTo = 0;
  from.bytes = concatChunks(chunks, length);
  return length >= count;
}

/** Adler-32 of all bytes before the reading position. */
export function checksumSoFar(from: ByteStream): number {
  from.sum = adler32(from.bytes.subarray(from.summedTo, from.at), from.sum);
  from.summedTo = from.at;
  return from.sum;
}

/** Length of the file in bytes. Reads the file to its end. */
export function readTotalLength(from: ByteStream): number {
  while (hasBytes(from, from.bytes.length - from.at + 1)) from.at = from.bytes.length;
  return from.base + from.bytes.length;
}

export function concatChunks(
  pieces: readonly Uint8Array[],
  length = pieces.reduce((sum, piece) => sum + piece.length, 0),
): Uint8Array {
  const filled = pieces.filter((piece) => piece.length > 0);
  if (filled.length === 1 && filled[0] !== undefined) return filled[0];

  const whole = new Uint8Array(length);
  let at = 0;
  for (const piece of filled) {
    whole.set(piece, at);
    at += piece.length;
  }

  return whole;
}
