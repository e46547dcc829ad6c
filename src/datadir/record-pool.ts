import type { Znode } from '../zookeeper/server/tree/znode.ts';
import type { Txn } from '../zookeeper/zab/txn.ts';

/**
 * Sees each record as it's read from a file, and returns an equal one to keep, which may share memory with earlier
 * records.
 */
export interface RecordPool {
  readonly shareTxn: (txn: Txn) => Txn;
  readonly shareZnode: (znode: Znode) => Znode;
}

export const NO_SHARING: RecordPool = { shareTxn: (txn) => txn, shareZnode: (znode) => znode };
