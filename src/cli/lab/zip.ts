/**
 * Reads only the needed parts of a zip archive. Nothing is written to disk, so no entry's name can reach another
 * directory.
 */

import { crc32, inflateRawSync } from 'node:zlib';

/** An archive or one of its files can't be read. The message completes "it's …" or stands alone in parentheses. */
export class ZipError extends Error {}

export interface ByteSource {
  readonly size: number;
  readonly read: (offset: number, length: number) => Buffer;
}

export interface ZippedFile {
  readonly name: Buffer;
  readonly bytes: number;
  readonly isLink: boolean;
  /** Unpacks at most `bytes`. Throws a ZipError if the data is damaged. */
  readonly read: () => Buffer;
}

const END_SIGNATURE = Buffer.from('PK\x05\x06', 'latin1');
const HEADER_SIGNATURE = 0x02014b50;
const ZIP64_LOCATOR_SIGNATURE = 0x07064b50;
const ZIP64_FIELD = 1;
/** The end record with the longest possible comment, and the ZIP64 locator before it. */
const TAIL_BYTES = 20 + 22 + 0xffff;
const FILES_MAX = 500_000;
const DIRECTORY_BYTES_MAX = 400 * FILES_MAX;
const DEFLATE = 8;
const UNIX_LINK = 0xa;

/** Lists the archive's central directory (section 4.3.12 of PKWARE's APPNOTE). Throws a ZipError. */
export function listZip(archive: ByteSource): ZippedFile[] {
  return orDamaged(() => {
    const { count, size, offset } = locateDirectory(archive);
    if (count > FILES_MAX) throw new ZipError(`an archive with more than ${FILES_MAX} files`);

    const directory = archive.read(offset, Math.min(size, DIRECTORY_BYTES_MAX));
    const files: ZippedFile[] = [];
    for (let at = 0; files.length < count;) {
      const header = directory.subarray(at);
      if (header.readUInt32LE(0) !== HEADER_SIGNATURE) throw new RangeError('not a header');

      const nameEnd = 46 + header.readUInt16LE(28);
      files.push({
        name: header.subarray(46, nameEnd),
        bytes: locateFile(header).bytes,
        isLink: header.readUInt32LE(38) >>> 28 === UNIX_LINK,
        read: () => orDamaged(() => unpack(archive, header)),
      });

      at += nameEnd + header.readUInt16LE(30) + header.readUInt16LE(32);
    }

    return files;
  });
}

const readLong = (data: Buffer, at: number): number => Number(data.readBigUInt64LE(at));

function locateDirectory(archive: ByteSource): Record<'count' | 'size' | 'offset', number> {
  const tail = archive.read(Math.max(0, archive.size - TAIL_BYTES), TAIL_BYTES);
  const end = tail.lastIndexOf(END_SIGNATURE);
  if (end < 0) throw new RangeError('no end record');

  if (end < 20 || tail.readUInt32LE(end - 20) !== ZIP64_LOCATOR_SIGNATURE) {
    return {
      count: tail.readUInt16LE(end + 10),
      size: tail.readUInt32LE(end + 12),
      offset: tail.readUInt32LE(end + 16),
    };
  }

  const record = archive.read(readLong(tail, end - 12), 56);
  return { count: readLong(record, 32), size: readLong(record, 40), offset: readLong(record, 48) };
}

/** Values that don't fit the header are in ZIP64's extra field, in this order (section 4.5.3). */
function locateFile(header: Buffer): Record<'bytes' | 'packedBytes' | 'offset', number> {
  let extra = header.subarray(46 + header.readUInt16LE(28)).subarray(0, header.readUInt16LE(30));
  while (extra.length >= 4 && extra.readUInt16LE(0) !== ZIP64_FIELD) extra = extra.subarray(4 + extra.readUInt16LE(2));
  let used = 0;
  const field = (at: number): number =>
    header.readInt32LE(at) === -1 ? readLong(extra, 4 + 8 * used++) : header.readUInt32LE(at);
  return { bytes: field(24), packedBytes: field(20), offset: field(42) };
}

function unpack(archive: ByteSource, header: Buffer): Buffer {
  if ((header.readUInt16LE(8) & 1) === 1) throw new ZipError('encrypted');
  const method = header.readUInt16LE(10);
  if (method !== 0 && method !== DEFLATE) throw new ZipError('compressed with an unsupported method');

  const { bytes, packedBytes, offset } = locateFile(header);
  const local = archive.read(offset, 30);

  // Compression never doubles a file, so a header that says so mustn't decide how much is read.
  const packed = archive.read(
    offset + 30 + local.readUInt16LE(26) + local.readUInt16LE(28),
    Math.min(packedBytes, 2 * bytes + 1024),
  );

  const data = method === DEFLATE ? inflateRawSync(packed, { maxOutputLength: bytes + 1 }) : packed;
  if (data.length !== bytes || crc32(data) !== header.readUInt32LE(16)) throw new RangeError('wrong checksum');
  return data;
}

function orDamaged<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ZipError || (error instanceof Error && 'syscall' in error)
      ? error
      : new ZipError('a damaged archive');
  }
}
