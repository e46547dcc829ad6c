/**
 * Reports what a real server has written to its data directory since the last check, as facts for the simulation. Also
 * applies power losses to the files.
 */

import {
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  truncateSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { adler32 } from '../datadir/adler32.ts';
import { findNextIntactRecord } from '../datadir/log-file.ts';
import type { RealServerObservation } from '../ensemble/real-action.ts';
import { decodeTxn } from '../zookeeper/wire/transaction.ts';
import type { DataFileKind } from './breakpoints.ts';

/** Length of a log's header: magic, version and database id. */
const HEADER_BYTES = 16;
/** Bytes before a record's content: a checksum of 8 bytes and a length of 4. One end mark follows the content. */
const RECORD_PREFIX_BYTES = 12;
const END_OF_RECORD = 0x42;

export const EPOCH_FILES = ['currentEpoch', 'acceptedEpoch'] as const;

/** Files that a process will find at its next start, by name. */
export type SurvivingFiles = ReadonlyMap<string, SurvivingFile>;

export interface SurvivingFile {
  /** Number of records, including a damaged last one. */
  readonly records: number;
  /** Condition of the last record: whole, only its first half, or without its middle part. */
  readonly last: 'whole' | 'half' | 'without-middle';
}

interface KnownLog {
  /** Offset at which each record ends. */
  readonly ends: number[];
  /** Checksum of each record. A different checksum on disk means that the log was truncated and written again. */
  readonly checksums: bigint[];
}

export class DataDirectoryWatcher {
  readonly #path: string;
  readonly #logs = new Map<string, KnownLog>();
  /** Log files that the current process has written to since the last sync. */
  readonly #written = new Set<string>();
  #lastZxid = 0;

  /** `path` is the version-2 directory in the server's dataDir. */
  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Returns the changes to one kind of file. `value` is the number that the debugger read at the breakpoint; for a
   * snapshot, 1 means that it was synced.
   */
  look(at: DataFileKind, value: number): readonly RealServerObservation[] {
    if (at === 'log') return this.#lookAtLogs();
    if (at === 'synced-log') return this.#lookAtSynced();
    if (at === 'snapshot') {
      const newest = this.#numbered('snapshot.').at(-1);
      return newest === undefined ? [] : [{ type: 'snapshot-saved', zxid: newest.zxid, isSynced: value === 1 }];
    }
    return [{ type: 'epoch', file: at, epoch: Number(readFileSync(join(this.#path, at), 'utf8')) }];
  }

  /** Returns the epoch files as a process reads them at its start. */
  epochs(): readonly RealServerObservation[] {
    return EPOCH_FILES.filter((file) => existsSync(join(this.#path, file))).flatMap((file) => this.look(file, -1));
  }

  #numbered(prefix: string): { readonly name: string; readonly zxid: number }[] {
    const names = readdirSync(this.#path).filter(
      (name) => name.startsWith(prefix) && /^[0-9a-f]{1,14}$/.test(name.slice(prefix.length)),
    );
    return names
      .map((name) => ({ name, zxid: Number.parseInt(name.slice(prefix.length), 16) }))
      .sort((a, b) => a.zxid - b.zxid);
  }

  #lookAtLogs(): RealServerObservation[] {
    const files = this.#numbered('log.').map(({ name }) => name);
    const facts: RealServerObservation[] = [];
    for (const file of this.#logs.keys()) {
      if (files.includes(file)) continue;
      this.#logs.delete(file);
      facts.push({ type: 'log-cut', file, records: 0 });
    }
    return [...facts, ...files.flatMap((file) => this.#lookAtLog(file))];
  }

  /** Reports the logs as synced. FileTxnLog.commit syncs only files that the current process has appended to. */
  #lookAtSynced(): RealServerObservation[] {
    const facts = this.#lookAtLogs();
    const files = [...this.#written];
    this.#written.clear();
    return files.length === 0 ? facts : [...facts, { type: 'log-synced', files, zxid: this.#lastZxid }];
  }

  /**
   * The file size limit, in bytes, that would cut off the newest log's next record after its checksum and length; 0 if
   * that log has no record.
   */
  lengthWithHalfRecord(): number {
    const last = this.#numbered('log.').at(-1);
    const end = last === undefined ? undefined : this.#logs.get(last.name)?.ends.at(-1);
    return end === undefined ? 0 : end + RECORD_PREFIX_BYTES;
  }

  /** Called when a new process starts. The files that it finds do not count as written by it. */
  restart(): void {
    this.#written.clear();
  }

  /**
   * Applies a power loss. `left` lists the files that survive it: complete snapshots, and logs with the number of
   * records that each keeps. All other snapshots are emptied. Epoch files that aren't listed are deleted, because their
   * directory entries weren't durable.
   */
  lose(left: SurvivingFiles): void {
    for (const { name } of this.#numbered('snapshot.')) if (!left.has(name)) truncateSync(join(this.#path, name), 0);
    for (const name of EPOCH_FILES) if (!left.has(name)) rmSync(join(this.#path, name), { force: true });
    for (const { name } of this.#numbered('log.')) {
      const file = left.get(name);
      const known = this.#logs.get(name);
      if (file === undefined) {
        rmSync(join(this.#path, name));
        this.#logs.delete(name);
      } else if (known !== undefined && file.records < known.ends.length) {
        known.ends.length = file.records;
        known.checksums.length = file.records;
        truncateSync(join(this.#path, name), known.ends.at(-1) ?? HEADER_BYTES);
      }
    }
  }

  /** Damages the last record of each file whose last record is damaged in `left`. */
  damage(left: SurvivingFiles): void {
    for (const [name, { last }] of left) {
      const path = join(this.#path, name);
      const { ends } = this.#logs.get(name) ?? { ends: [] };
      const end = ends.at(-1);
      if (last === 'whole' || !existsSync(path)) continue;

      if (end === undefined) truncateSync(path, 0);
      else damageRecord(path, ends.at(-2) ?? HEADER_BYTES, end, last);
    }
  }

  #loggedIn(file: string, content: Buffer): RealServerObservation {
    const txn = decodeTxn(content);
    this.#written.add(file);
    this.#lastZxid = txn.zxid;
    return { type: 'logged', file, txn };
  }

  #lookAtLog(file: string): RealServerObservation[] {
    const known = this.#logs.get(file) ?? { ends: [], checksums: [] };
    const handle = openSync(join(this.#path, file), 'r');
    try {
      const { size } = fstatSync(handle);
      const facts: RealServerObservation[] = [];
      const before = known.ends.length;
      while (
        known.ends.length > 0 &&
        checksumAt(handle, known.ends.at(-2) ?? HEADER_BYTES) !== known.checksums.at(-1)
      ) {
        known.ends.pop();
        known.checksums.pop();
      }

      if (known.ends.length < before) facts.push({ type: 'log-cut', file, records: known.ends.length });
      for (let at = known.ends.at(-1) ?? HEADER_BYTES; at + RECORD_PREFIX_BYTES < size;) {
        const front = read(handle, at, RECORD_PREFIX_BYTES);
        const length = front.readInt32BE(8);
        if (length === 0) break;

        const content = contentAt(handle, at, front, size);
        const end =
          content === null ? findNextIntactRecord(read(handle, at, size - at), 0) : RECORD_PREFIX_BYTES + length + 1;
        if (end === null) break;

        at += end;
        known.ends.push(at);
        known.checksums.push(front.readBigInt64BE(0));
        facts.push(content === null ? { type: 'log-partial', file } : this.#loggedIn(file, content));
      }

      this.#logs.set(file, known);
      return facts;
    } finally {
      closeSync(handle);
    }
  }
}

/** Content of the record at `at`; null if the record is not whole. */
function contentAt(handle: number, at: number, front: Buffer, size: number): Buffer | null {
  const length = front.readInt32BE(8);
  if (length < 0 || at + RECORD_PREFIX_BYTES + length >= size) return null;

  const record = read(handle, at + RECORD_PREFIX_BYTES, length + 1);
  const content = record.subarray(0, length);
  return record[length] === END_OF_RECORD && BigInt(adler32(content)) === front.readBigInt64BE(0) ? content : null;
}

/**
 * Damages a record. `half` truncates the file in the middle of the record, and `without-middle` zeroes the record's
 * middle part.
 */
function damageRecord(path: string, from: number, end: number, left: 'half' | 'without-middle'): void {
  if (left === 'half') return truncateSync(path, from + ((end - from) >> 1));
  const handle = openSync(path, 'r+');
  writeSync(
    handle,
    Buffer.alloc(end - from - RECORD_PREFIX_BYTES - 1),
    0,
    end - from - RECORD_PREFIX_BYTES - 1,
    from + RECORD_PREFIX_BYTES,
  );
  closeSync(handle);
}

function read(handle: number, at: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(handle, bytes, 0, length, at);
  return bytes;
}

function checksumAt(handle: number, at: number): bigint {
  return read(handle, at, 8).readBigInt64BE(0);
}
