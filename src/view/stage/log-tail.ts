/** Describes the end of a server's log, the durability of each record, and the last transaction applied to the tree. */

import { peek } from '../../base/parts.ts';
import { noZxid, type Zxid } from '../../base/zxid.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { serverContextOf, serverView } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { isTxn, logFiles, numberedFiles, logFilesToSync } from '../../zookeeper/zab/txn-log.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { isCommitted, type CommittedCounters } from '../record/commits.ts';

/**
 * disk: survives a power loss.
 * memory: not on stable storage, though the disk confirmed the fsync.
 * under-way: not yet confirmed.
 */
export type Durability = 'disk' | 'memory' | 'under-way';

export interface LogTailRecord {
  readonly txn: Txn;
  readonly durability: Durability;
}

export interface LogTail {
  readonly server: ServerHandle;
  /** Whether the process runs and has loaded its disk. */
  readonly isUp: boolean;
  /** Last records of the log, oldest first. */
  readonly records: readonly LogTailRecord[];
  /** Zxid up to which older records or a snapshot hold every transaction; -1 for none. */
  readonly covered: Zxid;
  /** Zxid of the last transaction applied to the tree. */
  readonly applied: Zxid;
  /** Latest epoch that the server has joined. */
  readonly epoch: number;
}

const RECORDS_MAX = 64;

export function logTailOf(ensemble: Ensemble, server: ServerHandle, committed: CommittedCounters): LogTail {
  const { power, lastProcessedZxid, currentEpoch } = serverView(ensemble, server.node);
  const { faults } = peek(ensemble.world.parts, nodeOf(ensemble.world, server.node).disk);
  const snapshot = numberedFiles(serverContextOf(ensemble, server.node), 'snapshot.').at(-1)?.zxid ?? noZxid;
  const [older, ...records] = lastRecords(ensemble, server, faults.lying ? committed : null);

  // `lastRecords` returns one record more than is kept. If that one is missing, `records` is the whole log.
  const isWhole = records.length < RECORDS_MAX;
  return {
    server,
    isUp: power === 'up',
    records: isWhole && older !== undefined ? [older, ...records] : records,
    covered: isWhole ? snapshot : Math.max(snapshot, older?.txn.zxid ?? noZxid),
    applied: lastProcessedZxid,
    epoch: currentEpoch,
  };
}

/**
 * Returns the last records, one more than `RECORDS_MAX`. `lying` is the committed transactions if the disk confirms
 * fsyncs falsely; otherwise null.
 */
function lastRecords(ensemble: Ensemble, { node }: ServerHandle, lying: CommittedCounters | null): LogTailRecord[] {
  const { parts } = ensemble.world;
  const ctx = serverContextOf(ensemble, node);
  const { files } = peek(parts, nodeOf(ensemble.world, node).disk);
  const open = logFilesToSync(ctx);
  const records: LogTailRecord[] = [];
  for (const { file } of logFiles(ctx).toReversed()) {
    const ref = files.get(file);
    const { length, synced } = ref === undefined ? { length: 0, synced: 0 } : peek(parts, ref);
    for (let i = length - 1; i >= 0 && records.length <= RECORDS_MAX; i--) {
      const txn = ctx.disk.record(file, i);
      if (txn === null || !isTxn(txn)) continue;
      const isConfirmed = !open.includes(file) || (lying !== null && isCommitted(lying, txn.zxid));
      records.push({ txn, durability: i < synced ? 'disk' : isConfirmed ? 'memory' : 'under-way' });
    }
  }

  return records.reverse();
}
