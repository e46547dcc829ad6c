/**
 * Reads and writes decompressed snapshots, the files `snapshot.<zxid>`. They contain sessions, ACLs and znodes. Up to
 * three seals follow, each with a checksum of all preceding bytes.
 */

import { int64OfNumber } from '../base/int64.ts';
import type { SessionEntry } from '../zookeeper/server/session-table.ts';
import type { Znode } from '../zookeeper/server/tree/znode.ts';
import { id64, int, long, record, string } from '../zookeeper/wire/codec.ts';
import { readInt, readLong, WireError } from '../zookeeper/wire/reader.ts';
import { readTree, writeTree, type Tree, type TreeReader } from '../zookeeper/wire/tree-bytes.ts';
import { frameOf, makeFrame, type Writer } from '../zookeeper/wire/writer.ts';
import { adler32 } from './adler32.ts';
import {
  hasBytes,
  streamOffset,
  openByteStream,
  checksumSoFar,
  type ByteStream,
  type ByteChunks,
} from './byte-stream.ts';
import { FILE_HEADER_BYTES, fileHeaderCodec, RECORD_BYTES_MAX } from './log-file.ts';
import { NO_SHARING } from './record-pool.ts';

const SNAPSHOT_MAGIC = 0x5a4b534e; // "ZKSN" in ASCII
const treeDigest = record<TreeDigest>({ zxid: long, version: int, digest: id64 });
const TREE_DIGEST_BYTES = 20;
/** Length of the seal that ends a section of a snapshot: a checksum and the string '/'. */
const SEAL_BYTES = 13;

export interface TreeDigest {
  /** The last transaction that had been applied when all znodes were written. */
  readonly zxid: number;
  readonly version: number;
  readonly digest: string;
}

export interface SnapshotContent extends Tree {
  /** Digest of the tree, written since 3.6; null if digests are disabled. */
  readonly digest: TreeDigest | null;
  /** Zxid of the last transaction, written since 3.9; null before. */
  readonly lastZxid: number | null;
}

export interface SnapshotReadResult extends SnapshotContent {
  /** Reason why servers reject the file, with an offset in the decompressed bytes; null for a valid file. */
  readonly problem: string | null;
}

export function readSnapshot(pieces: ByteChunks, pool = NO_SHARING): SnapshotReadResult {
  const from = openByteStream(pieces, true);
  const tree: { readonly sessions: SessionEntry[]; readonly nodes: Znode[] } = { sessions: [], nodes: [] };
  const made: { digest: TreeDigest | null; lastZxid: number | null } = { digest: null, lastZxid: null };
  try {
    expect(from, FILE_HEADER_BYTES, 'the header');
    if (fileHeaderCodec.read(from).magic !== SNAPSHOT_MAGIC) {
      throw new UnreadableSnapshotError(0, 'the file has no snapshot header');
    }

    readTree(from, makeTreeReader(from), tree, pool.shareZnode);
    checkSeal(from);
    if (hasBytes(from, TREE_DIGEST_BYTES + SEAL_BYTES)) {
      made.digest = treeDigest.read(from);
      checkSeal(from);
    }

    if (hasBytes(from, 1)) {
      expect(from, 8, 'the last zxid');
      made.lastZxid = readLong(from);
      checkSeal(from);
    }
  } catch (error) {
    if (error instanceof WireError) {
      return { ...tree, ...made, problem: `byte ${streamOffset(from)}: a record that cannot be read` };
    }
    if (!(error instanceof UnreadableSnapshotError)) throw error;
    return { ...tree, ...made, problem: error.message };
  }

  return { ...tree, ...made, problem: null };
}

class UnreadableSnapshotError extends Error {
  constructor(at: number, what: string) {
    super(`byte ${at}: ${what}`);
  }
}

function expect(from: ByteStream, count: number, what: string): void {
  if (!hasBytes(from, count)) throw new UnreadableSnapshotError(streamOffset(from), `the file ends in ${what}`);
}

function makeTreeReader(from: ByteStream): TreeReader {
  const paths = new Set<string>();
  return {
    expect: (count, what) => expect(from, count, what),
    expectCounted: (what) => requireLengthPrefixed(from, what),
    expectRecord: () => void hasBytes(from, RECORD_BYTES_MAX),
    onPath: (path) => {
      const parent = path.slice(0, Math.max(0, path.lastIndexOf('/')));
      if (path !== '' && !paths.has(parent)) {
        throw new UnreadableSnapshotError(streamOffset(from), `${path} comes without its parent`);
      }
      paths.add(path);
    },
    refuse: (what) => {
      throw new UnreadableSnapshotError(streamOffset(from), what);
    },
  };
}

/**
 * Loads a string or buffer that begins with its length. Throws UnreadableSnapshotError for a length that servers
 * reject.
 */
function requireLengthPrefixed(from: ByteStream, what: string): void {
  expect(from, 4, what);
  const length = readInt({ bytes: from.bytes, at: from.at });
  if (length < -1 || length > RECORD_BYTES_MAX) {
    throw new UnreadableSnapshotError(
      streamOffset(from),
      `${what} of ${length} bytes, expected at most ${RECORD_BYTES_MAX} (jute.maxbuffer and its extrasize)`,
    );
  }
  expect(from, 4 + Math.max(0, length), what);
}

function checkSeal(from: ByteStream): void {
  const at = streamOffset(from);
  const expected = checksumSoFar(from);
  expect(from, SEAL_BYTES, 'a checksum');
  if (readLong(from) !== expected) throw new UnreadableSnapshotError(at, 'the checksum does not match');
  if (string.read(from) !== '/') throw new UnreadableSnapshotError(at + 8, 'no end mark');
}

/** Writes a snapshot in the format of 3.6 to 3.8; if `lastZxid` is set, in that of 3.9. */
export function writeSnapshot(content: SnapshotContent): Uint8Array {
  const { digest, lastZxid } = content;
  const to = makeFrame('server');
  fileHeaderCodec.write(to, { magic: SNAPSHOT_MAGIC, version: 2, dbid: -1 });
  writeTree(to, content);
  putSeal(to);
  if (digest !== null) {
    treeDigest.write(to, digest);
    putSeal(to);
  }

  if (lastZxid !== null) {
    long.write(to, lastZxid);
    putSeal(to);
  }

  return frameOf(to).subarray(4);
}

function putSeal(to: Writer): void {
  long.write(to, adler32(to.bytes.subarray(to.start + 4, to.at)));
  string.write(to, '/');
}

/** Digest of a tree with these znodes. Equals the digest in the file if no write occurred while the snapshot was taken. */
export function computeTreeDigest(nodes: readonly Znode[]): string {
  return int64OfNumber(nodes.reduce((sum, { digest }) => sum + digest, 0));
}
