/** Compression of snapshots, as set by `snapshot.compression.method`. A file's extension shows which method was used. */

import { Gunzip } from 'fflate';
import { WireError } from '../zookeeper/wire/reader.ts';
import type { ByteChunks } from './byte-stream.ts';
import { unpackSnappyStream } from './snappy.ts';

export type Compression = 'none' | 'gz' | 'snappy';

export function compressionOf(name: string): Compression {
  const ending = name.split('.').at(-1)?.toLowerCase();
  return ending === 'gz' || ending === 'snappy' ? ending : 'none';
}

export function decompress(pieces: ByteChunks, packing: Compression): ByteChunks {
  if (packing === 'none') return pieces;
  return stopAtDamage(packing === 'gz' ? gunzipChunks(pieces) : unpackSnappyStream(pieces));
}

/** Ends the stream silently at damaged data. The snapshot's reader then reports what is missing. */
function* stopAtDamage(pieces: Generator<Uint8Array>): Generator<Uint8Array> {
  try {
    yield* pieces;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
  }
}

/** Bytes to decompress at a time. They produce at most about 8 MB. */
const GUNZIP_CHUNK_BYTES = 0x2000;

function* gunzipChunks(pieces: ByteChunks): Generator<Uint8Array> {
  let made: Uint8Array[] = [];
  const stream = new Gunzip((piece) => made.push(piece));
  for (let next = pieces.next(); next.done !== true; next = pieces.next()) {
    for (let at = 0; at < next.value.length; at += GUNZIP_CHUNK_BYTES) {
      try {
        stream.push(next.value.subarray(at, at + GUNZIP_CHUNK_BYTES));
      } catch (error) {
        throw new WireError(error instanceof Error ? error.message : String(error));
      }
      yield* made;
      made = [];
    }
  }
}
