/**
 * A server's applied history compared with the committed one: the length of their common prefix, and the server's
 * remaining transactions. The rest is short: transactions that are logged but not committed, or errors. A delivery
 * therefore costs one comparison, however long the run.
 */

import type { Zxid } from '../../base/zxid.ts';
import { isSameTxn, type Txn } from '../fact.ts';
import { itemAt, type ChunkedList } from './chunked-list.ts';

export interface AppliedHistory {
  /** Number of transactions shared with the beginning of the committed history. */
  agree: number;
  /**
   * Remaining transactions. The first of them differs from the committed one at its place, or nothing is committed
   * there yet.
   */
  tail: Txn[];
}

export type CommittedHistory = ChunkedList<Txn>;

export function makeAppliedHistory(): AppliedHistory {
  return { agree: 0, tail: [] };
}

export function copyAppliedHistory(line: AppliedHistory): AppliedHistory {
  return { agree: line.agree, tail: line.tail.slice() };
}

export function lastAppliedZxid(line: AppliedHistory, committed: CommittedHistory): Zxid {
  const txn = line.tail.length > 0 ? line.tail[line.tail.length - 1] : itemAt(committed, line.agree - 1);
  return txn === undefined ? 0 : txn.zxid;
}

/** Both histories must have absorbed their committed tails. */
export function isSameHistory(a: AppliedHistory, b: AppliedHistory): boolean {
  return (
    a.agree === b.agree && a.tail.length === b.tail.length && a.tail.every(({ zxid }, i) => zxid === b.tail[i]?.zxid)
  );
}

/**
 * Moves transactions that have since been committed from the history's tail into the prefix that it shares with the
 * committed history.
 */
export function absorbCommittedTail(line: AppliedHistory, committed: CommittedHistory): void {
  if (line.tail.length === 0) return;
  let count = 0;
  for (const txn of line.tail) {
    const next = itemAt(committed, line.agree + count);
    if (next === undefined || !isSameTxn(next, txn)) break;
    count += 1;
  }

  if (count === 0) return;
  line.agree += count;
  line.tail = line.tail.slice(count);
}

/** Appends a delivered transaction. A repeated one changes nothing. */
export function appendAppliedTxn(line: AppliedHistory, txn: Txn, committed: CommittedHistory): void {
  absorbCommittedTail(line, committed);
  if (txn.zxid <= lastAppliedZxid(line, committed)) return;
  const next = line.tail.length === 0 ? itemAt(committed, line.agree) : undefined;
  if (next !== undefined && (next === txn || isSameTxn(next, txn))) line.agree += 1;
  else line.tail.push(txn);
}

/** Advances the server's history along the committed one up to `zxid`, as loading a snapshot with that zxid does. */
export function advanceHistoryTo(line: AppliedHistory, zxid: Zxid, committed: CommittedHistory): void {
  absorbCommittedTail(line, committed);
  if (line.tail.length > 0) return;
  line.agree = Math.max(line.agree, countCommittedUpTo(committed, zxid));
}

/** Number of committed transactions whose zxid is at most `zxid`. */
export function countCommittedUpTo(committed: CommittedHistory, zxid: Zxid): number {
  let low = 0;
  let high = committed.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((itemAt(committed, middle)?.zxid ?? Infinity) <= zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function isCommitted(committed: CommittedHistory, txn: Txn): boolean {
  const found = itemAt(committed, countCommittedUpTo(committed, txn.zxid) - 1);
  return found !== undefined && isSameTxn(found, txn);
}
