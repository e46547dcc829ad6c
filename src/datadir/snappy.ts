/**
 * Decompresses the stream format of snappy-java, which servers use with `snapshot.compression.method=snappy`. The
 * available packages hang on some damaged files. This code always terminates, because each step consumes input.
 */

import { WireError } from '../zookeeper/wire/reader.ts';
import { hasBytes, openByteStream, type ByteChunks } from './byte-stream.ts';

const MAGIC = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0]; // ..SNAPPY.
const HEADER_BYTES = 16;
/** Maximum length of a block, in bytes. snappy-java writes blocks of 32 KB. */
const BLOCK_BYTES_MAX = 0x100_0000;

export function isSnappyStream(bytes: Uint8Array): boolean {
  return MAGIC.every((byte, i) => bytes[i] === byte);
}

/** Yields the content of each block. Ends at the first incomplete block. */
export function* unpackSnappyStream(pieces: ByteChunks): Generator<Uint8Array> {
  const from = openByteStream(pieces);
  while (hasBytes(from, 4)) {
    // The header is repeated where a writer has reopened the stream and appended to it.
    if (hasBytes(from, HEADER_BYTES) && isSnappyStream(from.bytes.subarray(from.at, from.at + MAGIC.length))) {
      from.at += HEADER_BYTES;
      continue;
    }

    const length = new DataView(from.bytes.buffer, from.bytes.byteOffset + from.at).getInt32(0);
    if (length < 0 || length > BLOCK_BYTES_MAX || !hasBytes(from, 4 + length)) return;

    const start = from.at + 4;
    from.at = start + length;
    yield unpackSnappyBlock(from.bytes.subarray(start, from.at));
  }
}

interface Block {
  readonly packed: Uint8Array;
  at: number;
  readonly out: Uint8Array;
  end: number;
}

/**
 * Decompresses one block: its length as a varint, then literals and copies of earlier output. Throws a WireError for an
 * invalid block.
 */
export function unpackSnappyBlock(packed: Uint8Array): Uint8Array {
  let size = 0;
  let at = 0;
  for (let shift = 0; ; shift += 7) {
    const byte = packed[at++];
    if (byte === undefined || shift > 21) {
      throw new WireError('a Snappy block whose length is missing or at least 256 MB');
    }
    size |= (byte & 0x7f) << shift;
    if (byte < 0x80) break;
  }

  if (size > BLOCK_BYTES_MAX) {
    throw new WireError(`a Snappy block of ${size} bytes, expected at most ${BLOCK_BYTES_MAX}`);
  }

  const block: Block = { packed, at, out: new Uint8Array(size), end: 0 };
  while (block.at < packed.length) {
    const tag = take(block, 1);
    if ((tag & 3) === 0) putLiteral(block, tag);
    else putCopy(block, tag);
  }

  if (block.end !== size) throw new WireError(`a Snappy block of ${block.end} bytes, expected ${size}`);
  return block.out;
}

function take(block: Block, count: number): number {
  let value = 0;
  for (let i = 0; i < count; i++) value |= (block.packed[block.at + i] ?? 0) << (8 * i);
  block.at += count;
  return value >>> 0;
}

function putLiteral(block: Block, tag: number): void {
  const short = (tag >>> 2) + 1;
  const length = short > 60 ? take(block, short - 60) + 1 : short;
  const { packed, at, out, end } = block;
  if (end + length > out.length || at + length > packed.length) {
    throw new WireError('a Snappy literal beyond its block');
  }

  out.set(packed.subarray(at, at + length), end);
  block.at += length;
  block.end += length;
}

function putCopy(block: Block, tag: number): void {
  const kind = tag & 3;
  const length = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
  const back = kind === 1 ? (tag >>> 5) * 256 + take(block, 1) : take(block, kind === 2 ? 2 : 4);
  const { out, end } = block;
  if (back === 0 || back > end || end + length > out.length) throw new WireError('a Snappy copy from beyond its block');

  for (let i = end; i < end + length; i++) out[i] = out[i - back] ?? 0;
  block.end += length;
}
