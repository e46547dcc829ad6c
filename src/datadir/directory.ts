/**
 * Reads a data directory as a server does: recognizes logs, snapshots, and epoch files by name, and reads their
 * content.
 */

import type { ByteChunks } from './byte-stream.ts';
import { compressionOf, decompress, type Compression } from './compression.ts';
import { EPOCH_FILE_NAMES, type EpochFileName } from './epoch-file-names.ts';
import { readTxnLog, type TxnLogContent } from './log-file.ts';
import { NO_SHARING, type RecordPool } from './record-pool.ts';
import { isSnappyStream } from './snappy.ts';
import { readSnapshot, type SnapshotReadResult } from './snapshot-file.ts';

/** A file to read. Each call of `pieces` starts again at its beginning. */
export interface DirectoryFile {
  readonly name: string;
  readonly size: number;
  readonly pieces: () => ByteChunks;
  /** Returns `count` bytes from offset `at`, or fewer at the end of the file. */
  readonly slice: (at: number, count: number) => Uint8Array;
  /**
   * Called for each piece of a compressed snapshot once it's unpacked, which can be a thousand times larger. It may
   * throw.
   */
  readonly onUnpacked?: () => void;
}

export interface LogFile extends TxnLogContent {
  readonly name: string;
  readonly zxid: number;
}

export interface SnapshotFile extends SnapshotReadResult {
  readonly name: string;
  readonly zxid: number;
  readonly packing: Compression;
  readonly size: number;
  /** Whether the first or last bytes look like a complete snapshot. A server skips other snapshots without reading them. */
  readonly looksWhole: boolean;
}

export interface DataDirectory {
  /** Transaction logs, sorted by zxid. `snapshots` is sorted in the same way. */
  readonly logs: readonly LogFile[];
  readonly snapshots: readonly SnapshotFile[];
  /** Content of the epoch files; null if a file is missing, NaN if it does not contain a number. */
  readonly epochs: Readonly<Record<EpochFileName, number | null>>;
  /** Names of files that a server ignores. */
  readonly others: readonly string[];
}

/**
 * Zxid in a file name; null if the name has none. Like Util.getZxidFromName, it ignores everything after a second dot.
 * So `log.1.bak` counts as a log that begins at 0x1.
 */
export function parseZxidFromFileName(name: string, prefix: 'log' | 'snapshot'): number | null {
  const [first, digits = ''] = name.split('.');
  const zxid = first === prefix && /^[0-9a-f]{1,14}$/i.test(digits) ? Number.parseInt(digits, 16) : null;
  return Number.isSafeInteger(zxid) ? zxid : null;
}

export function readDataDirectory(files: readonly DirectoryFile[], pool = NO_SHARING): DataDirectory {
  const logs: LogFile[] = [];
  const snapshots: SnapshotFile[] = [];
  const epochs: Record<EpochFileName, number | null> = {
    currentEpoch: null,
    acceptedEpoch: null,
    'currentEpoch.tmp': null,
    'acceptedEpoch.tmp': null,
  };

  const others: string[] = [];
  for (const file of files) {
    const { name } = file;
    const log = parseZxidFromFileName(name, 'log');
    const snapshot = parseZxidFromFileName(name, 'snapshot');
    const epoch = EPOCH_FILE_NAMES.find((each) => each === name);
    if (log !== null) logs.push({ name, zxid: log, ...readTxnLog(file.pieces(), pool) });
    else if (snapshot !== null) snapshots.push(readSnapshotFile(file, snapshot, pool));
    else if (epoch !== undefined) epochs[epoch] = parseEpoch(file.slice(0, EPOCH_BYTES));
    else others.push(name);
  }

  const byZxid = (a: { readonly zxid: number }, b: { readonly zxid: number }): number => a.zxid - b.zxid;
  return { logs: logs.sort(byZxid), snapshots: snapshots.sort(byZxid), epochs, others };
}

function readSnapshotFile(file: DirectoryFile, zxid: number, pool: RecordPool): SnapshotFile {
  const { name, size } = file;
  const packing = compressionOf(name);
  const looksWhole = looksComplete(file, packing);
  return { name, zxid, packing, size, looksWhole, ...readSnapshot(unpack(file, packing), pool) };
}

function* unpack(file: DirectoryFile, packing: Compression): Generator<Uint8Array> {
  const pieces = decompress(file.pieces(), packing);
  for (let next = pieces.next(); next.done !== true; next = pieces.next()) {
    if (packing !== 'none') file.onUnpacked?.();
    yield next.value;
  }
}

/**
 * Whether the file looks complete to SnapStream.isValidSnapshot. An uncompressed snapshot must end with the string '/',
 * a compressed one must begin with the magic bytes of its format.
 */
function looksComplete({ size, slice }: DirectoryFile, packing: Compression): boolean {
  if (packing === 'snappy') return isSnappyStream(slice(0, 8));
  const [bytes, expected] =
    packing === 'gz' ? [slice(0, 2), [0x1f, 0x8b]] : [slice(Math.max(0, size - 5), 5), [0, 0, 0, 1, 0x2f]];
  return size >= 10 && expected.every((byte, i) => bytes[i] === byte);
}

const EPOCH_BYTES = 64;

/** Number in the first line, by the rules of Java's Long.parseLong; NaN if there is none. */
function parseEpoch(bytes: Uint8Array): number {
  const [line = ''] = String.fromCharCode(...bytes).split(/\r\n|\n|\r/);
  return /^[+-]?\d{1,15}$/.test(line) ? Number(line) : NaN;
}
