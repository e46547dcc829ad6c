/**
 * Reads and writes transaction logs, the files `log.<zxid>` (DISK-01, DISK-02). A header is followed by records and by
 * zeros that preallocate space. Each record has a checksum and a length before its content, and an end mark after it.
 */

import { int, long, record } from '../zookeeper/wire/codec.ts';
import { readInt, readLong, WireError } from '../zookeeper/wire/reader.ts';
import { decodeTxn, encodeTxn, UnknownTxnType } from '../zookeeper/wire/transaction.ts';
import { frameOf, makeFrame } from '../zookeeper/wire/writer.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';
import { adler32 } from './adler32.ts';
import {
  hasBytes,
  concatChunks,
  readTotalLength,
  streamOffset,
  openByteStream,
  type ByteStream,
  type ByteChunks,
} from './byte-stream.ts';
import { NO_SHARING, type RecordPool } from './record-pool.ts';

export const fileHeaderCodec = record<{ readonly magic: number; readonly version: number; readonly dbid: number }>({
  magic: int,
  version: int,
  dbid: long,
});
export const FILE_HEADER_BYTES = 16;
const LOG_MAGIC = 0x5a4b4c47; // "ZKLG" in ASCII
const VERSION = 2;
const END_MARK = 0x42; // "B" in ASCII
const LENGTH_OFFSET = 8;
const CONTENT_OFFSET = 12;
/** Length of the shortest record, which consists of a TxnHeader only. */
const RECORD_BYTES_MIN = 32;
/** Length of the longest record that a server reads, in bytes: jute.maxbuffer plus an equal jute.maxbuffer.extrasize. */
export const RECORD_BYTES_MAX = 2 * 0xfffff;

/**
 * Reason why reading a log stops. For those in FATAL_STOP_REASONS, the server refuses to start. For the rest, ZooKeeper
 * assumes the end of the file and continues with the next one, perhaps after logging an error.
 */
export type LogStopReason =
  | 'end-of-file'
  | 'padding'
  | 'cut-record'
  | 'no-end-mark'
  | 'short-record'
  | 'bad-checksum'
  | 'bad-length'
  | 'unknown-type'
  | 'no-header'
  | 'bad-magic';
const FATAL_STOP_REASONS: readonly LogStopReason[] = [
  'bad-checksum',
  'bad-length',
  'unknown-type',
  'no-header',
  'bad-magic',
];

/** A sequence of log records: how many there are, and the first and last zxid. */
export interface ZxidRange {
  readonly count: number;
  readonly first: number;
  readonly last: number;
}

export interface TxnLogContent {
  readonly size: number;
  readonly txns: readonly Txn[];
  readonly stop: LogStopReason;
  readonly stopsAt: number;
  /** Whether a server with this log refuses to start. */
  readonly isFatal: boolean;
  /** Intact records after the offset at which reading stops; null if there are none. Servers never read them. */
  readonly behind: ZxidRange | null;
}

export function readTxnLog(pieces: ByteChunks, pool = NO_SHARING): TxnLogContent {
  const from = openByteStream(pieces);
  const txns: Txn[] = [];
  const stop = readRecords(from, txns, pool);
  const stopsAt = streamOffset(from);
  const isLog = stop !== 'bad-magic' && stop !== 'no-header';
  const behind = isLog ? scanRemainingRecords(from) : null;
  return { size: readTotalLength(from), txns, stop, stopsAt, isFatal: FATAL_STOP_REASONS.includes(stop), behind };
}

function readRecords(from: ByteStream, txns: Txn[], pool: RecordPool): LogStopReason {
  if (!hasBytes(from, FILE_HEADER_BYTES)) return 'no-header';
  if (fileHeaderCodec.read(from).magic !== LOG_MAGIC) {
    from.at = 0;
    return 'bad-magic';
  }
  for (;;) {
    const found = peekRecord(from);
    if (typeof found === 'string') return found;
    txns.push(pool.shareTxn(found));
    from.at += CONTENT_OFFSET + found.bytes + 1;
  }
}

/**
 * Reads the next record without moving the position. The checks are in ZooKeeper's order: length, available bytes, end
 * mark, checksum, content.
 */
function peekRecord(from: ByteStream): Txn | LogStopReason {
  if (!hasBytes(from, 1)) return 'end-of-file';
  if (!hasBytes(from, CONTENT_OFFSET)) return 'cut-record';

  const length = intAt(from, LENGTH_OFFSET);
  if (length === 0) return 'padding';
  if (length < 0 || length > RECORD_BYTES_MAX) return 'bad-length';
  if (!hasBytes(from, CONTENT_OFFSET + length + 1)) return 'cut-record';

  const { bytes, at } = from;
  const end = at + CONTENT_OFFSET + length;
  if (bytes[end] !== END_MARK) return 'no-end-mark';

  const content = bytes.subarray(at + CONTENT_OFFSET, end);
  if (adler32(content) !== readLong({ bytes, at })) return 'bad-checksum';

  try {
    return decodeTxn(content);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    return error instanceof UnknownTxnType ? 'unknown-type' : 'short-record';
  }
}

function intAt({ bytes, at }: ByteStream, behind: number): number {
  return readInt({ bytes, at: at + behind });
}

/** Maximum number of bytes to checksum while searching. A malicious file could look like a record at every byte. */
const SEARCH_BYTES_MAX = 0x1000_0000;

/** All intact records after the current offset. */
function scanRemainingRecords(from: ByteStream): ZxidRange | null {
  const span = { count: 0, first: 0, last: 0 };
  const search = { left: SEARCH_BYTES_MAX };
  for (let txn = seekRecord(from, search); txn !== null; txn = seekRecord(from, search)) {
    if (span.count === 0) span.first = txn.zxid;
    span.count += 1;
    span.last = txn.zxid;
    from.at += CONTENT_OFFSET + txn.bytes;
  }
  return span.count === 0 ? null : span;
}

/** Offset of the first intact record after a partial one that begins at `at`; null if there is none. */
export function findNextIntactRecord(bytes: Uint8Array, at: number): number | null {
  const from = openByteStream([bytes.subarray(at)].values());
  return hasBytes(from, 1) && seekRecord(from, { left: SEARCH_BYTES_MAX }) !== null ? at + streamOffset(from) : null;
}

/**
 * Moves on to the next intact record, looking at every offset after the current one. Returns null if there is none. A
 * false match is practically impossible, because checksum and end mark must fit. `search.left` is the number of bytes
 * that may still be checksummed.
 */
function seekRecord(from: ByteStream, search: { left: number }): Txn | null {
  from.at += 1;
  while (search.left > 0 && hasBytes(from, CONTENT_OFFSET + RECORD_BYTES_MIN + 1)) {
    const length = intAt(from, LENGTH_OFFSET);
    if (length === 0) {
      skipZeros(from);
      continue;
    }

    const isLikely =
      length >= RECORD_BYTES_MIN &&
      length <= RECORD_BYTES_MAX &&
      intAt(from, 0) === 0 &&
      hasBytes(from, CONTENT_OFFSET + length + 1);

    const txn = isLikely ? peekRecord(from) : 'padding';
    if (typeof txn !== 'string') return txn;

    if (isLikely) search.left -= length;
    from.at += 1;
  }
  return null;
}

/** Moves to the first loaded offset at which the length field is not zero. */
function skipZeros(from: ByteStream): void {
  const { bytes } = from;
  let at = from.at + CONTENT_OFFSET;
  while (at < bytes.length && bytes[at] === 0) at += 1;
  from.at = at - CONTENT_OFFSET + 1;
}

/** Writes a log without preallocated space. That suffices, because a server always starts a new file. */
export function encodeTxnLog(txns: readonly Txn[]): Uint8Array {
  return concatChunks([headerBytes(LOG_MAGIC, 0), ...txns.map(encodeLogRecord)]);
}

export function encodeLogRecord(txn: Txn): Uint8Array {
  const content = encodeTxn(txn);
  const bytes = new Uint8Array(CONTENT_OFFSET + content.length + 1);
  const view = new DataView(bytes.buffer);
  view.setUint32(4, adler32(content));
  view.setInt32(LENGTH_OFFSET, content.length);
  bytes.set(content, CONTENT_OFFSET);
  bytes[bytes.length - 1] = END_MARK;
  return bytes;
}

function headerBytes(magic: number, dbid: number): Uint8Array {
  const to = makeFrame('server');
  fileHeaderCodec.write(to, { magic, version: VERSION, dbid });
  return frameOf(to).subarray(4);
}
