/** Summary of a server's disk: both epoch files, the newest snapshot, and the end of the log with its unsynced records. */

import { peek } from '../../base/parts.ts';
import { epochOf, noZxid, zxidText, type Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverContextOf } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { describeDiskFault } from '../../text/narration/events.ts';
import { readEpochFile } from '../../zookeeper/zab/epoch-file.ts';
import { logFiles, numberedFiles } from '../../zookeeper/zab/txn-log.ts';
import { isSuperseded } from '../logs/segments.ts';
import { isCommitted, isUncommitted, type CommittedCounters } from '../record/commits.ts';
import { TAIL_RECORDS } from './sizes.ts';

export interface DiskRecord {
  readonly zxid: string;
  readonly epoch: number;
  /** Whether the record is on stable storage. A power loss erases unsynced records. */
  readonly synced: boolean;
  readonly committed: boolean;
  readonly applied: boolean;
  /** Whether it was never committed, and a later leader's snapshot has replaced it. */
  readonly isObsolete: boolean;
}

/** What's committed and what the server has applied, neither of which the disk records. */
export interface CommitProgress {
  readonly committed: CommittedCounters;
  readonly applied: Zxid;
}

const UNKNOWN_PROGRESS: CommitProgress = { committed: new Map(), applied: noZxid };

export interface DiskViewModel {
  /** Content of the epoch files; null if the file is missing. */
  readonly acceptedEpoch: number | null;
  readonly currentEpoch: number | null;
  readonly snapshot: string | null;
  /** Whether that snapshot ends in a transaction that isn't committed, as it can with a bug. */
  readonly isSnapshotUncommitted: boolean;
  /** Last records of the log, oldest first. */
  readonly tail: readonly DiskRecord[];
  /** Number of log records that a power loss would erase. */
  readonly unsynced: number;
  /** Short descriptions of the disk's active faults. */
  readonly faults: readonly string[];
}

export function diskViewModel(
  ensemble: Ensemble,
  node: number,
  { committed, applied }: CommitProgress = UNKNOWN_PROGRESS,
): DiskViewModel {
  const { world } = ensemble;
  const ctx = serverContextOf(ensemble, node);
  const { files, faults } = peek(world.parts, nodeOf(world, node).disk);
  const snapshot = numberedFiles(ctx, 'snapshot.').at(-1);
  const tail: DiskRecord[] = [];
  let unsynced = 0;
  for (const { file } of logFiles(ctx).toReversed()) {
    const ref = files.get(file);
    if (ref === undefined) continue;
    const { length, synced } = peek(world.parts, ref);
    for (let i = length - 1; i >= 0 && (i >= synced || tail.length < TAIL_RECORDS); i--) {
      const zxid = ctx.disk.record(file, i)?.zxid;
      if (zxid === undefined) continue;
      if (i >= synced) unsynced += 1;
      if (tail.length < TAIL_RECORDS) {
        tail.unshift({
          zxid: zxidText(zxid),
          epoch: epochOf(zxid),
          synced: i < synced,
          committed: isCommitted(committed, zxid),
          applied: zxid <= applied,
          isObsolete: snapshot !== undefined && isSuperseded({ snapshot: snapshot.zxid }, zxid, committed),
        });
      }
    }
  }

  return {
    acceptedEpoch: readEpochFile(ctx, 'acceptedEpoch'),
    currentEpoch: readEpochFile(ctx, 'currentEpoch'),
    snapshot: snapshot === undefined ? null : zxidText(snapshot.zxid),
    isSnapshotUncommitted: snapshot !== undefined && isUncommitted(committed, snapshot.zxid),
    tail,
    unsynced,
    faults: describeDiskFault(faults),
  };
}
