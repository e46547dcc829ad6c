/** Converts a simulated server's files to the format of a real server. */

import { bytesOfUtf8 } from '../base/bytes.ts';
import type { FilePart } from '../kernel/disk-state.ts';
import { recordAt } from '../kernel/file.ts';
import { digestText } from '../zookeeper/server/tree/digest.ts';
import { isSnapshotRecord, type SnapshotRecord } from '../zookeeper/server/tree/fuzzy-snapshot.ts';
import { isEpochRecord } from '../zookeeper/zab/epoch-file.ts';
import { isSeal } from '../zookeeper/zab/snapshot-file.ts';
import { isTxn } from '../zookeeper/zab/txn-log.ts';
import { concatChunks } from './byte-stream.ts';
import { encodeLogRecord, encodeTxnLog } from './log-file.ts';
import { writeSnapshot } from './snapshot-file.ts';

/**
 * Returns a simulated server's file in the format of a real one; null if the file is unfinished or has no real
 * counterpart. For a log, `from` skips records, and the header belongs to the first record.
 */
export function encodeSimulatedFile(name: string, file: Readonly<FilePart>, from = 0): Uint8Array | null {
  const isSnapshot = /^snapshot\.[0-9a-f]+$/.test(name);
  // Returns early, because most calls for a snapshot come while it is still being written.
  if (isSnapshot && !isSealed(file)) return null;

  const records = Array.from({ length: file.length - from }, (_, i) => recordAt(file, from + i)).filter(
    (record) => record !== null,
  );
  if (isSnapshot) return snapshotBytes(records.filter(isSnapshotRecord));

  if (/^log\.[0-9a-f]+$/.test(name)) {
    return from === 0 ? encodeTxnLog(records.filter(isTxn)) : concatChunks(records.filter(isTxn).map(encodeLogRecord));
  }

  const epoch = name === 'currentEpoch' || name === 'acceptedEpoch' ? records.find(isEpochRecord) : undefined;
  return epoch === undefined ? null : Uint8Array.from(bytesOfUtf8(String(epoch.epoch)), (unit) => unit.charCodeAt(0));
}

function isSealed(file: Readonly<FilePart>): boolean {
  const last = recordAt(file, file.length - 1);
  return last !== null && isSeal(last);
}

function snapshotBytes(records: readonly SnapshotRecord[]): Uint8Array {
  const sessions = records.flatMap((record) => (record.type === 'snapshot-sessions' ? record.sessions : []));
  const nodes = records.filter((record) => record.type === 'snapshot-node');
  const last = records.find((record) => record.type === 'snapshot-digest');
  const sum = last?.digest ?? null;

  // Zxid 0 means that the snapshot has no digest.
  const digest = { zxid: sum === null ? 0 : (last?.wholeAt ?? 0), version: 2, digest: digestText(sum ?? 0) };
  return writeSnapshot({ sessions, nodes, digest, lastZxid: null });
}
