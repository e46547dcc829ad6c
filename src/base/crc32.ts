/* CRC-32 (IEEE, reflected polynomial 0xedb88320), the checksum under the digest of a data tree (DIG-02). */
import type { Bytes } from './bytes.ts';

/** CRC remainder of each byte value. */
const remainders = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ 0xedb88320;
  return crc;
});

/**
 * CRC remainder of each byte value followed by one, two and three zero bytes. A 32-bit word then takes one round
 * instead of four.
 */
const remainders1 = remainders.map((crc) => afterZero(crc));
const remainders2 = remainders1.map((crc) => afterZero(crc));
const remainders3 = remainders2.map((crc) => afterZero(crc));

function afterZero(crc: number): number {
  return (crc >>> 8) ^ (remainders[crc & 0xff] ?? 0);
}

/** CRC-32 of a byte string, computed without an intermediate array. */
export function crc32OfBytes(bytes: Bytes, before = 0): number {
  let crc = ~before;
  for (let i = 0; i < bytes.length; i++) crc = (crc >>> 8) ^ (remainders[(crc ^ bytes.charCodeAt(i)) & 0xff] ?? 0);
  return ~crc >>> 0;
}

/** CRC-32 of 32-bit words whose bytes are in network order. */
export function crc32OfWords(words: Int32Array, before = 0): number {
  let crc = ~before;
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? 0;
    crc =
      (remainders3[(crc ^ (word >>> 24)) & 0xff] ?? 0) ^
      (remainders2[((crc >>> 8) ^ (word >>> 16)) & 0xff] ?? 0) ^
      (remainders1[((crc >>> 16) ^ (word >>> 8)) & 0xff] ?? 0) ^
      (remainders[((crc >>> 24) ^ word) & 0xff] ?? 0);
  }
  return ~crc >>> 0;
}
