/**
 * Digest of the tree: the sum of its nodes' checksums as a safe integer. Packets and notes contain it as 16 hex digits.
 * Only checksums that were added are ever subtracted, so every sum is exact.
 */

import { bytesOfUtf8 } from '../../../base/bytes.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { crc32OfBytes, crc32OfWords } from '../../../base/crc32.ts';
import { hiOf, int64OfNumber, loOf } from '../../../base/int64.ts';
import { NO_SESSION } from '../protocol.ts';
import type { StatPersisted } from './znode.ts';

/** Maximum number of nodes. A checksum is 2^31 on average, so their sum stays below 2^53. */
export const ZNODES_MAX = 4_000_000;

const subtree = '/zookeeper/';
const statWords = new Int32Array(15);

/** CRC-32 over a node's path, data and stat (DIG-02); 0 below /zookeeper (DIG-03). The root's key is ''. */
export function nodeDigest(key: string, data: Bytes | null, stat: StatPersisted): number {
  if (key.startsWith(subtree)) return 0;
  putLong(0, stat.czxid);
  putLong(2, stat.mzxid);
  putLong(4, stat.pzxid);
  putLong(6, stat.ctime);
  putLong(8, stat.mtime);
  statWords[10] = stat.version;
  statWords[11] = stat.cversion;
  statWords[12] = stat.aversion;
  const owned = stat.ephemeralOwner !== NO_SESSION;
  statWords[13] = owned ? hiOf(stat.ephemeralOwner) : 0;
  statWords[14] = owned ? loOf(stat.ephemeralOwner) : 0;
  const crc = crc32OfBytes(bytesOfUtf8(key));
  return crc32OfWords(statWords, data === null ? crc : crc32OfBytes(data, crc));
}

function putLong(at: number, value: number): void {
  statWords[at] = Math.floor(value / 0x1_0000_0000);
  statWords[at + 1] = value;
}

/* Cache of recent sums and their texts, because all replicas compute the same sums. Results do not depend on it. */
const memorySize = 256;
const sums = new Float64Array(memorySize).fill(NaN);
const texts: string[] = Array.from({ length: memorySize }, () => '');

export function digestText(sum: number): string {
  const slot = sum & (memorySize - 1);
  if (sums[slot] !== sum) {
    // The key is stored last, because a watchdog can interrupt any call.
    sums[slot] = NaN;
    texts[slot] = int64OfNumber(sum);
    sums[slot] = sum;
  }
  return texts[slot] ?? '';
}
