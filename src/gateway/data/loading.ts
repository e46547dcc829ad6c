/**
 * Keeps loading a data directory from taking more memory than writing it did. Running servers share each transaction
 * and each znode's data, and a server's snapshots share the znodes that haven't changed. But their files hold one copy
 * per server, log, and snapshot.
 */

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { RecordPool } from '../../datadir/record-pool.ts';
import { observeDecisionReads, type DecisionTableWrapper } from '../../mutations/observe-decisions.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import type { Txn } from '../../zookeeper/zab/txn.ts';
import { describeHeapLimit, heapLimitBytes, isHeapFull } from '../heap-usage.ts';
import { dataDirectoryError } from './errors.ts';

export interface RecoveryGuard {
  readonly afterEvent: () => void;
  /** A server replays its whole log in one event, so the guard also runs at the decisions that each write consults. */
  readonly wrapDecisions: DecisionTableWrapper;
  /** Restores the plain decisions, so that serving isn't slowed down. */
  readonly stop: () => void;
}

/** Roughly how many bytes are loaded between two measurements of the heap. */
const CHECK_EVERY_BYTES = 500_000;
/** Approximate memory of a record, apart from its strings. */
const RECORD_BYTES = 500;
/** V8 hashes a very long string by its length alone, so long strings are looked up by their digest. */
const SHORT_STRING_MAX = 1024;

/** Returns a function to call with the size of each piece that's loaded. It throws InputError once the heap is full. */
export function guardHeap(dir: string): (bytes?: number) => void {
  const limitBytes = heapLimitBytes();
  let unchecked = 0;
  return (bytes = 0) => {
    unchecked += RECORD_BYTES + bytes;
    if (unchecked < CHECK_EVERY_BYTES) return;

    unchecked = 0;
    if (!isHeapFull(limitBytes)) return;

    const { mb, remedy } = describeHeapLimit(limitBytes);
    throw dataDirectoryError(`${dir} doesn't fit into this process's ${mb} MB of memory. ${remedy}`);
  };
}

export function guardRecovery(dir: string): RecoveryGuard {
  const check = guardHeap(dir);
  let restore = (): void => undefined;
  return {
    afterEvent: check,
    wrapDecisions: (table) => {
      const guarded = { ...table, server: observeDecisionReads(table, () => check()).server };
      restore = () => void (guarded.server = table.server);
      return guarded;
    },
    stop: () => restore(),
  };
}

export function createRecordPool(onLoaded: (bytes: number) => void): RecordPool {
  const txns = new Map<number, Txn>();
  const znodes = new Map<number, Znode>();
  const shortStrings = new Map<string, string>();
  const longStrings = new Map<string, string>();
  const shareString = (text: string): string => {
    const isShort = text.length <= SHORT_STRING_MAX;
    const pool = isShort ? shortStrings : longStrings;
    const key = isShort ? text : createHash('sha256').update(text).digest('base64');
    const known = pool.get(key);
    if (known === undefined) pool.set(key, text);
    return known ?? text;
  };

  // Changes the record in place, which is safe because it was just decoded.
  const shareStrings = (record: object): void => {
    for (const [key, value] of Object.entries(record) as [string, unknown][]) {
      if (typeof value === 'string') Reflect.set(record, key, shareString(value));
      else if (typeof value === 'object' && value !== null) shareStrings(value);
    }
  };

  return {
    shareTxn: (txn) => {
      onLoaded(txn.bytes);
      const known = txns.get(txn.zxid);
      if (known !== undefined && isDeepStrictEqual(known, txn)) return known;

      shareStrings(txn);
      txns.set(txn.zxid, txn);
      return txn;
    },
    shareZnode: (znode) => {
      onLoaded(znode.path.length + (znode.data?.length ?? 0));
      const known = znodes.get(znode.digest);
      if (known !== undefined && isDeepStrictEqual(known, znode)) return known;

      shareStrings(znode);
      znodes.set(znode.digest, znode);
      return znode;
    },
  };
}
