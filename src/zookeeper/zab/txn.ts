/**
 * Transaction as replication knows it: a zxid, the origin of the request, and a body that only the server layer
 * understands. It is immutable. Proposals, logs and trees share one object.
 */

import type { Item } from '../../base/step.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { ZabContext } from './context.ts';

/** TxnHeader, record and TxnDigest (DISK-02). */
export interface Txn extends Item {
  readonly type: 'txn';
  readonly zxid: Zxid;
  /** Session id (clientId), 16 hex digits. */
  readonly session: string;
  readonly cxid: number;
  /** Wall clock of the leader when it made the transaction, in virtual milliseconds. */
  readonly timeMs: number;
  readonly body: Item;
  /**
   * Expected digest of the tree after this transaction, 16 hex digits (DIG-04). Empty in logs of releases before 3.6
   * and with digests off.
   */
  readonly digest: string;
  /** Serialized length, which counts in file sizes (SYNC-07). */
  readonly bytes: number;
}

/**
 * Whether a server can read the transaction (SerializeUtils.deserializeTxn). A check outside a multi can be written,
 * but not read (ZOOKEEPER-2623).
 */
export function isReadable({ body }: Txn): boolean {
  return body.type !== 'check';
}

/** Whether a quorum packet or a log record with this transaction is too long to read. */
export function isOversized({ config, decide }: ZabContext, { bytes, body }: Txn): boolean {
  if (bytes <= config.recordBytesMax) return false;
  return body.type !== 'closeSession' || !decide.zab.readsLongCloseSession;
}

/** Request on its way to the leader. Replication does not look into it. */
export interface OpaqueRequest extends Item {
  readonly type: 'request';
  readonly session: string;
  readonly cxid: number;
}
